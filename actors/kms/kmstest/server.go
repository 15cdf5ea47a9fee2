package kmstest

import (
	"context"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"kmsgateway/messages"
	"kmsgateway/messages/wire"
)

// Server serves a scripted party over gRPC. Unreachable becomes the status UNAVAILABLE.
type Server struct {
	wire.UnimplementedPartyServer
	Party *Party
}

// SignShares implements wire.PartyServer.
func (s *Server) SignShares(
	ctx context.Context, call *wire.SignSharesRequest,
) (*wire.Answers, error) {
	requests, malformed := messages.SignSharesFromWire(call)
	answers, err := ask(ctx, s.Party, malformed, requests...)
	return messages.AnswersToWire(answers...), err
}

// SignOutcomes implements wire.PartyServer.
func (s *Server) SignOutcomes(
	ctx context.Context, call *wire.SignOutcomesRequest,
) (*wire.SubjectAnswers, error) {
	request, malformed := messages.SignOutcomesFromWire(call.GetRequest())
	answers, err := ask(ctx, s.Party, malformed, request)
	return messages.SubjectAnswersToWire(answers...), err
}

// SignUserShares implements wire.PartyServer.
func (s *Server) SignUserShares(
	ctx context.Context, call *wire.SignUserSharesRequest,
) (*wire.Answers, error) {
	request, malformed := messages.SignUserSharesFromWire(call.GetRequest())
	answers, err := ask(ctx, s.Party, malformed, request)
	return messages.AnswersToWire(answers...), err
}

// SignReadShares implements wire.PartyServer.
func (s *Server) SignReadShares(
	ctx context.Context, call *wire.SignReadSharesRequest,
) (*wire.Answers, error) {
	request, malformed := messages.SignReadSharesFromWire(call.GetRequest())
	answers, err := ask(ctx, s.Party, malformed, request)
	return messages.AnswersToWire(answers...), err
}

// DecryptSum implements wire.PartyServer.
func (s *Server) DecryptSum(
	ctx context.Context, call *wire.DecryptSumRequest,
) (*wire.SubjectAnswers, error) {
	request, malformed := messages.DecryptSumFromWire(call.GetRequest())
	answers, err := ask(ctx, s.Party, malformed, request)
	return messages.SubjectAnswersToWire(answers...), err
}

// SignTime implements wire.PartyServer.
func (s *Server) SignTime(ctx context.Context, call *wire.SignTimeRequest) (*wire.Answers, error) {
	request, malformed := messages.SignTimeFromWire(call.GetRequest())
	answers, err := ask(ctx, s.Party, malformed, request)
	return messages.AnswersToWire(answers...), err
}

// ask has the party answer the requests of a call.
func ask[R messages.PartyRequest](
	ctx context.Context, party *Party, malformed error, requests ...R,
) ([]messages.Answer, error) {
	if malformed != nil {
		return nil, status.Error(codes.InvalidArgument, malformed.Error())
	}
	asked := make([]messages.PartyRequest, len(requests))
	for i, request := range requests {
		asked[i] = request
	}
	answers, err := party.Ask(ctx, asked...)
	if err != nil {
		return nil, unavailable(err)
	}
	return answers, nil
}

// SignCanary implements wire.PartyServer.
func (s *Server) SignCanary(
	ctx context.Context, call *wire.SignCanaryRequest,
) (*wire.SignCanaryReply, error) {
	request, err := messages.SignCanaryFromWire(call)
	if err != nil {
		return nil, status.Error(codes.InvalidArgument, err.Error())
	}
	answer, err := s.Party.SignCanary(ctx, request)
	if err != nil {
		return nil, unavailable(err)
	}
	return messages.CanaryAnswerToWire(answer), nil
}

// Describe implements wire.PartyServer.
func (s *Server) Describe(context.Context, *wire.DescribeRequest) (*wire.Description, error) {
	return messages.DescriptionToWire(messages.PartyDescription{Party: s.Party.Index,
		Region: "eu-west", Keys: []messages.HeldKey{{Key: messages.KeyID{7}, Epoch: 2}}, Final: 9,
		Chain: 1, Gateway: messages.Address{6}}), nil
}

// unavailable returns the status of a cancelled call or of an unreachable server.
func unavailable(err error) error {
	if ended := status.FromContextError(err); ended.Code() != codes.Unknown {
		return ended.Err()
	}
	return status.Error(codes.Unavailable, err.Error())
}

package remote

import (
	"context"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"kmsgateway/messages"
	"kmsgateway/messages/wire"
)

// Ask calls the method of a party's API for these requests, see kms.Client. The error is the status
// of the call, or says what is wrong with the reply.
func Ask(
	ctx context.Context, party wire.PartyClient, requests []messages.PartyRequest,
	options ...grpc.CallOption,
) ([]messages.Answer, error) {
	var reply *wire.Answers
	var about *wire.SubjectAnswers
	var err error
	switch first := requests[0].(type) {
	case messages.SignShare:
		shares := make([]messages.SignShare, len(requests))
		for i, request := range requests {
			shares[i] = request.(messages.SignShare)
		}
		reply, err = party.SignShares(ctx, messages.SignSharesToWire(shares), options...)
	case messages.SignUserShares:
		reply, err = party.SignUserShares(ctx,
			&wire.SignUserSharesRequest{Request: messages.SignUserSharesToWire(first)}, options...)
	case messages.SignReadShares:
		reply, err = party.SignReadShares(ctx,
			&wire.SignReadSharesRequest{Request: messages.SignReadSharesToWire(first)}, options...)
		if status.Code(err) == codes.Unimplemented {
			return tooOld(first.Ask, "serves no reads in sessions"), nil
		}
	case messages.SignOutcomes:
		about, err = party.SignOutcomes(ctx,
			&wire.SignOutcomesRequest{Request: messages.SignOutcomesToWire(first)}, options...)
	case messages.DecryptSum:
		about, err = party.DecryptSum(ctx,
			&wire.DecryptSumRequest{Request: messages.DecryptSumToWire(first)}, options...)
		if status.Code(err) == codes.Unimplemented {
			return tooOld(first.Ask, "decrypts no sums"), nil
		}
	case messages.SignTime:
		reply, err = party.SignTime(ctx,
			&wire.SignTimeRequest{Request: messages.SignTimeToWire(first)}, options...)
		if status.Code(err) == codes.Unimplemented {
			return tooOld(first.Ask, "has no time keys"), nil
		}
	}
	kind, _, _ := requests[0].Wants()
	switch {
	case err != nil:
		return nil, err
	case about != nil:
		return messages.AnswersFromWire(kind, about.GetAnswers())
	default:
		return messages.AnswersFromWire(kind, reply.GetAnswers())
	}
}

// tooOld returns the answer for a party of a version without a method. An error would open the
// circuit, through which the other requests go too.
func tooOld(ask messages.Ask, lacks string) []messages.Answer {
	return []messages.Answer{{Refused: &messages.ShareRefused{Request: ask.Request, Party: ask.Party,
		Code: messages.CodeConfig, Detail: "its version " + lacks + ": upgrade it"}}}
}

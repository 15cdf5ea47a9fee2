package invariants

import (
	"fmt"
	"time"

	"kmsgateway/messages"
)

// userRequest is what the nodes published about a user-decryption request. Such a request exists
// only in the ledger, so facts are its only evidence. Every replica publishes them.
type userRequest struct {
	admitted time.Time
	outcomes map[string]bool
}

func userRequests(h History) map[messages.RequestID]userRequest {
	requests, others := make(map[messages.RequestID]userRequest), unnumbered(h)
	for _, fact := range h.Facts {
		if fact.Request.Number > 0 || fact.Request.IsZero() || others[fact.Request] {
			continue
		}
		request, known := requests[fact.Request]
		if !known {
			request.outcomes = make(map[string]bool)
		}
		switch fact.Name {
		case messages.FactRequestAdmitted:
			if !known || fact.At.Before(request.admitted) {
				request.admitted = fact.At
			}
		case messages.FactRequestClosed:
			request.outcomes[fact.Detail] = true
		default:
			continue
		}
		requests[fact.Request] = request
	}
	return requests
}

// lostUserRequests returns users' requests that did not end within their bound.
func lostUserRequests(h History) (violations []violation) {
	for id, request := range userRequests(h) {
		if len(request.outcomes) > 0 {
			continue
		}
		until, bounded := h.deadline(RequestTimes{Request: id, Submitted: request.admitted})
		if h.Finished.IsZero() || bounded && !h.Finished.Before(until) {
			violations = append(violations, violation{1, id, "admitted for a user and never ended"})
		}
	}
	return violations
}

// conflictingUserOutcomes returns users' requests for which nodes published different outcomes.
func conflictingUserOutcomes(h History) (violations []violation) {
	for id, request := range userRequests(h) {
		if len(request.outcomes) > 1 {
			violations = append(violations, violation{2, id,
				fmt.Sprintf("ended in %d ways for its user", len(request.outcomes))})
		}
	}
	return violations
}

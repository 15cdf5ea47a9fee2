//go:build verify

package demo

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/rpc"

	"kmsgateway/bootstrap/api"
	"kmsgateway/bootstrap/devnet"
	"kmsgateway/bootstrap/upgrade"
	"kmsgateway/messages"
	"kmsgateway/messages/contracts"
)

// previousProgram names the variable with the path of the previous version, which make upgrade
// builds from the commit in bootstrap/upgrade/previous.
const previousProgram = "PREVIOUS_GATEWAY"

// TestUpgradeAndBackUnderLoad replaces the processes of the previous version one by one with this
// version while requests are sent, and then goes back. Each process has to prove itself before the
// next one is replaced. No request is lost or settled twice.
func TestUpgradeAndBackUnderLoad(t *testing.T) {
	previous := os.Getenv(previousProgram)
	if previous == "" {
		t.Fatalf("%s is not set: run make upgrade", previousProgram)
	}
	next := builtProgram(t)
	network, ctx := startPrevious(t, previous)
	user := newTraffic(ctx, t, network, 3000)
	stop := user.flow(ctx, blockInterval)
	for _, program := range []string{next, previous} {
		network.Plan.Binary = program
		for _, member := range network.upgradeOrder(ctx, t) {
			if program == next {
				network.canReplace(ctx, t, next, member)
			}
			began := time.Now()
			if forced, err := network.Stop(ctx, member.Name); err != nil || forced {
				t.Fatalf("%s did not drain: %v", member.Name, err)
			}
			network.restart(ctx, t, member.Name)
			network.prove(ctx, t, member)
			t.Logf("%s runs %s and has proven itself after %.1f s", member.Name, program,
				time.Since(began).Seconds())
		}
		if _, err := user.nextSettlement(ctx, time.Now()); err != nil {
			t.Fatal(err)
		}
		if program == next {
			network.allDescribeThemselves(ctx, t, next)
			user.oldContractsRefuseWhatIsNew(ctx, t, network)
		}
	}
	stop()
	user.finish(ctx, t)
	for _, line := range network.logLines(t, `"level":"ERROR"`) {
		t.Errorf("an error is logged: %s", line)
	}
}

// oldContractsRefuseWhatIsNew checks that an author is told why the contracts of the previous version,
// which the new programs serve, have no random numbers and ask no rules.
func (u *traffic) oldContractsRefuseWhatIsNew(ctx context.Context, t *testing.T, network testNetwork) {
	t.Helper()
	const reason = "use a new deployment"
	for name, code := range map[string][]byte{
		"a raffle": append(common.FromHex(contracts.RaffleMetaData.Bin),
			contracts.NewRaffle().PackConstructor(u.gateway, u.key.Key, coins(1), 0)...),
		"notes for members": append(common.FromHex(contracts.MemberNotesMetaData.Bin),
			contracts.NewMemberNotes().PackConstructor(u.gateway, u.gateway)...),
	} {
		_, err := u.user.client.CallContract(ctx, ethereum.CallMsg{Data: code}, nil)
		var reverted rpc.DataError
		if !errors.As(err, &reverted) ||
			!bytes.Contains(common.FromHex(fmt.Sprint(reverted.ErrorData())), []byte(reason)) {
			t.Errorf("%s is deployed: %v", name, err)
		}
	}
	reader := &inProcessNetwork{dappClient: *u.dappClient}
	request := must(reader.newReadRequest(ctx, u.user, u.notes[0]))(t)
	request.permit.Delegator = messages.Address(u.dappClient.notes)
	body := must(reader.body(request, devnet.ChainID))(t)
	err := retry(ctx, func() error {
		return call(ctx, http.MethodPost, "http://"+network.OfRole(devnet.RoleNode)[0].HTTP+"/v1/user-decrypt",
			body, &api.Admitted{})
	})
	if messages.CodeOf(err) != messages.CodeACLDenied || !strings.Contains(err.Error(), reason) {
		t.Errorf("a read by the app's rule: %v", err)
	}
}

// startPrevious has the previous version create and start a network, which stops with the test. Its
// configuration is then the previous version's, too.
func startPrevious(t *testing.T, previous string) (testNetwork, context.Context) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), networkTimeout)
	t.Cleanup(cancel)
	data := t.TempDir()
	up := exec.CommandContext(ctx, previous, "dev", "up", "--data", data, "--nodes", "3", "--parties", "4",
		"--threshold", "3", "--period", blockInterval.String())
	if out, err := up.CombinedOutput(); err != nil {
		t.Fatalf("start the previous version: %v\n%s", err, out)
	}
	network := testNetwork{must(devnet.Open(data, t.Output()))(t)}
	t.Cleanup(func() {
		if t.Failed() {
			for _, member := range network.Members() {
				t.Logf("last log line of %s: %s", member.Name, network.LastLogLine(member.Name))
			}
		}
		must(network.Down(context.Background()))(t)
	})
	return network, ctx
}

// canReplace asks the program whether it can replace the one of a member, until the members before
// have proven themselves. Exit status 2 is a warning.
func (n testNetwork) canReplace(ctx context.Context, t *testing.T, program string, member devnet.Member) {
	t.Helper()
	ctx, cancel := context.WithTimeoutCause(ctx, maxWait, devnet.ErrTimeout)
	defer cancel()
	var answer []byte
	err := devnet.WaitFor(ctx, pollInterval, func() bool {
		check := exec.CommandContext(ctx, program, "upgrade", "check", "--config",
			n.Path(devnet.ConfigFile(member.Name, member.Role)))
		var err error
		answer, err = check.CombinedOutput()
		var status *exec.ExitError
		return err == nil || errors.As(err, &status) && status.ExitCode() == 2
	})
	if err != nil {
		t.Fatalf("%s may not be replaced: %v\n%s", member.Name, err, answer)
	}
}

// allDescribeThemselves waits until a node knows the programs of all members, which are the same.
func (n testNetwork) allDescribeThemselves(ctx context.Context, t *testing.T, program string) {
	t.Helper()
	ctx, cancel := context.WithTimeoutCause(ctx, maxWait, devnet.ErrTimeout)
	defer cancel()
	var report upgrade.Report
	err := devnet.WaitFor(ctx, pollInterval, func() bool {
		answer, err := exec.CommandContext(ctx, program, "upgrade", "check", "-o", "json", "--config",
			n.Path(devnet.ConfigFile(devnet.NodeName(1), devnet.RoleNode))).Output()
		if err != nil || json.Unmarshal(answer, &report) != nil {
			return false
		}
		return len(report.Members) == len(n.Members())-1 && // without the chain
			!slices.ContainsFunc(report.Members, func(member upgrade.Member) bool {
				return member.Wire != report.Program.Wire || !member.Proven
			})
	})
	if err != nil {
		t.Errorf("the members describe themselves as %+v", report)
	}
}

// upgradeOrder lists the processes as the runbook does: parties, then nodes, the leader last.
func (n testNetwork) upgradeOrder(ctx context.Context, t *testing.T) []devnet.Member {
	t.Helper()
	order, last := n.OfRole(devnet.RoleParty), n.awaitLeader(ctx, t)
	for _, node := range n.OfRole(devnet.RoleNode) {
		if node.Name != last {
			order = append(order, node)
		}
	}
	return append(order, must(n.Member(last))(t))
}

// prove waits until a party that has just started has released a share, or until all parties have
// signed canaries for a node since its start.
func (n testNetwork) prove(ctx context.Context, t *testing.T, member devnet.Member) {
	t.Helper()
	ctx, cancel := context.WithTimeoutCause(ctx, maxWait, devnet.ErrTimeout)
	defer cancel()
	err := devnet.WaitFor(ctx, pollInterval, func() bool {
		if member.Role == devnet.RoleParty {
			return n.counter(ctx, member, "gateway_share_released_total") > 0
		}
		status, err := n.Status(ctx, member.Name)
		return err == nil && len(status.Parties) > 0 && !cannotSign.MatchString(fmt.Sprint(status.Parties))
	})
	if err != nil {
		t.Fatalf("%s does not prove that it works: %v", member.Name, err)
	}
}

var cannotSign = regexp.MustCompile("cannot sign")

// counter adds up a process's counter over its labels, 0 if it does not answer.
func (n testNetwork) counter(ctx context.Context, member devnet.Member, name string) (sum float64) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+member.HTTP+"/metrics", nil)
	if err != nil {
		return 0
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return 0
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		return 0
	}
	for _, found := range regexp.MustCompile(`(?m)^`+name+`(?:\{.*\})? (\S+)$`).FindAllSubmatch(text, -1) {
		value, _ := strconv.ParseFloat(string(found[1]), 64)
		sum += value
	}
	return sum
}

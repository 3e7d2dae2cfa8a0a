package check

import (
	"bufio"
	"net"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/suitetest"
	testpeer "github.com/assay/assay/conformance/suitetest/peer"
)

// An ERROR and the close may both come just after the journal was read. To see only the close would be to say that no ERROR was sent.
func TestLedgerSeesNoCloseWithoutTheFramesBeforeIt(t *testing.T) {
	refuse := make(chan struct{}, 1)
	address := testpeer.Serve(t, func(c *net.TCPConn, stop <-chan struct{}) {
		defer c.Close()
		if _, err := bufio.NewReader(c).ReadString(0); err != nil {
			return
		}
		select {
		case <-refuse:
			_, _ = c.Write([]byte("ERROR\n\n\x00"))
		case <-stop:
		}
	})
	var early, late *judge.Anomaly
	const id = "stomp/test/refused"
	suite := &conformance.Suite{Name: "stomp", Schemes: []string{"tcp"}, Cases: []conformance.Case{{ID: id, Laws: []string{judge.RefusalLaw}, Run: Run(func(s *T) {
		s.Known.Versions = traits.Only12
		p := s.Open("client")
		p.Send(s.ConnectFrame("1.2"))
		before := s.ledger()
		refuse <- struct{}{}
		for how := conformance.Open; how == conformance.Open; how, _ = p.Socket.Ending() {
			time.Sleep(time.Millisecond) // any other wait would read the ERROR
		}
		after := s.ledger()
		early, late = before.Refusal(before.Peers[p.ID]), after.Refusal(after.Peers[p.ID])
	})}}}
	suitetest.One(t, suite, conformance.Config{Target: suitetest.Target(t, "tcp://"+address)}, id)
	if early != nil {
		t.Errorf("without the ERROR: %s", early.Headline)
	}
	if late == nil || late.Evidence != "ERROR" {
		t.Errorf("with the ERROR: %+v", late)
	}
}

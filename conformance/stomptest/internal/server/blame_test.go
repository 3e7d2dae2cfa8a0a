package server

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/stomp/broker"
	"github.com/assay/assay/impl/stomp/frame"
	"github.com/assay/assay/spec/testtier"
)

func replacing(pattern, with string) *setup {
	re := regexp.MustCompile(pattern)
	s := &setup{rewrite: []func(string) string{func(f string) string { return re.ReplaceAllString(f, with) }}}
	s.profile.Deadlines = conformance.ProfileDeadlines{Reply: conformance.Duration(500 * time.Millisecond), Quiet: conformance.Duration(50 * time.Millisecond)}
	s.profile.Deadlines.Close = conformance.Duration(200 * time.Millisecond) // each run waits half of it for a late crash
	return s
}

// A fault is found under its own law, also by a case that is about something else, and no case accuses its own feature of it.
func TestFaultsGetTheirOwnLaw(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for _, tc := range []struct {
		broken    *setup
		only, law string
	}{
		{replacing(`(?s)^RECEIPT.*inside.*`, "$0$0"), "transaction/receipt-of-a-send@1.2", "STOMP-RECEIPT-001"},
		{replacing(`message-id:.*`, "message-id:1"), "body/line-ends@1.2", "STOMP-SUBSCRIBE-010"},
		{replacing(`\n(\w+)\\c`, "\n$1-"), "{frame/{crlf-lines,mixed-eols,octet-by-octet},escape/{in-names,single-pass}}@1.2", "STOMP-ESC-001"},
		{replacing(`(?s)^RECEIPT.*`, ""), "{receipt/send,ack/*,unsubscribe/*}@1.2", "STOMP-RECEIPT-001"},
		{replacing(`^CONNECTED\n`, "${0}version:1.3\n"), "negotiate/single-version", "STOMP-NEGOTIATE-003"},
	} {
		virtual.Run(t, tc.law, func(t *testing.T) {
			cfg := tc.broken.start(t)
			cfg.Selection.Only = []string{"stomp/server/" + tc.only}
			res := suitetest.Whole(t, Suite(), cfg, time.Minute)
			own := 0
			for _, c := range res.Cases {
				switch {
				case !c.Verdict.Deviation():
				case c.Verdict == conformance.Fail && c.Findings[0].Law == tc.law:
					own++
				case c.Verdict != conformance.Fail || !c.Findings[0].Monitored:
					t.Errorf("%s is %s", c.ID, suitetest.Told(c))
				}
			}
			if defects := report.Join(nil, res).Summary().Targets[0].Defects; own != 1 || len(defects) != 1 {
				t.Errorf("%d cases fail the law, want one, and one defect:%s", own, headlines(defects))
			}
		})
	}
}

func TestVersionThatIsNotJudgedIsNotGreen(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		s := replacing("^$", "")
		s.config = broker.Config{Versions: []frame.Version{frame.V10}}
		cfg := s.start(t)
		cfg.Selection = conformance.Selection{Version: "1.2", Only: []string{"stomp/server/{connect/connected,robustness/http-request}"}}
		cfg.Baseline = &conformance.Baseline{}
		if f := suitetest.Whole(t, Suite(), cfg, time.Minute).Footer; f.Exit != conformance.ExitInconclusive || f.Counts[conformance.Pass] != 1 {
			t.Errorf("%+v", f)
		}
	})
}

func TestQueuesAreLeftEmpty(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		b, err := broker.New(broker.Config{})
		if err != nil {
			t.Fatal(err)
		}
		defer b.Close()
		address := virtual.Serve(t, func(c network.Conn) { _ = b.ServeConn(t.Context(), c) })
		res := suitetest.Whole(t, Suite(), conformance.Config{
			Target: suitetest.Target(t, "tcp://"+address), Selection: conformance.Selection{Only: []string{"stomp/server/{unsubscribe,subscribe}/*"}},
		}, time.Minute)
		if n := b.Stats().Messages; n != 0 || !strings.Contains(res.Footer.Remains, strings.TrimSuffix(traits.Prefix, "-")+" in their names") {
			t.Errorf("%d messages remain: %s", n, res.Footer.Remains)
		}
	})
}

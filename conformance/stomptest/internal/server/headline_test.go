package server

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// narrowFaults each concern a part of a class of input, or show behind the frame that is to blame.
func narrowFaults() []fault {
	return []fault{
		{"tab-to-space", `^Changes header values: "\w*\\t\w*" arrives as "\w* \w*"$`, changingValues(strings.NewReplacer("\t", " ").Replace)},
		{"rounds-numbers", `^Changes header values: "\d{16,}" arrives as "\d+"$`, changingValues(func(value string) string {
			if n, err := strconv.ParseFloat(value, 64); err == nil && len(value) >= 16 && strings.Trim(value, "0123456789") == "" {
				return strconv.FormatFloat(n, 'f', -1, 64)
			}
			return value
		})},
		{"strips-final-nuls", "^Removes NULs from the end of bodies", on("SEND", func(_ *link, f *passing) {
			f.setBody(strings.TrimRight(string(f.Body), "\x00"))
		})},
		{"hangs-without-id", "^Stops answering at a SUBSCRIBE when SUBSCRIBE has no id$", hangingAt(func(f *passing) bool { return f.is("SUBSCRIBE") && f.Get("id") == "" })},
	}
}

func changingValues(change func(string) string) func(*link, *passing) {
	return on("SEND", func(_ *link, f *passing) { f.user(func(h *wire.Header) { h.Value = change(h.Value) }) })
}

// hangingAt returns a fault that reads nothing more of a connection, from the first frame that matches.
func hangingAt(match func(*passing) bool) func(*link, *passing) {
	return perLink(func(hangs *bool, _ *link, f *passing) {
		if !f.is("CONNECTED", "MESSAGE", "RECEIPT", "ERROR") {
			*hangs = *hangs || match(f)
			f.drop = f.drop || *hangs
		}
	})
}

// defectsOfSend returns those that one message shows.
func defectsOfSend(t *testing.T, f fault, h wire.Header, body string) []report.Defect {
	one := conformance.Case{ID: "stomp/server/test/send", Laws: []string{"STOMP-SEND-004"}, Monitored: true, Run: check.Run(func(s *check.T) {
		p, queue := s.Connect("a"), s.Queue()
		p.Subscribe("s", queue, "auto")
		p.Send(wire.NewFrame("SEND", "destination", queue, h.Name, h.Value).Carrying(body))
		p.Message("STOMP-SEND-004", "it arrives")
	})}
	res := suitetest.Whole(t, Suite().WithCases(one), conformance.Config{Target: faulty(t, f)}, time.Hour)
	return report.Join(nil, res).Summary().Targets[0].Defects
}

// The texts that fail are none of those that the experiments try. Those that pass belong to a class that the headline must not name.
func TestAHeadlineHoldsForOtherMembersOfItsClass(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	name := func(text string) (wire.Header, string) { return wire.Header{Name: text, Value: "v"}, "body" }
	value := func(text string) (wire.Header, string) { return wire.Header{Name: "n", Value: text}, "body" }
	body := func(text string) (wire.Header, string) { return wire.Header{Name: "n", Value: "v"}, text }
	long := func(n int) []string { return []string{strings.Repeat("k", n), strings.Repeat("k1 2", n)} }
	for fault, c := range map[string]struct {
		place      func(string) (wire.Header, string)
		fail, pass []string
	}{
		"tab-to-space":         {value, []string{"\tk", "k 1\t2"}, []string{"k l", " k"}},
		"rounds-numbers":       {value, []string{"9007199254740993"}, []string{"k1", "007"}},
		"strips-final-nuls":    {body, []string{"\x00", "k\x00l\x00\x00"}, []string{"k\x00l"}},
		"cuts-at-nul":          {body, []string{"k\x00", "\x00k"}, nil},
		"refuses-nul":          {body, []string{"k\x00", "\x00k"}, nil},
		"refuses-hyphens":      {name, []string{"-k", "K-1-"}, nil},
		"underscores":          {name, []string{"_k", "K_1_"}, nil},
		"lower-case-names":     {name, []string{"Kl", "k-L"}, nil},
		"trims":                {value, []string{"\tk", "k l  "}, nil},
		"trims-bodies":         {body, []string{"\tk", "k l\r\n"}, nil},
		"cuts-values-at-colon": {value, []string{"12:30", "k:"}, nil},
		"numbers":              {value, []string{"+5", "0010"}, nil},
		"json-bodies":          {body, []string{`{"k": 1}`, "[1, 2]"}, nil},
		"latin-1-headers":      {value, []string{"ß", "k😀"}, nil},
		"closes-on-non-ascii":  {value, []string{"ß", "k😀"}, nil},
		"length-in-characters": {body, []string{"ß", "k😀"}, nil},
		"mends-utf-8":          {body, []string{"\x80", "k\xe4l"}, nil},
		"cuts-long-values":     {value, long(256), nil},
		"truncates":            {body, long(4097), nil},
		"drops-large-messages": {body, long(8193), nil},
	} {
		virtual.Run(t, fault, func(t *testing.T) {
			f := faultNamed(fault)
			for i, text := range slices.Concat(c.fail, c.pass) {
				h, body := c.place(text)
				defects := defectsOfSend(t, f, h, body)
				if fails := i < len(c.fail); fails && (len(defects) != 1 || !f.isNamedBy(defects[0])) || !fails && len(defects) > 0 {
					t.Errorf("%.40q:%s", text, headlines(defects))
				}
			}
		})
	}
}

func TestTheFrameAtWhichABrokerHangsIsMarked(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		f := faultNamed("hangs-without-id")
		cfg := conformance.Config{Target: faulty(t, f), Selection: conformance.Selection{Only: []string{"subscribe/id-is-optional-in-1.0"}}}
		cfg.Out = t.TempDir()
		_, defects := stored(t, cfg)
		marked := func(s report.Step) bool { return s.Mark == "SUBSCRIBE" }
		if len(defects) != 1 || !f.isNamedBy(defects[0]) || defects[0].Repro == "" || !slices.ContainsFunc(defects[0].Exchange, marked) {
			t.Errorf("%+v", defects)
		}
	})
}

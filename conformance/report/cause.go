package report

import (
	"cmp"
	"regexp"
	"strings"
)

// links returns the evidence by which two findings are taken to have one cause: they do if they share any of it.
func links(d Deviation) []string {
	f, s := d.Finding, symptomOf(d.Finding)
	if f.Headline != "" {
		return []string{"cause " + cmp.Or(f.Cause, f.Base()), "cause " + f.Base()}
	}
	name := caseName(d.Case.ID)
	if s.kind == crash {
		return []string{"crash in " + name}
	}
	var all []string
	link := func(parts ...string) { all = append(all, strings.Join(parts, "\x00")) }
	if message, _, _ := strings.Cut(f.Seen, "; "); s.kind == refused && specificError.MatchString(message) {
		link("error", strings.ReplaceAll(specificError.FindString(message), "NACK", "ACK"))
	}
	if f.Law == refusalLaw {
		// One law covers every command, so only the same answer links two findings.
		link("refusal", cmp.Or(digits.ReplaceAllString(errorMessage(f.Seen), ""), f.Reason))
		return all
	}
	link("check", f.Reason, s.kind)
	if len(d.Case.Timeline) > 0 {
		return all // a load test counts unrelated things
	}
	link("case", name, f.Law)
	input := trigger(d, s)
	if s.kind == noError && input != "" {
		return append(all, input) // one law covers several invalid frames
	}
	if s.kind == wrongValue {
		// One law covers several values, so the values must agree too.
		link("value", f.Law, generated.ReplaceAllString(f.Expected, ""))
	} else {
		link("law", f.Law, string(f.Verdict), s.kind)
		link("case", name, s.kind) // versions state one rule in different laws
	}
	if at := strings.Index(f.Seen, "MESSAGE destination:"); at >= 0 && f.Seen[at:] != generated.ReplaceAllString(f.Seen[at:], "") {
		link("frame", d.Case.ID, f.Seen[at:])
	}
	switch {
	case s.kind == staysOpen:
		link(staysOpen)
	case s.kind == closesSilently, s.kind == delivers && s.consequence == dataLoss:
		link("group", strings.TrimRight(f.Law, "0123456789"), s.kind)
	}
	if input != "" {
		link("input", input)
	}
	return all
}

var digits = regexp.MustCompile(`\d+`)

// specificError matches the message of an ERROR that names a command. A general one, such as "invalid frame", fits many causes.
var specificError = regexp.MustCompile(`message:[^:]*\b(N?ACK|SEND|(UN)?SUBSCRIBE|BEGIN|COMMIT|ABORT)\b[^:]*`)

// trigger names the frame that brought a symptom about, where the transcript singles one out.
func trigger(d Deviation, s symptom) string {
	var sent []string
	var received strings.Builder
	for _, r := range d.Case.Transcript {
		if r.Cut {
			return ""
		}
		if r.Dir == ">" {
			sent = append(sent, strings.SplitAfter(r.Text, `\0`)...)
		} else {
			received.WriteString(r.Text)
		}
	}
	want := d.Finding.Expected
	for _, frame := range sent {
		command, _, _ := strings.Cut(frame, `\n`)
		_, body, _ := strings.Cut(strings.TrimSuffix(frame, `\0`), `\n\n`)
		_, receipt, asks := strings.Cut(frame, `\nreceipt:`)
		receipt, _, _ = strings.Cut(receipt, `\n`)
		switch {
		case s.kind == noError && (command == "SEND" || command == "SUBSCRIBE") && !strings.Contains(strings.ToLower(frame), "destination:"):
			return command + " without destination"
		case asks && (strings.Contains(want, "RECEIPT") || strings.HasSuffix(want, "is accepted")) && !strings.Contains(received.String(), "receipt-id:"+receipt):
			// An unanswered SEND usually stands behind the frame under test, and says nothing about the cause.
			if command == "SEND" || strings.Contains(received.String(), "ERROR") {
				return ""
			}
			return command + " without its receipt"
		case command == "SEND" && strings.Contains(frame, `\ntransaction:`) && body != "" && strings.HasSuffix(d.Finding.Seen, `"`+body+`"`):
			return "a transaction's message is delivered uncommitted"
		}
	}
	return ""
}

func caseName(id string) string {
	name, _, _ := strings.Cut(id, "@")
	return name
}

// byCause splits findings into groups that evidence links.
func byCause(list []Deviation) (groups [][]Deviation) {
	parent := make([]int, len(list))
	root := func(i int) int {
		for parent[i] != i {
			parent[i], i = parent[parent[i]], parent[i]
		}
		return i
	}
	first := map[string]int{}
	for i, d := range list {
		parent[i] = i
		for _, link := range links(d) {
			if j, ok := first[link]; ok {
				parent[root(i)] = root(j)
			} else {
				first[link] = i
			}
		}
	}
	for i, basic := range list {
		for j, d := range list {
			if a, b := basic.Finding, d.Finding; a.Always && a.Kind == b.Kind && a.Subject == b.Subject {
				parent[root(j)] = root(i)
			}
		}
	}
	index := map[int]int{}
	for i, d := range list {
		if _, ok := index[root(i)]; !ok {
			index[root(i)] = len(groups)
			groups = append(groups, nil)
		}
		groups[index[root(i)]] = append(groups[index[root(i)]], d)
	}
	return groups
}

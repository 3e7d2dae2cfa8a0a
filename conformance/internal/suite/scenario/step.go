package scenario

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

type connState int

const (
	unopened connState = iota
	opened
	disconnected
	closed
)

var (
	actions    = map[string]Action{">": Send, ">>": Send, "<": Expect, "has": Inspect, "open": Open, "sync": Sync, "close": Close, "hangup": HangUp, "reset": Reset, "drop": Drop}
	operators  = slices.Sorted(maps.Keys(actions))
	identifier = regexp.MustCompile(`^[a-zA-Z][\w-]{0,39}$`)
	// unspaced finds "a>SEND".
	unspaced = regexp.MustCompile(`^\s*([a-zA-Z]\w*)\s*(>>|>|<)(\w|\s)`)
)

func (p *parser) step(l *line) {
	st := Step{Line: l.number, Rule: p.rule}
	st.OfFeature = p.takesOfFeature(l, "+")
	if l.takes(string(Given)) {
		st.Rule = Rule{Level: Given}
	}
	l.rest = unspaced.ReplaceAllString(l.rest, "$1 $2 $3")
	source := l.rest
	st.Of = l.word()
	if names := strings.Split(st.Of, ","); len(names) > 1 && p.requireRecording(l, "a list of connections") {
		st.Of, st.Or = names[0], names[1:]
	}
	_, isOperator := actions[l.peek()]
	switch {
	case st.Of == "wait" && !strings.ContainsAny(l.peek(), "<>"):
		st.Do, st.Of, st.Time = Wait, "", l.duration()
	case st.Of == "restart" && !isOperator:
		st.Do, st.Of = Restart, ""
		p.restart(l)
	case !isOperator && (st.Of == "require" || st.Of == "control"):
		st.Do = map[string]Action{"require": Require, "control": Control}[st.Of]
		st.Of, st.Argument = l.oneOf("check", p.Checks...), l.prose()
	case !identifier.MatchString(st.Of) || slices.Contains(commands, st.Of):
		l.fail("a step begins with the name of a connection, as in: a > SEND destination:{queue} \"hello\"")
	case !isOperator && p.conns[st.Of] == unopened && closest(st.Of, keywords) != "":
		l.unknown(st.Of, "keyword", keywords)
	default:
		p.action(l, &st)
	}
	st.Source = strings.Join(strings.Fields(strings.TrimSuffix(source, l.rest)), " ")
	if st.Outcomes != nil && st.Rule.Level != Given {
		if law := p.law(l); law != "" {
			st.Rule.Law, st.Rule.Reason = law, cmp.Or(l.prose(), st.Rule.Reason)
		}
		p.cite(st.Rule.Law)
	}
	p.Steps, p.Waiting = append(p.Steps, st), p.Waiting+st.Time.Fixed
	switch {
	case st.Outcomes == nil && (st.Rule.Level == Given || lawShape.MatchString(l.peek())):
		l.fail("given and a law belong to a line that expects something")
	case len(p.Steps) > maxSteps:
		l.fail("a scenario has at most %d steps", maxSteps)
	case len(p.conns) > maxConnections:
		l.fail("a scenario has at most %d connections", maxConnections)
	case p.Waiting > maxWaiting:
		l.fail("a scenario waits for at most %v in all", maxWaiting)
	}
}

func (p *parser) action(l *line, st *Step) {
	operator := l.oneOf("action", operators...)
	st.Do, st.Unordered = actions[operator], operator == ">>"
	switch state := p.conns[st.Of]; {
	case st.Or != nil:
		for _, name := range st.Conns() {
			if p.conns[name] == unopened {
				l.unknown(name, "connection that has sent anything", slices.Sorted(maps.Keys(p.conns)))
			}
		}
	case st.Do == Inspect:
		p.requireCapture(l, st.Of)
	case state == closed && st.Do != Send && st.Do != Open:
		l.fail("the connection %s is closed; it opens again with the next frame that it sends", st.Of)
	case st.Do == Open && state == opened:
		l.fail("the connection %s is open already", st.Of)
	case st.Do == Send || st.Do == Open:
		p.conns[st.Of] = opened
	case state == unopened:
		// With a misspelt name, "nothing" would hold.
		l.unknown(st.Of, "connection that has sent anything", slices.Sorted(maps.Keys(p.conns)))
	case st.Ends():
		p.conns[st.Of] = closed
	}
	switch st.Do {
	case Send:
		if st.Frame = p.sent(l); st.Frame.Command == "DISCONNECT" {
			p.conns[st.Of] = disconnected
		}
	case Expect:
		p.expectation(l, st)
	case Inspect:
		p.outcomes(l, st)
	}
	if st.Or != nil && st.Frame.Settles == "" && !st.AwaitsMessage() {
		l.fail("several connections can only expect a MESSAGE, and settle it with ACK or NACK")
	}
}

// Conns returns the connections that the step names.
func (st Step) Conns() []string { return append([]string{st.Of}, st.Or...) }

// AwaitsMessage reports whether the step takes one MESSAGE, and nothing else will do.
func (st Step) AwaitsMessage() bool {
	return st.Do == Expect && st.Quantity <= Some && len(st.Outcomes) == 1 && st.Outcomes[0].Frame.Command == "MESSAGE"
}

func (p *parser) requireCapture(l *line, name string) {
	if !p.captures[name] {
		l.unknown(name, `frame that an earlier line has captured with "as"`, slices.Sorted(maps.Keys(p.captures)))
	}
}

func (p *parser) expectation(l *line, st *Step) {
	switch {
	case l.takes("some"):
		st.Quantity = Some
	case l.takes("no"), l.takes("not"):
		st.Quantity = No
	case l.takes("at"):
		st.Quantity = map[string]Quantity{"least": AtLeast, "most": AtMost}[l.oneOf("bound", "least", "most")]
		var err error
		if st.Count, err = strconv.Atoi(l.word()); err != nil || st.Count < 0 || st.Count == 0 && st.Quantity == AtLeast {
			l.fail("a count is missing, as in: at least 2 MESSAGE")
		}
	}
	p.outcomes(l, st)
	for slices.Contains([]string{"within", "with", "as"}, l.peek()) && l.err == nil {
		switch l.word() {
		case "within":
			st.Time = l.duration()
		case "with":
			if st.With = l.word(); st.Or == nil {
				l.fail("with is for competing consumers, as in: a,b < some MESSAGE with m1")
			}
			p.requireCapture(l, st.With)
		default:
			if st.Capture = l.word(); !identifier.MatchString(st.Capture) {
				l.fail("as needs a name, such as m")
			}
		}
	}
	for _, o := range st.Outcomes {
		switch {
		case st.Capture != "" && (o.Event != "" && o.Then == "" || st.Quantity == No || st.Quantity == AtMost || st.Rule.Level == Choice):
			l.fail("as captures a frame, and this line may go on without one")
		case st.Quantity >= AtLeast && (o.Event != "" || len(st.Outcomes) > 1):
			l.fail("a count takes one frame, as in: at least 2 MESSAGE")
		case o.Event == Beats && (st.Quantity != Next || slices.ContainsFunc(st.Outcomes, func(o Outcome) bool { return o.Event == "" })):
			l.fail("heart-beats stands alone or beside nothing, as in: a < heart-beats | nothing = silent")
		case st.Quantity == No && (o.Event == Nothing || o.Event == Anything):
			l.fail("no takes frames, close, accepted or refused")
		case st.Quantity >= No && (o.Name != "" || o.Then != "" || st.Rule.Level == Choice):
			l.fail("no and counts have no outcomes to name or record; write alternatives, as in: MESSAGE = kept | nothing = dropped")
		}
	}
	if st.Capture != "" {
		p.captures[st.Capture] = true
	}
}

var events = []string{string(Closes), string(Nothing), string(Accepted), string(Refused), string(Anything), string(Beats)}

func (p *parser) outcomes(l *line, st *Step) {
	for more := true; more; more = l.takes("|") {
		var o Outcome
		switch word := l.peek(); {
		case word == string(Anything) || st.Do == Expect && slices.Contains(events, word):
			o.Event = Event(l.word())
		case st.Do == Expect:
			o.Frame.Command = l.oneOf("frame that a broker sends", slices.Concat(serverCommands, events)...)
			p.parts(l, &o.Frame, true)
		case endsFrame(word):
			l.fail("has needs a header or a body, as in: m has priority:4")
		default:
			p.parts(l, &o.Frame, true)
		}
		if o.Frame.Command != "" && l.takes("after") {
			if o.After = l.duration().Fixed; o.After == 0 {
				l.fail("after takes a time such as 2s")
			}
		}
		if l.takes("=") {
			o.Name = l.label("name of the outcome")
			o.Harm = p.harm(l)
		}
		if l.takes("->") {
			endings := []string{string(End), string(Unsupported), string(Blocked)}
			if p.Features {
				endings = append(endings, string(Works), string(Partly), string(Declined))
			}
			if o.Then = Ending(l.oneOf("ending", endings...)); o.Then == Unsupported || o.Then == Blocked {
				o.Why = l.label("reason")
			}
		}
		st.Outcomes = append(st.Outcomes, o)
	}
}

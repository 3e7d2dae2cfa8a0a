package repro

import (
	"cmp"
	_ "embed"
	"fmt"
	"slices"
	"strings"
)

// MaxDeliveryLines is the length of a script that holds a proxy, and runs a driver.
const MaxDeliveryLines = 120

// storeLines is how many more it has with stores, a point, a database or a held handshake.
const storeLines = 45

//go:embed delivery.py.tmpl
var deliveryText string

var deliveryTemplate = parse(deliveryText)

// A Delivery is one schedule of the delivery suite, to be played on a driver.
type Delivery struct {
	Anomaly string `json:"anomaly"` // as package deliverymodel names it
	// Broker is the address of the broker, and Start its command, masked. Both are only for the command that a report prints.
	Broker  string `json:"broker,omitempty"`
	Start   string `json:"start,omitempty"`
	Listens string `json:"listens"` // the side, if there is no broker
	State   bool   `json:"state,omitempty"`
	// Store says that the receiver's store is read, and is what counts.
	Store   bool     `json:"store,omitempty"`
	Workers *Workers `json:"workers,omitempty"` // in place of the moves
	// Outbox says that the sender's store is read too. What it holds is owed, and nothing else may arrive.
	Outbox bool `json:"outbox,omitempty"`
	// NoExcuse says that the message at a kill of a receiver without a store has to come again.
	NoExcuse bool `json:"no_excuse,omitempty"`
	// Database is the address of the database, for the command that a report prints.
	Database string `json:"database,omitempty"`
	// Unready says that the fault is a side that does not get ready after a kill.
	Unready bool `json:"unready,omitempty"`
	// WaitMS is how long something must stay away to show the fault.
	WaitMS int64          `json:"wait_ms"`
	Moves  []DeliveryMove `json:"moves"`
}

// A DeliveryMove is one line of a script.
type DeliveryMove struct {
	Do       DeliveryAction `json:"do"`
	Link     string         `json:"link,omitempty"` // or the process
	Kind     string         `json:"kind,omitempty"` // of the fault, the state of the link behind it, or the point
	Way      int            `json:"way,omitempty"`  // 0: from the side that dials
	At       int            `json:"at,omitempty"`
	Paddings []int          `json:"paddings,omitempty"` // one for each message
	Millis   int64          `json:"ms,omitempty"`
	Again    bool           `json:"again,omitempty"` // a kill is followed by RecoverUntilStopped
}

// A DeliveryAction is what a move does.
type DeliveryAction string

// The actions.
const (
	SendMessages  DeliveryAction = "send"   // and then pause
	SendSlower    DeliveryAction = "slower" // with a pause behind each that doubles
	SendPaced     DeliveryAction = "paced"  // with a pause behind each
	SendToPoint   DeliveryAction = "point"  // at which the handler is kept, once At messages have passed
	AwaitDelivery DeliveryAction = "await"
	Rest          DeliveryAction = "rest" // so that what has been delivered is old
	ArmFault      DeliveryAction = "arm"
	BreakLink     DeliveryAction = "break"
	RestoreLink   DeliveryAction = "restore"
	AwaitNotice   DeliveryAction = "notice" // of the client, that its connection is dead
	EndStale      DeliveryAction = "end-stale"
	KillProcess   DeliveryAction = "kill" // send, and start it again
	PauseBroker   DeliveryAction = "pause"

	RaiseAtPoint   DeliveryAction = "raise" // as SendToPoint, but the side fails there
	SendUntilAcked DeliveryAction = "acked"
	// SendIntoWork gives the side Link a burst, a receiver by way of the link Kind. It waits until At messages are reported, and then for about Millis.
	SendIntoWork DeliveryAction = "work"
	StayIdle     DeliveryAction = "idle"        // until nothing is owed, or for the whole wait
	ResetOlder   DeliveryAction = "reset-older" // all connections but the newest

	AgeStream           DeliveryAction = "age"     // by At messages, a few at a time
	MarkMessage         DeliveryAction = "mark"    // the next one, for the two actions below
	StopAtMessage       DeliveryAction = "stop"    // the link drops all from that message on, or if Kind is "passed" behind it
	RecoverUntilStopped DeliveryAction = "recover" // by a link, or at the point Kind
)

// What a broken link does with new connections.
const (
	Holding        = "holding"
	HoldingReplies = "holding replies"
	Refusing       = "refusing"
)

// showsInPython has for each anomaly the lines that end a try, the last of which returns whether it shows.
var showsInPython = map[string][]string{
	"lost": {
		`return await resumes(WAIT) and not await until(WAIT, lambda: SEEN["gap"] or {*SEEN["acked"]} <= {*SEEN["got"], *SEEN["failed"]})`,
	},
	"duplicated": {awaitAll, `return [text for text in SENT if SEEN["got"].count(text) > 1 + (text in SEEN["may come again"])]`},
	"reordered": {
		awaitAll, `order = [SENT.index(text) for text in dict.fromkeys(SEEN["got"]) if text in SENT and text not in SEEN["failed"]]`,
		`return order != sorted(order)`,
	},
	"corrupted":   {awaitAll, `return set(SEEN["got"]) - set(SENT)`},
	"stuck":       {`return not await resumes(WAIT)`},
	"unanswered":  {`return not await until(WAIT, lambda: set(SENT) <= {*SEEN["acked"], *SEEN["failed"], *SEEN["no answer is due"]})`},
	"crashed":     {awaitAll, `return False`},
	"unnoticed":   {`return not noticed`},
	"rejected":    {awaitAll, `return SEEN["failed"]`},
	"uncommitted": {awaitAll, `return set(SEEN["got"]) - set(SEEN["committed"])`},
	"stranded":    {awaitAll, `return overdue & set(SEEN["got"])`},
}

// shows returns the lines that end a try; nil for an anomaly that is not known.
func (d *Delivery) shows() []string {
	lines := showsInPython[d.Anomaly]
	kills := d.kills("receiver")
	if kills > 1 && d.Anomaly == "duplicated" {
		lines = []string{awaitAll, `return [text for text in SENT if SEEN["got"].count(text) > 1 + SEEN["may come again"].count(text)]`}
	}
	switch lost := d.Anomaly == "lost"; {
	case lost && d.Reads():
		return []string{
			`deadline = await resumes(WAIT) and time.monotonic() + WAIT`,
			`while await read() and (missing := {*SEEN["acked"]} - {*SEEN["got"], *SEEN["failed"]}) and time.monotonic() < deadline:`,
			`    await asyncio.sleep(1)`,
			`return deadline and missing and not SEEN["gap"]`,
		}
	case lost && kills > 0 && !d.NoExcuse: // at each, one message may have been handled, and not reported
		return []string{fmt.Sprintf(`return await resumes(WAIT) and not await until(WAIT, lambda: SEEN["gap"] or len({*SEEN["acked"]} - {*SEEN["got"], *SEEN["failed"]}) <= %d)`, kills)}
	case d.Outbox && d.Anomaly == "duplicated":
		return []string{awaitAll, "await read()", lines[1] + ` or len(SEEN["committed"]) > len(set(SEEN["committed"]))`}
	case d.Reads() && len(lines) > 1:
		return slices.Insert(slices.Clone(lines), 1, "await read()")
	}
	return lines
}

// Marks reports whether a kill is placed by a message, or during a recovery.
func (d *Delivery) Marks() bool {
	return slices.ContainsFunc(d.Moves, func(m DeliveryMove) bool { return m.Do == MarkMessage })
}

// kills counts those of a process.
func (d *Delivery) kills(process string) (n int) {
	for _, m := range d.Moves {
		if m.Do == KillProcess && m.Link == process {
			n++
		}
	}
	return n
}

// KillsReceiverAgain reports whether a message may come again more than once.
func (d *Delivery) KillsReceiverAgain() bool { return d.kills("receiver") > 1 }

// Reads reports whether either side has a store.
func (d *Delivery) Reads() bool { return d.Store || d.Outbox }

const awaitAll = `await until(WAIT, lambda: SENT[-1] in SEEN["got"] + SEEN["failed"]) and await until(2)`

func (d *Delivery) crashesBroker() bool {
	return slices.ContainsFunc(d.Moves, func(m DeliveryMove) bool { return m.Do == PauseBroker || m.Do == KillProcess && m.Link == "broker" })
}

// Arguments returns what the script takes before the driver's command.
func (d *Delivery) Arguments() (words []string) {
	if d.Broker != "" {
		words = append(words, "tcp://"+d.Broker)
	}
	if d.crashesBroker() {
		words = append(words, cmp.Or(d.Start, "COMMAND THAT RUNS THE BROKER"))
	}
	if d.Database != "" {
		words = append(words, "--database", "tcp://"+d.Database)
	}
	return words
}

func (d *Delivery) python(h Heading) (string, error) {
	sides := []string{"receiver", "sender"}
	if d.Workers != nil {
		return d.workersInPython(h)
	}
	shows := d.shows()
	if shows == nil || !slices.Contains(sides, d.Listens) {
		return "", errInvalid
	}
	data := struct {
		Heading
		*Delivery
		Title, Wait                         string
		Sides, Processes                    string // lists
		Kills, StartsBroker, Split, Notices bool
		Points                              string // the side that stops at them, as a literal
		Body                                []string
		Secrets                             secrets
	}{Heading: h.commented(), Delivery: d, Title: textLiteral(h.Headline), Wait: seconds(d.WaitMS), StartsBroker: d.crashesBroker()}
	data.Secrets = secrets{Values: inheritedSecrets}
	data.Sides, data.Processes = `["receiver", "sender"]`, `["driver"]`
	if d.Listens == "sender" {
		data.Sides = `["sender", "receiver"]`
	}
	for _, m := range d.Moves {
		lines := m.python(d)
		if lines == nil {
			return "", errInvalid
		}
		data.Body = append(data.Body, lines...)
		data.Notices = data.Notices || m.Do == AwaitNotice
		if m.Do == SendToPoint || m.Do == RaiseAtPoint || m.Do == RecoverUntilStopped && m.Kind != "" {
			data.Points = textLiteral(cmp.Or(m.Link, "receiver"))
		}
		if m.Do == KillProcess {
			data.Kills = true
			if m.Link != "broker" {
				data.Split, data.Processes = true, data.Sides
			}
		}
	}
	if data.StartsBroker {
		data.Processes = `["broker", "driver"]`
	}
	data.Body = append(data.Body, shows...)
	if d.Marks() || d.kills("sender")+d.kills("receiver")+d.kills("broker") > 1 || len(d.Moves) > 0 && d.Moves[0].Do == AgeStream {
		return render(deliveryTemplate, MaxDeliveryLines+2*storeLines, true, data)
	}
	if d.Reads() || data.Points != "" || slices.ContainsFunc(d.Moves, func(m DeliveryMove) bool { return m.Do == ResetOlder || m.Do == StayIdle }) || d.Database != "" {
		return render(deliveryTemplate, MaxDeliveryLines+storeLines, true, data)
	}
	return render(deliveryTemplate, MaxDeliveryLines, true, data)
}

// python returns the lines of a move; nil if it is not valid.
func (m DeliveryMove) python(d *Delivery) []string {
	link, pause := "links["+textLiteral(m.Link)+"]", seconds(m.Millis)
	line := func(format string, args ...any) []string { return []string{fmt.Sprintf(format, args...)} }
	switch m.Do {
	case SendMessages:
		return line("await send(%s, pause=%s)", paddings(m.Paddings), pause)
	case SendSlower:
		return append(line("for n, padding in enumerate(%s):", paddings(m.Paddings)), line("    await send([padding], pause=%s * 2**n)", pause)...)
	case SendPaced:
		return append(line("for padding in %s:", paddings(m.Paddings)), line("    await send([padding], pause=%s)", pause)...)
	case SendToPoint:
		return slices.Concat(line(`SEEN["pass"], SEEN["hold"] = [""] * %d, [%s]`, m.At, textLiteral(m.Kind)), line("await send(%s)", paddings(m.Paddings)),
			line(`await until(10, lambda: SEEN["held"])`), line(`SEEN["hold"].clear()`))
	case RaiseAtPoint:
		m.Do = SendToPoint
		return slices.Concat(m.python(d), line(`SEEN["may come again"] = SEEN["held"][:1]`), line(`for n, text in enumerate(SEEN["held"]):`),
			line(`    write(%s, op="continue" if n else "raise", point=%s, text=text)`, textLiteral(m.Link), textLiteral(m.Kind)))
	case AgeStream:
		return slices.Concat(line("while len(SENT) < %d:", m.At), line("    await send([0] * min(10, %d - len(SENT)))", m.At),
			line(`    await until(10, lambda: SENT[-1] in SEEN["got"])`))
	case MarkMessage:
		return []string{`SEEN["marked"] = [f"m{len(SENT) + 1}-0001"]`}
	case StopAtMessage:
		return line("%s.stop = %s", link, textLiteral(m.Kind))
	case RecoverUntilStopped:
		return line("await recover(%s, [*links.values()], point=%s, lease=%s)", textLiteral(m.Link), textLiteral(m.Kind), pause)
	case SendUntilAcked:
		return append(line("await send(%s)", paddings(m.Paddings)), `await until(10, lambda: SENT[-1] in SEEN["acked"])`)
	case SendIntoWork:
		return m.intoWork()
	case StayIdle:
		read := ""
		if d.Reads() {
			read = "await read() and "
		}
		return []string{
			`idle_until = time.monotonic() + WAIT`,
			`while ` + read + `(overdue := {*SEEN["acked"]} - {*SEEN["got"]}) and time.monotonic() < idle_until:`,
			`    await asyncio.sleep(1)`,
		}
	case ResetOlder:
		return line("reset(*(one for ends in %s.open[:-1] for one in ends))", link)
	case AwaitDelivery:
		return line(`await until(%s, lambda: set(SENT) <= set(SEEN["got"]))`, pause)
	case Rest:
		return line(`SEEN["old"] = (await asyncio.sleep(%s, SEEN["got"])).copy()`, pause)
	case ArmFault:
		return line("%s.kind, %[1]s.way, %[1]s.left = %s, %d, %d", link, textLiteral(m.Kind), m.Way, m.At)
	case BreakLink:
		return line("await %s.fail(%s)", link, textLiteral(m.Kind))
	case RestoreLink:
		return line("await %s.restore()", link)
	case AwaitNotice:
		return line("print(\"noticed:\", noticed := await until(%s, lambda: %s.noticed))", pause, link)
	case EndStale:
		return line("reset(*%s.stale)", link)
	case KillProcess:
		switch all := d.Broker == "" || m.Link == "broker"; {
		case d.Database != "" && all:
			link = fmt.Sprintf(`link for name, link in links.items() if name in ("sender", "receiver", %s)`, textLiteral(m.Link+"-database"))
		case d.Database != "":
			link += ", links[" + textLiteral(m.Link+"-database") + "]"
		case all:
			link = "*links.values()"
		}
		if m.Again {
			return line("await kill(%s, [%s], meanwhile=%s, again=True)", textLiteral(m.Link), link, paddings(m.Paddings))
		}
		return line("await kill(%s, [%s], meanwhile=%s)", textLiteral(m.Link), link, paddings(m.Paddings))
	case PauseBroker:
		const signal = `os.killpg(PROCESSES["broker"].pid, signal.%s)`
		return slices.Concat(line(signal, "SIGSTOP"), line("await send(%s, pause=%s)", paddings(m.Paddings), pause), line(signal, "SIGCONT"))
	}
	return nil
}

// intoWork returns the lines of SendIntoWork. Their pause differs from try to try, since a script runs at another pace than Assay.
func (m DeliveryMove) intoWork() []string {
	report, lines := "acked", []string{fmt.Sprintf("await send(%s)", paddings(m.Paddings))}
	if m.Link == "receiver" {
		state := "links[" + textLiteral(m.Kind) + "].state = "
		report, lines = "got", []string{state + textLiteral(HoldingReplies), lines[0], "await until(0.3)", state + `"up"`}
	}
	return append(lines,
		fmt.Sprintf(`await until(10, lambda: len({*SENT[-%d:]} & {*SEEN[%q]}) >= %d)`, len(m.Paddings), report, m.At),
		fmt.Sprintf(`await asyncio.sleep(%s * (0.5 + os.urandom(1)[0] / 256))`, seconds(m.Millis)))
}

func paddings(list []int) string {
	if len(list) > 1 && slices.Min(list) == slices.Max(list) {
		return fmt.Sprintf("[%d] * %d", list[0], len(list))
	}
	return strings.ReplaceAll(fmt.Sprint(list), " ", ", ")
}

package llmmodel

import (
	"cmp"
	"maps"
	"slices"
	"strings"
)

// The types of items that hold a part of the answer.
const (
	messageItem   = "message"
	reasoningItem = "reasoning"
	functionCall  = "function_call"
)

// An item is one element of a response's output.
type item struct {
	kind, id         string
	index            int
	whole            *item // as output_item.done has it; nil until then
	callID, name     string
	signature        string
	arguments        piece
	content, summary []*piece
}

// A piece is a text that deltas add to: a part of an item, or the arguments of a call.
type piece struct {
	kind    string
	initial string // of the event that adds it
	deltas  strings.Builder
	// unset is the fault of an SDK that appends a delta to a member that is absent.
	unset *Fault
	// due are the events that have yet to close it.
	due map[string]bool
}

// A textKind describes the events of one kind of text. Their types end in .delta and .done.
type textKind struct {
	item, piece string
	list        string // of the item, that holds the piece; empty for arguments
	member      string // that has the whole text
	part        Part
}

const (
	outputText  = "response.output_text"
	refusalText = "response.refusal"
	summaryText = "response.reasoning_summary_text"
	callText    = "response.function_call_arguments"
	contentPart = "response.content_part"
	summaryPart = "response.reasoning_summary_part"
)

var (
	textKinds = map[string]textKind{
		outputText:                {messageItem, "output_text", "content", "text", TextPart},
		refusalText:               {messageItem, "refusal", "content", "refusal", RefusalPart},
		summaryText:               {reasoningItem, "summary_text", "summary", "text", ReasoningPart},
		"response.reasoning_text": {reasoningItem, "reasoning_text", "content", "text", ReasoningPart},
		callText:                  {functionCall, "", "", "arguments", CallsPart},
	}
	// partEvents has the beginning of the events that add and close the pieces of each list.
	partEvents   = map[string]string{"content": contentPart, "summary": summaryPart}
	itemByMember = map[string]string{"call_id": functionCall, "role": messageItem, "summary": reasoningItem}
)

// itemEventOf cuts the type of an event about a piece, as into response.output_text and delta.
func itemEventOf(kind string) (family, step string, known bool) {
	at := strings.LastIndexByte(kind, '.')
	if at < 0 {
		return "", "", false
	}
	family, step = kind[:at], kind[at+1:]
	if _, isText := textKinds[family]; isText {
		return family, step, step == "delta" || step == "done"
	}
	return family, step, (family == contentPart || family == summaryPart) && (step == "added" || step == "done")
}

func kindOfPiece(name string) (kind textKind, known bool) {
	for _, kind := range textKinds {
		if kind.piece == name && name != "" {
			return kind, true
		}
	}
	return kind, false
}

func (it *item) list(name string) *[]*piece {
	if name == "summary" {
		return &it.summary
	}
	return &it.content
}

// describe reads an item. final says that it is one of the last event, from which the SDKs take the answer.
func (it *item) describe(v value, final bool) {
	lost := func(p Part) value {
		if final {
			return v.of(p)
		}
		return v.of(Envelope)
	}
	it.kind = cmp.Or(lost(Envelope).get("type", required).name(), v.firstKey(itemByMember))
	if it.kind == functionCall {
		it.id = lost(Envelope).get("id", optional).text()
	} else {
		it.id = lost(Envelope).get("id", required).name()
	}
	switch it.kind {
	case messageItem:
		lost(Envelope).get("role", requiredIf(final)).is("assistant")
		lost(Envelope).get("status", formal).text()
		it.content = pieces(lost(TextPart).get("content", requiredIf(final)), final)
	case reasoningItem:
		it.summary = pieces(lost(ReasoningPart).get("summary", need{absent: Deviates, malformed: requiredIf(final).malformed, holdsAnswer: true}), final)
		it.content = pieces(lost(ReasoningPart).get("content", optional), final)
		it.signature = lost(SignaturePart).get("encrypted_content", need{malformed: requiredIf(final).malformed, nullable: true}).text()
	case functionCall:
		it.callID, it.name = v.of(CallsPart).get("call_id", required).name(), lost(CallsPart).get("name", requiredIf(final)).name()
		lost(Envelope).get("status", formal).text()
		it.arguments.begin(lost(CallsPart).get("arguments", requiredIf(final)))
	}
}

func pieces(list value, final bool) (all []*piece) {
	for _, v := range list.objects() {
		all = append(all, readPiece(v, requiredIf(final)))
	}
	return all
}

func readPiece(v value, n need) *piece {
	p := &piece{kind: v.get("type", n).name()}
	if kind, known := kindOfPiece(p.kind); known {
		p.begin(v.get(kind.member, n))
	}
	if p.kind == "output_text" {
		v.of(Envelope).get("annotations", formal)
	}
	return p
}

func (p *piece) begin(v value) {
	p.initial = v.text()
	_, isText := v.json.(string)
	if (!isText || v.miscased) && (p.kind == "" || p.kind == "output_text") {
		p.unset = &Fault{Kind: Omitted, Level: Breaks, Event: v.r.event, Field: v.path}
	}
}

// text returns the deltas, if there are any, and with joined the initial text before them.
func (p *piece) text(joined bool) string {
	if joined || p.deltas.Len() == 0 {
		return p.initial + p.deltas.String()
	}
	return p.deltas.String()
}

func (m *responseMachine) newItem(index int) *item {
	it := &item{index: index}
	m.items, m.byIndex[index] = append(m.items, it), it
	return it
}

func (m *responseMachine) addItem(data value) {
	index := data.get("output_index", required)
	n, numbered := index.count()
	if !numbered {
		n = len(m.items)
	}
	if m.byIndex[n] != nil {
		index.fault(Shared, Breaks, "")
	} else if n != len(m.items) {
		// The SDKs keep the items by their index, and take the order from the last event.
		index.fault(WrongIndex, Deviates, "")
	}
	it, v := m.newItem(n), data.of(AnyPart).get("item", required).object()
	it.describe(v, false)
	// The SDKs append to these.
	switch it.kind {
	case messageItem:
		v.of(Envelope).get("content", required).objects()
	case reasoningItem:
		v.of(Envelope).get("summary", required).objects()
	}
	for _, other := range m.items[:len(m.items)-1] {
		if other.id == it.id && it.id != "" {
			v.of(Envelope).get("id", optional).fault(Shared, Breaks, "")
		}
	}
}

// itemAt returns the item that an event names.
func (m *responseMachine) itemAt(data value) *item {
	index := data.get("output_index", required)
	n, numbered := index.count()
	switch it := m.byIndex[n]; {
	case numbered && it != nil:
		return it
	case len(m.items) == 0, numbered && n == len(m.items):
		m.missing(itemAdded, Breaks, AnyPart)
		return m.newItem(n)
	case numbered:
		index.fault(WrongIndex, Breaks, "")
	}
	return m.items[len(m.items)-1]
}

func (m *responseMachine) finishItem(data value) {
	it, v, whole := m.itemAt(data), data.get("item", required).object(), &item{}
	whole.describe(v, false)
	it.whole = whole
	if whole.kind == messageItem {
		v.get("content", need{absent: Breaks, malformed: Deviates})
	}
	for _, field := range [][3]string{{"type", it.kind, whole.kind}, {"id", it.id, whole.id}, {"call_id", it.callID, whole.callID}} {
		if field[1] != "" && field[2] != "" && field[1] != field[2] {
			v.get(field[0], optional).fault(Inconsistent, Breaks, "")
		}
	}
	if it.id != "" {
		v.get("id", required).name()
	}
	if len(it.content) == 1 && len(whole.content) == 1 && it.content[0].contradicts(whole.content[0].initial) {
		v.get("content", optional).fault(Inconsistent, Deviates, "")
	}
	if it.arguments.contradicts(whole.arguments.initial) {
		v.get("arguments", optional).fault(Inconsistent, Deviates, "")
	}
}

func (m *responseMachine) readItemEvent(data value) {
	family, step, _ := itemEventOf(m.event)
	if step == "done" && family != callText && m.closesNothing(data) {
		m.add(Fault{Kind: Unopened, Level: Breaks, Event: m.event})
		return
	}
	it := m.itemAt(data)
	id := data.get("item_id", required)
	if text := id.name(); text != "" && text != it.id && it.kind != "" {
		id.fault(Inconsistent, Breaks, "")
	}
	if it.whole != nil {
		m.add(Fault{Kind: LateEvent, Level: Deviates, Event: m.event, Detail: itemDone})
	}
	kind, isText := textKinds[family]
	if !isText {
		m.readPart(data, it, family, step)
		return
	}
	if it.kind = cmp.Or(it.kind, kind.item); it.kind != kind.item {
		data.of(kind.part).get("output_index", optional).fault(Inconsistent, Breaks, "")
		return
	}
	p := &it.arguments
	if kind.list != "" {
		p = m.pieceAt(data, it, kind.list)
	}
	if p.kind = cmp.Or(p.kind, kind.piece); p.kind != kind.piece {
		data.of(kind.part).get(kind.list+"_index", optional).fault(Inconsistent, Breaks, "")
		return
	}
	if step == "delta" {
		if p.unset != nil {
			m.add(*p.unset)
		}
		p.deltas.WriteString(data.of(kind.part).get("delta", required).text())
		p.expect(family + ".done")
		return
	}
	delete(p.due, m.event)
	p.agrees(data.get(kind.member, documented))
}

// closesNothing reports whether an event that closes a text names no item that could have one, while no text is open.
func (m *responseMachine) closesNothing(data value) bool {
	_, index, _ := data.find("output_index")
	n, numbered := index.(float64)
	if it := m.byIndex[int(n)]; numbered && it != nil && it.kind != functionCall {
		return false
	}
	return !slices.ContainsFunc(m.items, func(it *item) bool {
		return slices.ContainsFunc(slices.Concat(it.content, it.summary), func(p *piece) bool { return len(p.due) > 0 })
	})
}

func (m *responseMachine) readPart(data value, it *item, family, step string) {
	list := "content"
	if family == summaryPart {
		list = "summary"
	}
	// The SDKs look into the parts of a message, and only keep those of a summary.
	v := data.get("part", need{absent: requiredIf(list == "content" || step == "added").absent, malformed: requiredIf(step == "added").malformed}).object()
	if step == "done" {
		p := m.pieceAt(data, it, list)
		delete(p.due, m.event)
		v.get("type", documented).is(cmp.Or(p.kind, "output_text"))
		if kind, known := kindOfPiece(p.kind); known {
			p.agrees(v.get(kind.member, documented))
		}
		return
	}
	pieces, index := it.list(list), data.get(list+"_index", required)
	if n, numbered := index.count(); numbered && n != len(*pieces) {
		index.fault(WrongIndex, Breaks, "")
	}
	p := readPiece(v, documented)
	if list == "summary" {
		p.kind = "summary_text"
	} else {
		v.get("type", required).name()
	}
	p.expect(family + ".done")
	*pieces = append(*pieces, p)
}

// pieceAt returns the piece that an event names.
func (m *responseMachine) pieceAt(data value, it *item, list string) *piece {
	pieces, index := it.list(list), data.get(list+"_index", required)
	n, numbered := index.count()
	switch {
	case numbered && n < len(*pieces):
		return (*pieces)[n]
	case len(*pieces) == 0:
		m.missing(partEvents[list]+".added", Breaks, Envelope)
		*pieces = append(*pieces, &piece{})
	case numbered:
		index.fault(WrongIndex, Breaks, "")
	}
	return (*pieces)[len(*pieces)-1]
}

func (p *piece) expect(event string) {
	if p.due == nil {
		p.due = map[string]bool{}
	}
	p.due[event] = true
}

// agrees checks a field that repeats the whole text.
func (p *piece) agrees(whole value) {
	if text := whole.text(); whole.present() && p.contradicts(text) {
		whole.fault(Inconsistent, Deviates, "")
	}
}

// contradicts reports whether the deltas, if there are any, add up to another text. Arguments may be written anew.
func (p *piece) contradicts(whole string) bool {
	same := func(text string) bool { return text == whole || p.kind == "" && SameJSON(text, whole) }
	return p.deltas.Len() > 0 && !same(p.text(false)) && !same(p.text(true))
}

func (it *item) checkClosed(r *Reader) {
	if it.whole == nil {
		r.missing(itemDone, Deviates, Envelope)
	}
	for _, p := range slices.Concat(it.content, it.summary, []*piece{&it.arguments}) {
		for _, event := range slices.Sorted(maps.Keys(p.due)) {
			r.missing(event, Deviates, Envelope)
		}
	}
}

func assemble(items []*item, joined bool) (a Answer) {
	for _, it := range items {
		if it.kind == functionCall {
			a.Calls = append(a.Calls, Call{ID: it.callID, Name: it.name, Arguments: it.arguments.text(joined)})
		}
		a.Signature += it.signature
		// A server may send the reasoning itself, its summary, or both.
		reasoning := it.content
		if len(it.summary) > 0 {
			reasoning = it.summary
		}
		for _, p := range reasoning {
			if it.kind == reasoningItem && p.kind != "" {
				a.Reasoning += p.text(joined)
			}
		}
		for _, p := range it.content {
			switch p.kind {
			case "output_text":
				a.Text += p.text(joined)
			case "refusal":
				a.Refusal += p.text(joined)
			}
		}
	}
	return a
}

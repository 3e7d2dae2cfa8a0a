package wire

import "fmt"

// A Fault describes an invalid frame that was decoded successfully. It does not close the connection.
type Fault struct {
	// Code is the error code to answer the frame with.
	Code string
	// Reply says whether to answer with an err. It is false if the frame has no valid id, is itself an err, or is a control frame; such a
	// frame is dropped silently.
	Reply bool
	// Echo says whether the err reply may name the object: the address and kind are both present and are valid in an err (SUBSTRATE-ADDR-003).
	Echo bool
	// Field is the faulty field, or 0 for the body.
	Field Fields
	// Law is the id of the law that the frame broke.
	Law string
}

// String returns a one line description.
func (f *Fault) String() string {
	at := f.Field.String()
	if f.Field == 0 {
		at = "body"
	}
	answer := "dropped"
	if f.Reply {
		answer = "answered"
	}
	return fmt.Sprintf("%s at %s, %s [%s]", f.Code, at, answer, f.Law)
}

// Check returns the frame's first fault, or nil. It checks the frame and object kinds, the address, the other fields, and the body size,
// in that order (SUBSTRATE-WIRE-003, SUBSTRATE-VERB-006). It uses no object or connection state. Comparing V with the negotiated version
// is up to the caller, before Check (SUBSTRATE-WIRE-006).
func (f *Frame) Check() *Fault { return f.check(false) }

// CheckFeed is like Check, but also allows feed frames: sequenced frames with a prev and no receipt (SUBSTRATE-FEED-001,
// SUBSTRATE-FEED-005).
func (f *Frame) CheckFeed() *Fault { return f.check(true) }

func (f *Frame) check(feed bool) *Fault {
	// SUBSTRATE-VERB-006
	if f.has(FieldKind) && !KnownKind(f.Kind) {
		return f.fault(BadVerb, FieldKind, "SUBSTRATE-VERB-006")
	}
	if f.has(FieldObjKind) && !KnownObjKind(f.Kind, f.ObjKind) {
		return f.fault(Unsupported, FieldObjKind, "SUBSTRATE-VERB-006")
	}
	// SUBSTRATE-ADDR-002, SUBSTRATE-ADDR-003
	if f.has(FieldObj) {
		if code := addressFault(f.Obj); code != "" {
			return f.fault(code, FieldObj, "SUBSTRATE-ADDR-001")
		}
	}
	// SUBSTRATE-WIRE-003
	if missing := f.required(feed) &^ f.Has; missing != 0 {
		return f.fault(BadFrame, missing, "SUBSTRATE-WIRE-003")
	}
	if f.Kind == Resync && f.Has&(FieldFromSeq|FieldBase) == 0 {
		return f.fault(BadFrame, FieldFromSeq|FieldBase, "SUBSTRATE-WIRE-003")
	}
	if !f.has(FieldKind) {
		return f.fault(BadFrame, FieldKind, "SUBSTRATE-WIRE-003")
	}
	if extra := f.forbidden() & f.Has; extra != 0 {
		return f.fault(BadFrame, extra, "SUBSTRATE-WIRE-003")
	}
	if establishing(f.Kind) && f.ObjKind != Stream {
		return f.fault(BadFrame, FieldObjKind, "SUBSTRATE-WIRE-003")
	}
	// SUBSTRATE-WIRE-002
	if wrong := f.oddFields() | f.outOfRange(); wrong != 0 {
		return f.fault(BadFrame, wrong, "SUBSTRATE-WIRE-002")
	}
	// SUBSTRATE-LIMIT-001
	if len(f.Body) > MaxBody {
		return f.fault(PayloadTooLarge, 0, "SUBSTRATE-LIMIT-001")
	}
	return nil
}

// outOfRange returns the fields whose values are out of range. It skips the address, which has already been checked.
func (f *Frame) outOfRange() Fields {
	var wrong Fields
	for _, c := range [...]struct {
		field Fields
		fine  bool
	}{
		{FieldV, f.V == Version},
		{FieldID, ValidID(f.ID)},
		// SUBSTRATE-SEQ-012
		{FieldSeq, f.Seq >= 1 && f.Seq <= MaxSeq},
		{FieldPrev, f.Prev < f.Seq},
		{FieldFromSeq, f.FromSeq >= 1 && f.FromSeq <= MaxSeq},
		{FieldBase, f.Base >= 1 && f.Base <= MaxSeq},
		{FieldReceipt, len(f.Receipt) >= 1 && len(f.Receipt) <= MaxReceipt},
		{FieldCap, len(f.Cap) <= MaxCap},
		{FieldCode, ValidCode(f.Code)},
		{FieldMsg, len(f.Msg) <= MaxMsg},
	} {
		if f.Has&c.field != 0 && !c.fine {
			wrong |= c.field
		}
	}
	return wrong
}

func (f *Frame) fault(code string, at Fields, law string) *Fault {
	return &Fault{
		Code:  code,
		Reply: f.has(FieldID) && ValidID(f.ID) && answerable(f.Kind),
		Echo:  f.has(FieldObj|FieldObjKind) && addressFault(f.Obj) == "" && KnownObjKind(Err, f.ObjKind),
		Field: at, Law: law,
	}
}

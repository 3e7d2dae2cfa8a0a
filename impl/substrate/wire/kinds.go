package wire

// The sets of fields that frame kinds require (SUBSTRATE-WIRE-003).
const (
	addressed = FieldV | FieldKind | FieldObj | FieldObjKind
	keyed     = addressed | FieldID
	sequenced = keyed | FieldSeq | FieldReceipt

	// BounceFields are the required fields of a bounce: an unsequenced err that refuses the op with that id (SUBSTRATE-BOUNCE-003).
	BounceFields = FieldV | FieldKind | FieldID | FieldCode
)

// Required returns the fields that a frame of the kind must have, or 0 for an unknown kind. For err these are the fields of an answer; a
// bounce needs only BounceFields. A resync also needs either FieldFromSeq or FieldBase.
func Required(kind string) Fields {
	switch kind {
	case Open, Close, Send, Req, Accept, Res, End, Chunk:
		return sequenced
	case Reject, Err:
		return sequenced | FieldCode
	case Ack:
		return keyed | FieldReceipt
	case Resync:
		return addressed
	case Establish:
		return keyed
	case EstablishOK:
		return keyed | FieldLabel
	case EstablishFail:
		return keyed | FieldCode
	}
	return 0
}

// KnownKind reports whether there is such a kind of frame (SUBSTRATE-VERB-006).
func KnownKind(kind string) bool { return Required(kind) != 0 }

// KnownObjKind reports whether objKind is valid in a frame of the kind. Stream is valid only in establish and its answers.
func KnownObjKind(kind, objKind string) bool {
	return objKind == Session || objKind == Queue || objKind == Stream && establishing(kind)
}

func establishing(kind string) bool {
	return kind == Establish || kind == EstablishOK || kind == EstablishFail
}

// answerable reports whether an invalid frame of the kind is answered with an err. Errs (SUBSTRATE-BOUNCE-002) and control frames
// (SUBSTRATE-BOUNCE-003) are not.
func answerable(kind string) bool {
	switch kind {
	case Ack, Err, Resync, EstablishOK, EstablishFail:
		return false
	}
	return true
}

// Bounced reports whether f is a bounce: an err with neither a seq nor a receipt, which is not itself acked.
func (f *Frame) Bounced() bool { return f.Kind == Err && f.Has&(FieldSeq|FieldReceipt) == 0 }

// required returns the fields that f must have, allowing for bounces and feed frames.
func (f *Frame) required(feed bool) Fields {
	if f.Bounced() {
		return BounceFields
	}
	need := Required(f.Kind)
	// SUBSTRATE-FEED-001, SUBSTRATE-FEED-005: a feed frame is not acked, so it needs no receipt, but it must name its predecessor.
	if feed && need&FieldSeq != 0 && f.Has&FieldReceipt == 0 {
		return need&^FieldReceipt | FieldPrev
	}
	return need
}

// forbidden returns the fields that f must not have. Other unneeded fields are allowed and ignored.
func (f *Frame) forbidden() Fields {
	var no Fields
	if f.Kind != Open && f.Kind != Establish {
		no |= FieldCap
	}
	if f.Kind == Ack {
		no |= FieldSeq
	}
	// SUBSTRATE-VERB-005
	if f.Kind == Resync {
		no |= FieldID
		if f.Has&FieldBase != 0 {
			no |= FieldFromSeq
		}
	}
	if f.Has&FieldSeq == 0 {
		no |= FieldPrev
	}
	return no
}

package wire

// The kinds of frames (SUBSTRATE-VERB-006).
const (
	Open          = "open"
	Accept        = "accept"
	Reject        = "reject"
	Close         = "close"
	Send          = "send"
	Ack           = "ack"
	Req           = "req"
	Res           = "res"
	Err           = "err"
	End           = "end"
	Chunk         = "chunk"
	Resync        = "resync"
	Establish     = "establish"
	EstablishOK   = "establish_ok"
	EstablishFail = "establish_fail"
)

// The kinds of objects. Stream is valid only in establish and its answers.
const (
	Session = "session"
	Queue   = "queue"
	Stream  = "stream"
)

// A Frame is one message of the link: an envelope and a body (SUBSTRATE-WIRE-001).
//
// Has lists the envelope fields that are present. An absent field is zero, but a present field may be zero too; the two encode
// differently.
type Frame struct {
	V       uint64 // protocol version, 1
	Kind    string // the frame's kind as on the wire, even if unknown
	Obj     string // the object's address
	ObjKind string // the object's kind as on the wire, even if unknown
	ID      string // the op's id; in an answer, the id of the op answered

	Seq     uint64
	Prev    uint64
	FromSeq uint64
	Base    uint64
	Label   uint64

	Receipt []byte
	Cap     []byte
	Code    string
	Msg     string
	Level   string

	Has  Fields
	Body []byte // nil if absent; empty but not nil for a zero-length body (SUBSTRATE-WIRE-004)

	// odd holds the raw values of fields that arrived with the wrong CBOR type, so that a decoded frame encodes back to the same bytes.
	odd []mistypedValue
}

// A mistypedValue is the raw encoding of a field value of the wrong type.
type mistypedValue struct {
	field Fields
	raw   []byte
}

// has reports whether every field in fs is present and has the right type.
func (f *Frame) has(fs Fields) bool { return f.Has&fs == fs && f.oddFields()&fs == 0 }

// oddFields returns the fields whose values have the wrong type.
func (f *Frame) oddFields() Fields {
	var fs Fields
	for _, o := range f.odd {
		fs |= o.field
	}
	return fs
}

// at returns a pointer to a field's value. Exactly one result is non-nil, depending on the field's type.
func (f *Frame) at(field Fields) (number *uint64, text *string, octets *[]byte) {
	switch field {
	case FieldV:
		return &f.V, nil, nil
	case FieldID:
		return nil, &f.ID, nil
	case FieldCap:
		return nil, nil, &f.Cap
	case FieldMsg:
		return nil, &f.Msg, nil
	case FieldObj:
		return nil, &f.Obj, nil
	case FieldSeq:
		return &f.Seq, nil, nil
	case FieldBase:
		return &f.Base, nil, nil
	case FieldCode:
		return nil, &f.Code, nil
	case FieldKind:
		return nil, &f.Kind, nil
	case FieldPrev:
		return &f.Prev, nil, nil
	case FieldLabel:
		return &f.Label, nil, nil
	case FieldLevel:
		return nil, &f.Level, nil
	case FieldFromSeq:
		return &f.FromSeq, nil, nil
	case FieldObjKind:
		return nil, &f.ObjKind, nil
	}
	return nil, nil, &f.Receipt
}

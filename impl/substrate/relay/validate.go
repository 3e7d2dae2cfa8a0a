package relay

import (
	"cmp"
	"errors"
	"fmt"
	"unicode/utf8"

	"github.com/assay/assay/impl/substrate/wire"
)

// Validate returns an error if m cannot be sent as a feed frame.
func (m Message) Validate() error {
	f := wire.Frame{
		V: wire.Version, Kind: cmp.Or(m.Kind, wire.Send), Obj: "any", ObjKind: wire.Session, ID: cmp.Or(m.ID, "any"), Seq: 1,
		Code: m.Code, Msg: m.Msg, Body: m.Body,
		Has: wire.FieldV | wire.FieldKind | wire.FieldObj | wire.FieldObjKind | wire.FieldID | wire.FieldSeq | wire.FieldPrev,
	}
	if m.Code != "" {
		f.Has |= wire.FieldCode
	}
	if m.Msg != "" {
		f.Has |= wire.FieldMsg
	}
	switch fault := f.CheckFeed(); {
	case !wire.ValidID(f.ID):
		return fmt.Errorf("the event's ID %.80q is not 1 to %d letters, digits, _ and -", m.ID, wire.MaxID)
	case len(m.Body) > wire.MaxBody:
		return fmt.Errorf("the event's Body has %d bytes, the limit is %d", len(m.Body), wire.MaxBody)
	case len(m.Msg) > wire.MaxMsg:
		return fmt.Errorf("the event's Msg has %d bytes, the limit is %d", len(m.Msg), wire.MaxMsg)
	case !utf8.ValidString(m.Msg):
		return errors.New("the event's Msg is not UTF-8")
	case fault != nil:
		return fmt.Errorf("an event of kind %.80q cannot be sent on a feed: %s is missing, invalid or not allowed (%s)", f.Kind, fault.Field, fault.Law)
	}
	return nil
}

// An UnreadableError is returned by Next of [Events] for an entry that is not a valid event. The next call continues after that entry.
type UnreadableError struct {
	Seq uint64
}

func (e *UnreadableError) Error() string {
	return fmt.Sprintf("entry %d of the stream is not a valid event", e.Seq)
}

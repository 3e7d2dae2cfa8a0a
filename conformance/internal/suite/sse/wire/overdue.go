package wire

import (
	"bytes"
	"context"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
)

// Overdue tells the runner that a wait for a word on the stream has run out. If the word never comes, the server has not just paused. An
// empty word stands for any octet.
func (st *Stream) Overdue(word string) {
	if st.Resp.End != BodyOpen {
		return
	}
	if st.Compressed() || st.T.HTTP().SendsBase64() {
		word = "" // it cannot be seen in the octets
	}
	casecontext.PaceOf(st.T.Context()).Overdue(func(ctx context.Context) bool { return st.arrives(ctx, word) })
}

// arrives reads on after the case has ended. A connection that ends may have taken the word with it, so that counts too.
func (st *Stream) arrives(ctx context.Context, word string) bool {
	for seen := st.Blocks.Rest(); ctx.Err() == nil; seen = seen[max(0, len(seen)-len(word)):] {
		chunk, ok := st.Conn.Next(ctx, time.Now().Add(time.Minute))
		if how, _ := st.Conn.Ending(); !ok && how != conformance.Open {
			return true
		}
		seen = append(seen, st.Resp.feed(chunk.Data)...)
		if ok && (st.Resp.End != BodyOpen || bytes.Contains(seen, []byte(word))) {
			return true
		}
	}
	return false
}

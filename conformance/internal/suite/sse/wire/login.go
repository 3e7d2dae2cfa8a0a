package wire

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"strings"

	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/text/mask"
)

// logIn sends the request that opens a session, and returns the session's id and URL. Any value of the exchange may be a credential,
// so reports get only its shape.
func (w *T) logIn(open Request) (string, *url.URL) {
	masker := casecontext.EvidenceOf(w.Context()).Masker()
	masker.Learn() // the case may end before there is an answer
	st, err := w.Try(mask.LoginConn, open)
	if err != nil {
		w.Inconclusive("connection %s cannot be opened: %v", mask.LoginConn, err)
	}
	// The body is needed even if it is an event stream.
	st.Tap = st.keep
	st.Read(w.Reply())
	id := open.learn(masker, &st.Resp, st.Body)
	switch path, _, _ := strings.Cut(open.Path, "?"); {
	case !open.Worked(st.Resp.Status):
		st.noteUnanswered()
		w.Blocked("prerequisite", "%s %s: expected %s, seen %s", open.Method, path, wanted(open), st.answerShape())
	case id == "" && open.SessionHeader != "":
		w.Blocked("prerequisite", "opening a session: expected the header %s, seen %s", open.SessionHeader, st.answerShape())
	case id == "" && open.Session != "":
		w.Blocked("prerequisite", "opening a session: expected a JSON answer with the member %q, seen %s", open.Session, st.answerShape())
	}
	if !open.GivesURL() {
		return id, nil
	}
	return id, w.streamURL(open, st)
}

// How much of an answer that is no JSON is searched for tokens, which takes seconds for a megabyte. One that is longer than Assay keeps
// of any answer is a flood, and no login.
const (
	maxSearchedText  = 256 << 10
	maxSearchedFlood = 16 << 10
)

// learn tells the masker the tokens in the answer to a login, and returns the session's id; empty if it has none.
func (r Request) learn(masker *mask.Masker, answer *Response, body []byte) (id string) {
	id = answer.value(r.SessionHeader, r.Session, body)
	switch {
	case json.Valid(body):
	case len(body) >= maxAnswer:
		body = body[:maxSearchedFlood]
	default:
		body = body[:min(len(body), maxSearchedText)]
	}
	tokens := append(mask.IssuedInBody(string(body)), id)
	for _, f := range answer.fields {
		tokens = append(tokens, mask.IssuedInHeader(f.Name, f.Value)...)
	}
	masker.Learn(tokens...)
	return id
}

// quotation matches what the fault of a malformed answer quotes of it.
var quotation = regexp.MustCompile(`".*"`)

// answerShape is [Stream.Answer] without values.
func (st *Stream) answerShape() string {
	if !st.Resp.headed() {
		return quotation.ReplaceAllString(st.Resp.State(), `"***"`)
	}
	kind, _ := st.Resp.Field("Content-Type")
	body := mask.BodyShape(strings.TrimSpace(string(st.Body)))
	return fmt.Sprintf("%d %s, %s: %s", st.Resp.Status, http.StatusText(st.Resp.Status), kind, Clip(body, 200))
}

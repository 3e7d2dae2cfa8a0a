package terminal

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/wireview"
)

func TestTheTerminalShowsTheRequestThatPublishedTheEvent(t *testing.T) {
	post := func(body string) wireview.Step {
		return wireview.Step{Conn: "p", Dir: ">", Text: `POST /publish HTTP/1.1\r\nHost: h\r\nContent-Length: 9\r\n\r\n` + body}
	}
	event := wireview.Step{Conn: "s", Dir: "<", Text: `data: first\nsecond`, Mark: "second"}
	want := []wireview.Step{{Conn: "p", Dir: ">", Text: `POST /publish HTTP/1.1\r\n\r\nfirst+second`}, event}
	if diff := cmp.Diff(want, gist([]wireview.Step{post("first+second"), post("marker"), event}, conformance.SymptomChanged)); diff != "" {
		t.Error(diff)
	}
}

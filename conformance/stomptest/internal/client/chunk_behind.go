package client

import (
	"fmt"
	"strings"

	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
)

// cutsBodyBeforeMore crosses each cut of a body with what may follow the frame in the same packet. A parser that misjudges how much is
// missing gets away with that as long as the packet ends with the frame. The plainer input always comes first, so that the first failure
// needs all that its headline names.
func cutsBodyBeforeMore(c *driver.T) {
	for _, body := range []struct{ text, name string }{{"abc", "body"}, {"é日😀z", "non-ASCII body"}} {
		for _, counted := range []bool{false, true} {
			headers, kind := "", "frame"
			if counted {
				headers, kind = fmt.Sprintf("content-length:%d\n", len(body.text)), "counted frame"
			}
			c.Meets("")
			k := chunk(c, fixed(func(s *driver.Subscription) string { return raw(s, headers, body.text) }))
			input := fmt.Sprintf("a %s that is cut inside its %s", kind, body.name)
			k.cutsBody(len(body.text), "", func() string { return "" })
			k.cutsBody(len(body.text), input+", when the next frame is in its last packet", func() string { return k.frame(k.Subscription) })
			k.cutsBody(len(body.text), input+", when an EOL follows it in its last packet", func() string { return "\n" })
		}
	}
}

// cutsBody sends the frame once for each cut of its body, with more behind it. input words a failure; if it is empty, the features of
// the packets do.
func (k *chunking) cutsBody(size int, input string, behind func() string) {
	// Without a cut, a failure is one that other cases report too.
	k.Client.Meets("")
	for left := 0; left <= size; left++ {
		f, more := k.frame(k.Subscription), behind()
		if cut := len(f) - left; left == 0 {
			k.pieces("in one packet", f+more)
		} else {
			k.Client.Meets(input)
			k.pieces(fmt.Sprintf("cut behind %d of the body's %d octets", size-left+1, size), f[:cut], f[cut:]+more)
		}
		if strings.HasSuffix(more, "\x00") {
			k.same("the frame behind it")
		}
	}
}

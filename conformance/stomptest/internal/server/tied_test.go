package server

import (
	"sync"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
)

// losingTransients drops a message with persistent:false once its sender has left. With exclusive, the queue is its sender's until then.
func losingTransients(exclusive bool) fault {
	var senders sync.Map // by queue
	return fault{apply: func(l *link, f *passing) {
		queue, transient := f.Get("destination"), f.Get("persistent") == "false"
		if f.is("SEND") && transient {
			senders.LoadOrStore(queue, l)
		}
		sender, known := senders.Load(queue)
		switch {
		case !known:
		case sender.(*link).gone.Load():
			f.drop = f.is("MESSAGE") && transient
		case exclusive && sender != l && f.is("SUBSCRIBE"):
			l.refuse(f)
		}
	}}
}

func TestOnlyABrokerThatTiesAQueueToItsSenderMayLoseIt(t *testing.T) {
	t.Parallel()
	const text = `model
c1 > SEND destination:{queue} persistent:false
c1 close
watch
c0 > SUBSCRIBE id:s destination:{queue}
`
	for name, c := range map[string]struct {
		faults []fault
		want   conformance.Verdict
	}{
		"keeps the message": {nil, conformance.Pass},
		"ties the queue":    {[]fault{losingTransients(true)}, conformance.Pass},
		"loses the message": {[]fault{losingTransients(false)}, conformance.Fail},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			if got := playScenario(t, text, c.faults...); got.Verdict != c.want {
				t.Error(suitetest.Told(got))
			}
		})
	}
}

package usage

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

func TestWhatAFrameReliesOn(t *testing.T) {
	for _, row := range []struct{ command, header, value, want string }{
		{"SUBSCRIBE", "selector", "n > 5", "SUBSCRIBE selector:number"},
		{"SUBSCRIBE", "selector", "price BETWEEN .5 AND 2", "SUBSCRIBE selector:number"},
		{"SUBSCRIBE", "selector", "n=-1", "SUBSCRIBE selector:number"},
		{"SUBSCRIBE", "selector", "zone2 = '5' AND JMSPriority > 4", "SUBSCRIBE selector:text"},
		{"SUBSCRIBE", "selector", "urgent = TRUE", "SUBSCRIBE selector:boolean"},
		{"SUBSCRIBE", "selector", "convert_string_expressions:n > 5", "SUBSCRIBE selector:convert_string_expressions"},
		{"SUBSCRIBE", "destination", "/topic/orders.>", "destination:/topic/; SUBSCRIBE destination:>"},
		{"SUBSCRIBE", "destination", "/queue/orders.*.paid", "destination:/queue/; SUBSCRIBE destination:/queue/*"},
		{"SUBSCRIBE", "destination", "/topic/c#", "destination:/topic/"},
		{"SUBSCRIBE", "destination", "orders::billing", "destination:NAME; SUBSCRIBE destination:::"},
		{"SUBSCRIBE", "destination", "/tenant-7/orders", "destination:/OTHER/"},
		{"SUBSCRIBE", "browser", "true", "SUBSCRIBE browser"},
		{"SUBSCRIBE", "browser", "false", ""},
		{"SUBSCRIBE", "ack", "auto", ""},
		{"SUBSCRIBE", "activemq.prefetchSize", "1", "SUBSCRIBE activemq.prefetchSize:1"},
		{"SUBSCRIBE", "activemq.prefetchSize", "20", "SUBSCRIBE activemq.prefetchSize"},
		{"SEND", "destination", "/reply-queue/amq.gen-1", ""},
		{"SEND", "reply-to", "/temp-queue/mine", "SEND reply-to:/temp-queue/"},
		{"SEND", "expires", "0", ""},
		{"SEND", "at", "12:00", "SEND header:colon; SEND at"},
		{"STOMP", "heart-beat", "0,1000", "CONNECT heart-beat"},
		{"CONNECT", "heart-beat", "1000,0", ""},
		{"NACK", "requeue", "false", "NACK; NACK requeue"},
	} {
		if got := strings.Join(Of(codec.NewFrame(row.command, row.header, row.value)), "; "); got != row.want {
			t.Errorf("%s %s:%s gives %q, want %q", row.command, row.header, row.value, got, row.want)
		}
	}
}

func TestALongTextIsNotBinaryWhereverItIsCut(t *testing.T) {
	for pad := range 4 {
		if isBinary([]byte(strings.Repeat("x", pad) + strings.Repeat("😀", 1000))) {
			t.Errorf("with %d bytes before it", pad)
		}
	}
	if !isBinary([]byte("a\x00")) || !isBinary([]byte("\xff")) {
		t.Error("a binary body is taken for text")
	}
}

func TestARecordHasNoValuesAndIsBounded(t *testing.T) {
	r := NewRecord()
	r.Client(codec.NewFrame("CONNECT", "accept-version", "1.1,1.2", "login", "private", "passcode", "private", "client-id", "private"))
	r.Client(codec.NewFrame("SUBSCRIBE", "id", "private", "destination", "/private/a.>", "selector", "private = 'private'"))
	for i := range 10_000 {
		r.Client(codec.NewFrame("SEND", "destination", "private", fmt.Sprint("x", i), "private", "private words", "1").Carrying("private"))
	}
	r.Client(codec.NewFrame("SUBSCRIBE", "browser", "true"))
	u := r.Usage()
	data, _ := json.Marshal(u)
	if text := string(data); strings.Contains(text, "private") || !strings.Contains(text, "SUBSCRIBE browser") || len(u.Uses) > 2*maxUses || !u.Omitted {
		t.Errorf("%.2000s", text)
	}
	if got := fmt.Sprint(u.AnyOf, u.Largest["body"]); got != "[[CONNECT accept-version:1.1 CONNECT accept-version:1.2]] 7" {
		t.Error(got)
	}
}

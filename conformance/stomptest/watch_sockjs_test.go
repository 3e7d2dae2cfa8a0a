package stomptest

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/coder/websocket"

	"github.com/assay/assay/conformance"
)

func TestWatchReadsSTOMPInSockJS(t *testing.T) {
	t.Parallel()
	wrap := func(prefix string, texts ...string) []byte {
		list, _ := json.Marshal(texts)
		return append([]byte(prefix), list...)
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/app/info" {
			_, _ = io.WriteString(w, `{"websocket":true}`)
			return
		}
		c, err := websocket.Accept(w, r, nil)
		if err != nil {
			return
		}
		defer c.CloseNow()
		for _, answer := range [][]byte{[]byte("o"), wrap("a", connected[:5], connected[5:]), []byte("h"), wrap("a", "ERROR\nmessage:no\n\n\x00"), []byte(`c[3000,"Go away!"]`)} {
			_ = c.Write(r.Context(), websocket.MessageText, answer)
			_, _, _ = c.Read(r.Context())
		}
	}))
	defer server.Close()
	cfg := conformance.Config{Target: target(t, strings.Replace(server.URL, "http", "ws", 1))}
	res, said := watch(t, cfg, func(ctx context.Context, address string) error {
		client := &http.Client{Transport: &http.Transport{}} // which uses one connection for both requests
		defer client.CloseIdleConnections()
		info, err := client.Get("http://" + address + "/app/info?t=1")
		if err != nil {
			return err
		}
		_, _ = io.Copy(io.Discard, info.Body)
		_ = info.Body.Close()
		options := &websocket.DialOptions{HTTPClient: client, HTTPHeader: http.Header{"User-Agent": {"app/1.0"}}}
		c, _, err := websocket.Dial(ctx, "ws://"+address+"/app/123/abc/websocket", options)
		if err != nil {
			return err
		}
		defer c.CloseNow()
		for _, message := range [][]byte{wrap("", connect), wrap("", "SEND\ndestination:q\ncontent-length:2\n\né\x00"), wrap("", "SEND\nx:1\n\n\x00")} {
			_, _, _ = c.Read(ctx)
			_ = c.Write(ctx, websocket.MessageText, message)
		}
		_, _, _ = c.Read(ctx)
		_ = c.Write(ctx, websocket.MessageText, []byte("[]"))
		_, _, _ = c.Read(ctx)
		return nil
	})
	if len(said) != 2 || !strings.Contains(said[0], "Client: Sends SEND without the destination") || !strings.HasSuffix(said[0], "app/1.0)") || res.Footer.Unread > 0 {
		t.Errorf("%q", said)
	}
}

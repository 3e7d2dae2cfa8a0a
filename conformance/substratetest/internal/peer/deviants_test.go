package peer

import (
	"bytes"
	"context"
	"strings"

	"github.com/coder/websocket"

	"github.com/assay/assay/conformance/substratetest/internal/bridge"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
	"github.com/assay/assay/impl/substrate"
)

// deviants returns those for the laws of frames, objects, seqs and acks, and of all else.
func deviants() []deviant {
	return append(append(frameDeviants(), opDeviants()...), greetingDeviants()...)
}

func frameDeviants() []deviant {
	isKind := func(kind string) func(*wire.Frame) bool { return func(f *wire.Frame) bool { return f.Kind() == kind } }
	return []deviant{
		{law: "SUBSTRATE-WIRE-001", name: "text messages", text: true, only: "wire/frames-are-well-formed"},
		{law: "SUBSTRATE-WIRE-001", name: "another top-level key", only: "wire/frames-are-well-formed", down: func(_ *between, f *wire.Frame) *wire.Frame {
			f = f.Copy()
			f.More = wire.Fields{"meta": 1}
			return f
		}},
		{law: "SUBSTRATE-WIRE-002", name: "long receipts", only: "wire/frames-are-well-formed", down: func(_ *between, f *wire.Frame) *wire.Frame {
			if f.Kind() == "err" {
				return f.With("msg", strings.Repeat("m", 300))
			}
			return f
		}},
		{law: "SUBSTRATE-WIRE-003", name: "acks with a seq", only: "wire/frames-are-well-formed", down: func(_ *between, f *wire.Frame) *wire.Frame {
			if f.Kind() == "ack" {
				return f.With("seq", 1)
			}
			return f
		}},
		{law: "SUBSTRATE-CODEC-002", name: "long integers", only: "wire/frames-are-well-formed", down: func(_ *between, f *wire.Frame) *wire.Frame { return f.With("v", wire.Verbatim{0x18, 1}) }},
		{law: "SUBSTRATE-WIRE-004", name: "no empty bodies", only: "wire/body-empty", down: func(_ *between, f *wire.Frame) *wire.Frame {
			if f.Kind() == "res" && len(f.Body) == 0 {
				return f.Carrying(nil)
			}
			return f
		}},
		{law: "SUBSTRATE-WIRE-005", name: "a flag that counts", only: "wire/unknown-keys", up: func(b *between, f *wire.Frame) *wire.Frame {
			if f.Has("final") {
				b.toSuite(wire.BounceOf(f, "app_error"))
				return nil
			}
			return f
		}},
		{law: "SUBSTRATE-WIRE-006", name: "another close code", only: "wire/text-message", code: closes(4004, 1008)},
		{law: "SUBSTRATE-CODEC-003", name: "another close code", only: "codec/duplicate-key", code: closes(4004, 1000)},
		{law: "SUBSTRATE-CODEC-004", name: "no close", only: "codec/length-bomb", code: closes(4004, 0)},
		{law: "SUBSTRATE-CODEC-003", name: "a lenient reader", only: "codec/null", raw: func(_ *between, fromTarget bool, octets []byte) []byte {
			if f := wire.Decode(octets); !fromTarget && f.Has("zz") {
				return f.Without("zz").Octets()
			}
			return octets
		}},
		{law: "SUBSTRATE-WIRE-007", name: "ids that are no ULIDs", only: "wire/minted-ids", down: func(_ *between, f *wire.Frame) *wire.Frame {
			if f.Kind() == "send" {
				return f.With("id", strings.ToLower(f.ID()))
			}
			return f
		}, up: func(_ *between, f *wire.Frame) *wire.Frame {
			if f.Kind() == "ack" && !strings.Contains(f.ID(), "-") {
				return f.With("id", strings.ToUpper(f.ID()))
			}
			return f
		}},
		{law: "SUBSTRATE-ADDR-001", name: "spaces in addresses", only: "addr/whole-token", down: recode("bad_address", "no_such_object")},
		{law: "SUBSTRATE-ADDR-002", name: "an @ is any other fault", only: "addr/at-alone", down: recode("routing_not_supported", "bad_address")},
		{law: "SUBSTRATE-ADDR-003", name: "an echo of a bad address", only: "addr/bad-in-send", down: func(_ *between, f *wire.Frame) *wire.Frame {
			if f.Code() == "bad_address" {
				return f.With("obj", "Bad Address")
			}
			return f
		}},
		{law: "SUBSTRATE-ADDR-004", name: "a slash at the end does not count", only: "addr/near-misses", up: func(_ *between, f *wire.Frame) *wire.Frame {
			if strings.HasSuffix(f.Obj(), "/") {
				return f.With("obj", strings.TrimSuffix(f.Obj(), "/"))
			}
			return f
		}},
		{law: "SUBSTRATE-OBJ-002", name: "an acceptor that takes no part", only: "answer/own-open-accepted", up: func(b *between, f *wire.Frame) *wire.Frame {
			if f.Kind() == "close" {
				b.toSuite(wire.BounceOf(f, "not_participant"))
				return nil
			}
			return f
		}},
		{law: "SUBSTRATE-VERB-002", name: "a send that ends before its ack", only: "verb/own-send", down: func(b *between, f *wire.Frame) *wire.Frame {
			if f.Kind() == "send" {
				b.toTarget(wire.AckOf(f))
			}
			return f
		}},
		{law: "SUBSTRATE-VERB-002", name: "an answer to a send", only: "verb/send", up: func(b *between, f *wire.Frame) *wire.Frame {
			if f.Kind() == "send" && string(f.Body) == "one way" {
				b.toSuite(f.With("kind", "res"))
			}
			return f
		}},
		{law: "SUBSTRATE-VERB-003", name: "two answers", only: "verb/req-res", down: func(b *between, f *wire.Frame) *wire.Frame {
			if f.Kind() == "res" {
				b.toSuite(f)
			}
			return f
		}},
		{law: "SUBSTRATE-VERB-001", name: "opens without an answer", only: "verb/open-rejected", down: lose(isKind("reject"))},
		{law: "SUBSTRATE-VERB-004", name: "chunks are taken", only: "verb/chunk-on-a-live-object", up: func(_ *between, f *wire.Frame) *wire.Frame {
			if f.Kind() == "chunk" {
				return f.With("kind", "send")
			}
			return f
		}},
		{law: "SUBSTRATE-VERB-005", name: "resyncs are acked", only: "verb/resync-is-silent", up: func(b *between, f *wire.Frame) *wire.Frame {
			if f.Kind() == "resync" {
				b.toSuite(wire.NewFrame("kind", "ack", "obj", "a", "objKind", "session", "id", "x", "receipt", []byte{1}))
			}
			return f
		}},
		{law: "SUBSTRATE-VERB-006", name: "another code", only: "verb/unknown-kind-state", down: recode("bad_verb", "unsupported")},
		{law: "SUBSTRATE-OBJ-004", name: "reqs on queues", only: "obj/req-on-a-queue", down: recode("unsupported", "app_error")},
		{law: "SUBSTRATE-OBJ-006", name: "another code", only: "obj/open-twice", down: recode("already_exists", "app_error")},
		{law: "SUBSTRATE-OBJ-005", name: "another code", only: "obj/not-accepted", down: recode("not_accepted", "closed")},
		{law: "SUBSTRATE-OBJ-007", name: "names that cannot be opened again", only: "obj/open-again", up: func(b *between, f *wire.Frame) *wire.Frame {
			if f.Kind() == "open" && b.peer.times(f.Obj()) > 0 {
				b.toSuite(wire.BounceOf(f, "closed"))
				return nil
			}
			return f
		}},
	}
}

func opDeviants() []deviant {
	again := func(f *wire.Frame) string { return f.Kind() + f.ID() + string(f.Receipt()) }
	return []deviant{
		{law: "SUBSTRATE-SEQ-001", name: "every second seq", only: "seq/of-the-target", down: func(_ *between, f *wire.Frame) *wire.Frame {
			if f.Has("seq") {
				return f.With("seq", int(2*f.Seq()))
			}
			return f
		}},
		{law: "SUBSTRATE-SEQ-002", name: "no buffer", only: "seq/backwards", down: lose(func(f *wire.Frame) bool { return f.Kind() == "ack" && f.Has("x") }), up: func(b *between, f *wire.Frame) *wire.Frame {
			if f.Kind() == "send" && (string(f.Body) == "b" || string(f.Body) == "c") {
				return nil
			}
			return f
		}},
		{law: "SUBSTRATE-SEQ-004", name: "nothing is beyond the window", only: "seq/window-edge", down: lose(func(f *wire.Frame) bool { return f.Code() == "out_of_seq" })},
		{law: "SUBSTRATE-SEQ-005", name: "old seqs are not acked", only: "seq/below-the-frontier", up: func(_ *between, f *wire.Frame) *wire.Frame {
			if string(f.Body) == "never" {
				return nil
			}
			return f
		}},
		{law: "SUBSTRATE-SEQ-008", name: "another base", only: "seq/resync-of-what-is-gone", down: func(_ *between, f *wire.Frame) *wire.Frame {
			if f.Has("base") {
				return f.With("base", int(f.Number("base")+1))
			}
			return f
		}},
		{law: "SUBSTRATE-SEQ-009", name: "no prev", only: "finality/purged-op-is-skipped", down: func(_ *between, f *wire.Frame) *wire.Frame {
			if f.Has("prev") {
				return f.Without("prev")
			}
			return f
		}},
		{law: "SUBSTRATE-SEQ-013", name: "acks before the commit", only: "seq/backwards", up: func(b *between, f *wire.Frame) *wire.Frame {
			if f.Kind() == "send" {
				b.toSuite(wire.AckOf(f))
			}
			return f
		}},
		{law: "SUBSTRATE-ACK-002", name: "acks for what is refused", only: "ack/never-of-what-is-refused", up: func(b *between, f *wire.Frame) *wire.Frame {
			if f.Kind() == "send" {
				b.toSuite(wire.AckOf(f))
			}
			return f
		}},
		{law: "SUBSTRATE-OUTBOX-002", name: "a sender that does not wait", only: "outbox/one-in-flight", down: func(b *between, f *wire.Frame) *wire.Frame {
			if f.Durable() && f.Kind() == "res" {
				b.toTarget(wire.AckOf(f))
			}
			return f
		}},
		{law: "SUBSTRATE-OUTBOX-004", name: "a resend that differs", only: "outbox/resent-on-each-connection", down: func(b *between, f *wire.Frame) *wire.Frame {
			if f.Durable() && b.peer.times(again(f)) > 0 {
				return f.With("level", "again")
			}
			return f
		}},
		{law: "SUBSTRATE-OUTBOX-003", name: "an id for each attempt", only: "outbox/resent-on-each-connection", down: func(b *between, f *wire.Frame) *wire.Frame {
			if f.Durable() && b.peer.times(again(f)) > 0 {
				return f.With("id", f.ID()+"again")
			}
			return f
		}},
		{law: "SUBSTRATE-RECONNECT-003", name: "no resend", only: "outbox/resent-on-each-connection", down: func(b *between, f *wire.Frame) *wire.Frame {
			if f.Durable() && b.peer.times(again(f)) > 0 {
				return nil
			}
			return f
		}},
		{law: "SUBSTRATE-ACK-001", name: "acks that wait for the handler", only: "ack/before-the-handler-is-done", up: func(_ *between, f *wire.Frame) *wire.Frame {
			if f.Kind() == "send" && strings.HasPrefix(string(f.Body), "assay:hold") {
				return nil
			}
			return f
		}},
		{law: "SUBSTRATE-ACK-003", name: "receipts of at most 16 octets", only: "ack/echo", down: func(_ *between, f *wire.Frame) *wire.Frame {
			if f.Kind() == "ack" && len(f.Receipt()) > 16 {
				return f.With("receipt", f.Receipt()[:16])
			}
			return f
		}},
		{
			law: "SUBSTRATE-ACK-004", name: "any ack frees the head", only: "ack/stale-receipt",
			down: func(b *between, f *wire.Frame) *wire.Frame {
				if f.Durable() {
					b.peer.keep(f.Obj(), f)
				}
				return f
			},
			up: func(b *between, f *wire.Frame) *wire.Frame {
				if f.Kind() == "ack" {
					if head := b.peer.keep(f.Obj(), nil); head != nil {
						return wire.AckOf(head)
					}
				}
				return f
			},
		},
		{law: "SUBSTRATE-ACK-007", name: "acks of acks", only: "ack/of-nothing", up: func(b *between, f *wire.Frame) *wire.Frame {
			if f.Kind() == "ack" {
				b.toSuite(f)
			}
			return f
		}},
		{law: "SUBSTRATE-ANSWER-002", name: "answers that are no ops", only: "outbox/one-in-flight", down: func(_ *between, f *wire.Frame) *wire.Frame {
			if f.Kind() == "res" {
				return f.Without("seq").Without("receipt")
			}
			return f
		}},
		{law: "SUBSTRATE-ANSWER-005", name: "orphans are refused", only: "answer/orphans", up: func(b *between, f *wire.Frame) *wire.Frame {
			if f.Kind() == "accept" {
				b.toSuite(wire.BounceOf(f, "no_such_object"))
				return nil
			}
			return f
		}},
		{law: "SUBSTRATE-ANSWER-001", name: "the last answer decides", only: "answer/first-decides", up: func(b *between, f *wire.Frame) *wire.Frame {
			if f.Kind() == "res" && string(f.Body) == "yes" {
				return f.With("kind", "err").With("code", "late")
			}
			return f
		}},
		{law: "SUBSTRATE-DEDUPE-001", name: "ops are handed over twice", only: "dedupe/copies", handler: func(h substrate.Handler) substrate.Handler {
			send := h.Send
			h.Send = func(ctx context.Context, m *substrate.Message) error { return errorsOf(send(ctx, m), send(ctx, m)) }
			return h
		}},
		{law: "SUBSTRATE-DEDUPE-004", name: "the object before the ledger", only: "dedupe/after-close", up: func(b *between, f *wire.Frame) *wire.Frame {
			if f.Kind() == "close" {
				b.peer.times("closed" + f.Obj())
			} else if f.Kind() == "send" && b.peer.keep(f.ID(), f) != nil {
				b.toSuite(wire.BounceOf(f, "closed"))
				return nil
			}
			return f
		}},
		{law: "SUBSTRATE-DEDUPE-006", name: "the body is part of the key", only: "dedupe/other-body", up: func(b *between, f *wire.Frame) *wire.Frame {
			if before := b.peer.keep(f.ID(), f); before != nil && !bytes.Equal(before.Body, f.Body) {
				b.toSuite(wire.BounceOf(f, "app_error"))
				return nil
			}
			return f
		}},
		{law: "SUBSTRATE-SEQ-003", name: "every other op is left out", only: "seq/in-sequence", handler: func(h substrate.Handler) substrate.Handler {
			send, n := h.Send, 0
			h.Send = func(ctx context.Context, m *substrate.Message) error {
				n++
				if n%2 == 0 {
					return nil
				}
				return send(ctx, m)
			}
			return h
		}},
		{law: "SUBSTRATE-FINALITY-002", name: "unknown codes end objects", only: "finality/answer-never_heard_of_it", up: func(b *between, f *wire.Frame) *wire.Frame {
			dead := b.peer.keep("dead "+f.Obj(), nil) != nil
			switch {
			case f.Kind() == "err":
				b.peer.keep("dead "+f.Obj(), f)
			case f.Kind() == "req" && dead:
				b.toSuite(wire.BounceOf(f, "closed"))
				return nil
			}
			return f
		}},
		{law: "SUBSTRATE-FINALITY-005", name: "a bounce for each copy", only: "finality/third-peer", down: func(b *between, f *wire.Frame) *wire.Frame {
			if f.Code() == "no_such_object" {
				b.toSuite(f)
			}
			return f
		}},
		{law: "SUBSTRATE-FINALITY-006", name: "terminal codes are tried again", only: "finality/purged-op-is-skipped", up: recode("unauthorized", "busy")},
		{law: "SUBSTRATE-FINALITY-006", name: "another code is told", only: "finality/purge-is-told", up: recode("kind_mismatch", "app_error")},
		{law: "SUBSTRATE-FINALITY-007", name: "retryable codes end the op", only: "finality/retryable-and-reconnect", up: recode("busy", "unauthorized")},
		{law: "SUBSTRATE-FINALITY-008", name: "a death purges one op", only: "finality/death-purges-the-queue", up: recode("no_such_object", "unauthorized")},
		{law: "SUBSTRATE-FINALITY-008", name: "a death purges one op before an open", only: "finality/death-spares-the-next-open", up: recode("no_such_object", "unauthorized")},
		{law: "SUBSTRATE-FINALITY-009", name: "a close of what is closed is refused", only: "finality/close-of-what-is-closed", up: func(b *between, f *wire.Frame) *wire.Frame {
			if f.Kind() == "close" && b.peer.times(f.Obj()) > 0 {
				b.toSuite(wire.BounceOf(f, "closed"))
				return nil
			}
			return f
		}},
		{law: "SUBSTRATE-TOMBSTONE-003", name: "an err for each copy", only: "tombstone/once-on-each-connection", down: func(b *between, f *wire.Frame) *wire.Frame {
			if f.Bounce() {
				b.toSuite(f)
			}
			return f
		}},
		{law: "SUBSTRATE-TOMBSTONE-002", name: "names are remembered", only: "tombstone/per-id", up: func(b *between, f *wire.Frame) *wire.Frame {
			if f.Kind() == "open" && b.peer.times(f.Obj()) > 0 {
				b.toSuite(wire.BounceOf(f, "no_such_object"))
				return nil
			}
			b.peer.times(f.Obj())
			return f
		}},
		{law: "SUBSTRATE-BOUNCE-001", name: "no err", only: "bounce/by-a-second-id", down: lose(func(f *wire.Frame) bool { return f.Code() == "no_such_object" })},
		{law: "SUBSTRATE-BOUNCE-002", name: "errs for errs", only: "bounce/err-begets-no-err", up: func(b *between, f *wire.Frame) *wire.Frame {
			if f.Kind() == "err" {
				b.toSuite(f)
			}
			return f
		}},
		{law: "SUBSTRATE-BOUNCE-004", name: "no ack of an err for nobody", only: "bounce/durable-err-for-nobody", up: lose(func(f *wire.Frame) bool { return f.Kind() == "err" })},
		{law: "SUBSTRATE-BOUNCE-005", name: "closed is not told apart", only: "bounce/closed", down: recode("closed", "no_such_object")},
		{law: "SUBSTRATE-AUTHZ-004", name: "denials without end", only: "authz/send", down: func(b *between, f *wire.Frame) *wire.Frame {
			if f.Code() == "unauthorized" {
				b.toSuite(f)
			}
			return f
		}},
		{law: "SUBSTRATE-AUTHZ-008", name: "another code", only: "authz/res", down: recode("unauthorized", "app_error")},
		{law: "SUBSTRATE-AUTHZ-009", name: "streams pass the gate", only: "authz/establish", down: func(_ *between, f *wire.Frame) *wire.Frame {
			if f.Kind() == "establish_fail" {
				return f.With("kind", "establish_ok").With("label", 1).Without("code")
			}
			return f
		}},
		{law: "SUBSTRATE-AUTHZ-010", name: "no token", only: "authz/cap", up: func(_ *between, f *wire.Frame) *wire.Frame {
			if f.Has("cap") {
				return f.Without("cap")
			}
			return f
		}},
		{law: "SUBSTRATE-RECONNECT-004", name: "another close code", only: "reconnect/superseded", code: closes(4005, 1000)},
		{law: "SUBSTRATE-RECONNECT-001", name: "an op is lost with its connection", only: "ack/lost", handler: func(h substrate.Handler) substrate.Handler {
			h.Send = func(context.Context, *substrate.Message) error { return nil }
			return h
		}},
		{law: "SUBSTRATE-CODEC-004", name: "another close code", only: "limit/message-edge", code: closes(4009, 1009)},
		{law: "SUBSTRATE-LIMIT-001", name: "another code", only: "limit/larger-body", down: recode("payload_too_large", "bad_frame")},
		{law: "SUBSTRATE-LIMIT-002", name: "a terminal code", only: "limit/inbox", down: recode("queue_full", "out_of_seq")},
		{law: "SUBSTRATE-LIMIT-007", name: "a terminal code", only: "limit/refused-opens", down: recode("busy", "app_error")},
		{law: "SUBSTRATE-LIMIT-003", name: "another code", only: "limit/objects", down: recode("rate_limited", "app_error")},
	}
}

// errorsOf returns the first error.
func errorsOf(all ...error) error {
	for _, err := range all {
		if err != nil {
			return err
		}
	}
	return nil
}

// greetingDeviants know the key.
func greetingDeviants() []deviant {
	// message reads a message of a handshake.
	message := func(octets []byte) (m map[string]any) {
		if wire.LenientCBOR.Unmarshal(octets, &m) != nil || m["t"] == nil {
			return nil
		}
		return m
	}
	// proves has any proof taken.
	proves := func(b *between, fromTarget bool, octets []byte) []byte {
		m, g := message(octets), &b.shake
		switch m["t"] {
		case "hello":
			g.Hello, g.Offered = octets, m
		case "hello_ok":
			g.HelloOK, g.OK = octets, m
			g.Bind()
		case "challenge":
			g.Mine, _ = m["c"].([]byte)
		case "response":
			g.Theirs, _ = m["c"].([]byte)
		case "proof":
			return wire.Encode(map[string]any{"t": "proof", "proof": g.Proof(bridge.ReferenceKey[:], "dialer")})
		}
		return octets
	}
	// mends has a hello of any kind taken.
	mends := func(field string, good any) func(*between, bool, []byte) []byte {
		return func(_ *between, fromTarget bool, octets []byte) []byte {
			m := message(octets)
			if fromTarget || m == nil || m["t"] != "hello" {
				return octets
			}
			if nonce, _ := m[field].([]byte); len(nonce) == 16 {
				return octets
			}
			m[field] = good
			return wire.Encode(m)
		}
	}
	return []deviant{
		{law: "SUBSTRATE-AUTH-004", name: "any proof is taken", only: "auth/wrong-key", raw: proves},
		{law: "SUBSTRATE-AUTH-005", name: "a reflected proof is taken", only: "auth/reflected-proof", raw: proves},
		{law: "SUBSTRATE-AUTH-006", name: "a proof without challenges is taken", only: "auth/bound-to-the-key", raw: proves},
		{law: "SUBSTRATE-HANDSHAKE-002", name: "a proof over another tuple is taken", only: "auth/tampered-scope", raw: proves},
		{law: "SUBSTRATE-AUTH-007", name: "another close code", only: "auth/stranger", code: closes(4003, 4002)},
		{law: "SUBSTRATE-AUTH-003", name: "another close code", only: "auth/none-against-keys", code: closes(4002, 4003)},
		{law: "SUBSTRATE-HANDSHAKE-005", name: "nonces of any size", only: "handshake/hello-nonce", raw: mends("nonce", make([]byte, 16))},
		{law: "SUBSTRATE-HANDSHAKE-006", name: "any scope of dedupe", only: "handshake/no-scope", raw: mends("features", []any{wire.PeerScope})},
		{law: "SUBSTRATE-HANDSHAKE-006", name: "any version", only: "handshake/no-common-version", raw: mends("v", []any{1})},
		{law: "SUBSTRATE-HANDSHAKE-001", name: "another close code", only: "handshake/early-ready-first", code: func(websocket.StatusCode) websocket.StatusCode { return 1000 }},
		{law: "SUBSTRATE-E2E-002", name: "an unknown suite is none", only: "handshake/no-common-seal", raw: mends("slots", map[string]any{
			"auth": []any{wire.AuthHMAC}, "codec": []any{"cbor"}, "e2eSeal": []any{"none"}, "e2eSign": []any{"none"},
		})},
	}
}

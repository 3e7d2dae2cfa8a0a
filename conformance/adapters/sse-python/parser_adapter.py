"""What adapters of parsers of event streams in Python have in common: this makes the request, and the parser gets the body."""

import contextlib
import http.client
import json
import socket
import sys
import threading
import time
from collections.abc import Callable, Iterable, Iterator
from typing import Any
from urllib.parse import urlsplit

# The type, the data and the id of an event. None stands for what the library does not set.
Event = tuple[str | None, str, str | None]
# It yields such tuples, or the library's own objects if there is a Fields to read them.
Parse = Callable[[Iterator[bytes]], Iterable[Any]]
Fields = Callable[[Any], Event]

# What each operation takes. To ignore another member would change what was asked.
MEMBERS = {
    "hello": {"protocol"}, "open": {"url", "types"}, "collect": {"count", "ms"}, "shut": set(),
    "react": {"on", "do", "ms", "times"}, "recall": set(),
}


class Stream:
    """One response, parsed in a thread of its own."""

    def __init__(self, url: str, parse: Parse, fields: Fields | None) -> None:
        self.fields = fields
        self.reaction: dict[str, Any] = {"times": 0}
        self.reacted = False
        self.kept: list[Any] = []
        self.changed = threading.Condition()
        self.events: list[dict[str, str]] = []
        self.errors: list[str] = []
        self.closed = False
        address = urlsplit(url)
        self.connection = http.client.HTTPConnection(address.netloc)
        self.connection.request("GET", address.path)
        self.socket: socket.socket = self.connection.sock
        self.thread = threading.Thread(target=self.read, args=(parse,), daemon=True)
        self.thread.start()

    def read(self, parse: Parse) -> None:
        errors = []
        try:
            with self.connection.getresponse() as response:
                for handed in parse(iter(lambda: response.read1(1 << 16), b"")):
                    self.take(handed)
        except Exception as error:  # noqa: BLE001 - whatever the library raises is reported
            errors.append(f"{type(error).__name__}: {error}")
        with self.changed:
            self.errors, self.closed = errors, True
            self.changed.notify()

    def look_at(self, handed: Any) -> dict[str, str]:
        kind, data, event_id = self.fields(handed) if self.fields else handed
        return {"type": kind or "", "data": data, "id": event_id or ""}

    def take(self, handed: Any) -> None:
        """The body of the application's loop."""
        with self.changed:
            self.events.append(self.look_at(handed))
            self.changed.notify()
            reaction = self.reaction
            if reaction["times"] == 0:
                return
            reaction["times"] -= 1
            self.reacted = True
            if reaction["do"] == "keep" and self.fields:
                self.kept.append(handed)
        if reaction["do"] == "block":
            time.sleep(reaction.get("ms", 0) / 1000)

    def react(self, reaction: dict[str, Any]) -> dict[str, Any]:
        with self.changed:
            self.reaction = {"times": 1} | reaction
            return {"times": self.reaction["times"]}

    def recall(self) -> dict[str, Any]:
        with self.changed:
            kept, self.kept = self.kept, []
        return {"events": [self.look_at(handed) for handed in kept]}

    def collect(self, count: int, ms: int) -> dict[str, Any]:
        with self.changed:
            self.changed.wait_for(lambda: len(self.events) >= count or self.closed, ms / 1000)
            reply = {"events": self.events, "errors": self.errors, "state": "closed" if self.closed else "", "reacted": self.reacted}
            self.events, self.errors, self.reacted = [], [], False
            return reply

    def shut(self) -> None:
        # Only shutdown wakes a thread that is reading.
        with contextlib.suppress(OSError):
            self.socket.shutdown(socket.SHUT_RDWR)
        self.thread.join()
        self.connection.close()


def serve_parser(software: str, parse: Parse, options: dict[str, str] | None = None, fields: Fields | None = None) -> None:
    """Answers Assay until standard input ends.

    parse is called once for each stream, with the chunks of its body. options are what else the parser does without, with the reason.
    With fields, parse yields the library's own event objects, which the application may keep and read later.
    """
    replies, sys.stdout = sys.stdout, sys.stderr  # what the library prints must not look like a reply
    absent = dict.fromkeys(["reconnect", "http", "state", "envelope"], "a parser leaves that to its caller") | (options or {})
    stream = None
    for line in sys.stdin:
        request = json.loads(line)
        op, reply = request.pop("op"), {"n": request.pop("n"), "ok": {}}
        if op not in MEMBERS or request.keys() - MEMBERS[op] or request.get("protocol", "sse-client") != "sse-client":
            reply = {"n": reply["n"], "error": {"name": "unsupported", "message": "no such operation, member or protocol"}}
        elif op == "react" and (request["on"] != "event" or request["do"] not in ("block", "keep")):
            reply = {"n": reply["n"], "error": {"name": "unsupported", "message": "a loop over events can only block and keep"}}
        elif op == "hello":
            reply["ok"] = {"protocol": "sse-client", "software": software, "roles": ["sse-client"], "options": absent}
        elif op in ("open", "shut"):
            if stream:
                stream.shut()
            if op == "open":
                stream = Stream(request["url"], parse, fields)
        elif stream and op == "react":
            reply["ok"] = stream.react(request)
        elif stream and op == "recall":
            reply["ok"] = stream.recall()
        elif stream:
            reply["ok"] = stream.collect(request["count"], request["ms"])
        else:
            reply = {"n": reply["n"], "error": {"name": "adapter", "message": "no stream is open"}}
        print(json.dumps(reply), file=replies, flush=True)

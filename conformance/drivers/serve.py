"""Speaks the JSON lines of `assay test delivery` for a driver in Python. Each side of a run has a thread of its own."""

import json
import os
import queue
import signal
import sys
import threading
import time
import traceback
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

# A library may replace sys.stdout, or print to it, so events get a copy of it and all else goes to the log.
_events = os.fdopen(os.dup(1), "w", encoding="ascii")
_writing = threading.Lock()


def _write(**event: object) -> None:
    with _writing:
        print(json.dumps(event), file=_events, flush=True)


@dataclass
class Side:
    """The sender or a receiver of one run."""

    run: str
    """A unique name of letters and digits."""
    host: str
    port: int
    listen: bool = False
    state: str | None = None
    """Under --crash, and for workers, a folder for the library's store."""
    resume: bool = False
    """The side's process was killed, and this is its successor."""
    worker: int = 0
    """Under --receivers, which of the competing workers it is, from 1."""
    work_ms: int = 0
    points: bool = False

    on_read: Callable[[], list[str]] | None = None
    """Set it to return the run's effects: in order, with repeats."""
    on_close: Callable[[], object] | None = None
    on_stop: Callable[[], object] | None = None
    """Set it to the library's graceful shutdown, which is called at SIGTERM."""
    closed: threading.Event = field(default_factory=threading.Event)

    _outbox: "queue.SimpleQueue[str | None]" = field(default_factory=queue.SimpleQueue)
    _waiting: dict[tuple[str, str], threading.Event] = field(default_factory=dict)

    def emit(self, event: str, text: str = "") -> None:
        """Reports got, acked, failed, gap, started, finished or aborted."""
        _write(run=self.run, event=event, text=text)

    def handle(self, text: str) -> None:
        """Reports a message. A worker takes its time."""
        if not self.worker:
            self.emit("got", text)
            return
        self.emit("started", text)
        time.sleep(self.work_ms / 1000)
        self.emit("finished", text)

    def point(self, name: str, text: str) -> None:
        """Waits where Assay is to try a kill."""
        if self.points and not self.closed.is_set():
            released = self._waiting.setdefault((name, text), threading.Event())
            _write(run=self.run, event="point", point=name, text=text)
            released.wait()


Sender = Callable[[Side], Callable[[str], object]]
Receiver = Callable[[Side], object]


def spawn(target: Callable[..., object], *args: object) -> threading.Thread:
    """Runs a function beside the others. Its exception is logged, and Assay quotes that if the side never gets ready."""
    thread = threading.Thread(target=target, args=args, daemon=True)
    thread.start()
    return thread


def _send(side: Side, send: Callable[[str], object], text: str) -> None:
    try:
        send(text)
    except Exception:  # noqa: BLE001
        # The library has refused the message, and must not seem to hang.
        traceback.print_exc()
        side.emit("failed", text)


def _open(side: Side, role: str, sender: Sender, receiver: Receiver) -> None:
    try:
        if role == "sender":
            send = sender(side)
            _write(run=side.run, event="ready")
            while (text := side._outbox.get()) is not None and not side.closed.is_set():
                _send(side, send, text)
        else:
            receiver(side)
            _write(run=side.run, event="ready", store=side.on_read is not None)
    except Exception:  # noqa: BLE001
        traceback.print_exc()
    side.closed.wait()
    if side.on_close:
        side.on_close()


def _answer(side: Side, request: dict[str, Any]) -> None:
    if request["op"] == "send":
        side._outbox.put(request["text"])
    elif request["op"] == "read" and (read := side.on_read):
        spawn(lambda: _write(run=side.run, event="stored", texts=read()))
    elif request["op"] == "continue" and (released := side._waiting.pop((request["point"], request["text"]), None)):
        released.set()
    elif request["op"] == "close":
        side.closed.set()
        side._outbox.put(None)
        for waiting in list(side._waiting.values()):
            waiting.set()


def serve(sender: Sender, receiver: Receiver) -> None:
    """Serves runs until the input ends. Both functions return when their side is ready; sender returns what sends, which may block.

    If that raises, the message has failed.
    """
    runs: dict[str, dict[str, Side]] = {}

    def stop() -> None:
        stoppers = [side.on_stop for sides in list(runs.values()) for side in sides.values() if side.on_stop]
        for thread in [spawn(stopper) for stopper in stoppers]:
            thread.join()
        os._exit(0)

    signal.signal(signal.SIGTERM, lambda *_: spawn(stop))
    os.dup2(2, 1)
    for line in sys.stdin:
        request = json.loads(line)
        if request["op"] == "open":
            side = Side(**{name: value for name, value in request.items() if name in Side.__dataclass_fields__})
            runs.setdefault(side.run, {})[request["role"]] = side
            spawn(_open, side, request["role"], sender, receiver)
            continue
        for role, side in runs.get(request["run"], {}).items():
            if request["op"] == "close" or (role == "sender") == (request["op"] == "send"):
                _answer(side, request)
        if request["op"] == "close":
            runs.pop(request["run"], None)
    for closing in [spawn(side.on_close) for sides in runs.values() for side in sides.values() if side.on_close]:
        closing.join(0.1)
    os._exit(0)  # without waiting for the library's threads

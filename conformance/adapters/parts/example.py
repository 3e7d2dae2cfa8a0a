"""One small part of each role. Keep the one that you need, and have its methods call your own code.

assay test parts -- python3 example.py
"""

import asyncio
import threading
from collections import deque

from assay_parts import serve


class ReplayBuffer:
    def __init__(self) -> None:
        self.events: deque[tuple[int, str]] = deque(maxlen=16)
        self.last = 0

    def append(self, data: str) -> str:
        self.last += 1
        self.events.append((self.last, data))
        return str(self.last)

    def after(self, event_id: str) -> tuple[list[tuple[int, str]], bool]:
        """Returns the later events as (id, data), and whether some may be missing."""
        cursor = int(event_id)
        later = [event for event in self.events if event[0] > cursor]
        return later, len(later) != self.last - cursor


class Subscriber:
    def __init__(self, subscribers: list["Subscriber"]) -> None:
        self.events: deque[str] = deque()
        self.closed = False
        self.changed = asyncio.Condition()
        self.subscribers = subscribers

    async def put(self, data: str) -> None:
        async with self.changed:
            await self.changed.wait_for(lambda: len(self.events) < 4 or self.closed)
            if not self.closed:
                self.events.append(data)
            self.changed.notify_all()

    async def poll(self) -> tuple[str | None, bool]:
        """Returns the next event or None, and whether the subscription has ended."""
        async with self.changed:
            self.changed.notify_all()
            return (self.events.popleft(), False) if self.events else (None, self.closed)

    async def next(self) -> tuple[str | None, bool]:
        """Waits for what poll returns."""
        async with self.changed:
            await self.changed.wait_for(lambda: self.events or self.closed)
        return await self.poll()

    async def close(self) -> None:
        self.subscribers.remove(self)
        async with self.changed:
            self.closed = True
            self.changed.notify_all()  # a reader or a publisher may be waiting


class Queues:
    def __init__(self) -> None:
        self.subscribers: list[Subscriber] = []

    def subscribe(self) -> Subscriber:
        self.subscribers.append(Subscriber(self.subscribers))
        return self.subscribers[-1]

    async def publish(self, data: str) -> None:
        for subscriber in self.subscribers.copy():
            await subscriber.put(data)


class Sequencer:
    def __init__(self) -> None:
        self.expected = 1
        self.held: dict[int, str] = {}

    def push(self, number: int, data: str) -> list[str]:
        if self.expected <= number < self.expected + 8:
            self.held.setdefault(number, data)
        released = []
        while self.expected in self.held:
            released.append(self.held.pop(self.expected))
            self.expected += 1
        return released


class DedupeTable:
    def __init__(self) -> None:
        self.now = 0
        self.expires: dict[object, int] = {}
        self.lock = threading.Lock()

    def claim(self, scope: str, message_id: str) -> bool:
        """Returns whether the id is new in its scope."""
        key = (scope, message_id)
        with self.lock:
            first = self.expires.get(key, 0) <= self.now
            if first:
                self.expires[key] = self.now + 60_000
            return first

    def advance(self, ms: int) -> None:
        self.now += ms
        self.expires = {key: end for key, end in self.expires.items() if end > self.now}

    def size(self) -> int:
        """Is optional, and shows that the part is bounded."""
        return len(self.expires)


serve(
    "example parts in Python",
    {
        "replay-buffer": (ReplayBuffer, {"count": 16, "signalsGaps": True, "ownedResults": True}),
        "queues": (Queues, {"cap": 4, "policy": "block", "blockingReader": True}),
        "sequencer": (Sequencer, {"window": 8, "first": 1, "ownedResults": True}),
        "dedupe-table": (DedupeTable, {"retentionMs": 60_000, "forgetsAfterMs": 60_000, "virtualTime": True, "concurrent": True}),
    },
)

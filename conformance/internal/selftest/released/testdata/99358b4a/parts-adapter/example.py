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
        self.queue: asyncio.Queue[str] = asyncio.Queue(4)
        self.subscribers = subscribers

    def poll(self) -> tuple[str | None, bool]:
        """Returns the next event or None, and whether the subscription has ended."""
        return None if self.queue.empty() else self.queue.get_nowait(), False

    def close(self) -> None:
        self.subscribers.remove(self)
        self.poll()  # makes room for a publisher that waits


class Queues:
    def __init__(self) -> None:
        self.subscribers: list[Subscriber] = []

    def subscribe(self) -> Subscriber:
        self.subscribers.append(Subscriber(self.subscribers))
        return self.subscribers[-1]

    async def publish(self, data: str) -> None:
        for subscriber in self.subscribers.copy():
            await subscriber.queue.put(data)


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
        key = scope + message_id
        with self.lock:
            first = self.expires.get(key, 0) <= self.now
            if first:
                self.expires[key] = self.now + 60_000
            return first

    def advance(self, ms: int) -> None:
        self.now += ms


serve(
    "example parts in Python",
    {
        "replay-buffer": (ReplayBuffer, {"count": 16, "signalsGaps": True}),
        "queues": (Queues, {"cap": 4, "policy": "block"}),
        "sequencer": (Sequencer, {"window": 8, "first": 1}),
        "dedupe-table": (DedupeTable, {"retentionMs": 60_000, "forgetsAfterMs": 60_000, "concurrent": True}),
    },
)

"""Serves parts to `assay test parts`, as spec/adapter-parts.md says. example.py shows its use.

Any method of a part may be a coroutine function. Import this module first: it keeps what the part prints out of the replies.
"""

import asyncio
import inspect
import itertools
import json
import sys
import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

Json = dict[str, Any]
Call = list[Any]
Parts = dict[str, tuple[Callable[[], Any], Json]]

_REPLIES = sys.stdout
sys.stdout = sys.stderr

_MEMBERS = {"hello": {"protocol"}, "describe": {"role"}, "new": {"role"}, "calls": {"calls"}, "together": {"threads"}}


class _Unsupported(Exception):
    """The adapter has no such operation."""


async def _idle() -> None:
    """Lets every task run until it waits. asyncio has no public way to ask for that."""
    loop: Any = asyncio.get_running_loop()
    while loop._ready:
        await asyncio.sleep(0)


def _result(method: str, value: Any) -> Json:
    """Raises an error if the value has the wrong shape, which is no verdict on the part."""
    match method, value:
        case "append", str() | int():
            return {"id": str(value)}
        case "after", (events, bool(gap)):
            return {"events": [{"id": str(event_id), "data": data} for event_id, data in events], "gap": gap}
        case "poll", (str() | None as data, bool(ended)):
            return {"data": data or "", "ended": ended}
        case "push", list() | tuple():
            return {"released": list(value)}
        case "claim", bool():
            return {"first": value}
        case "append" | "after" | "poll" | "push" | "claim", _:
            raise TypeError(f"{method} returned {value!r:.80}; example.py shows what it has to return")
    return {}


class _Instance:
    def __init__(self, part: Any) -> None:
        self.part = part
        self.subscribers: dict[int, Any] = {}
        self.publishing: asyncio.Task[Json] | None = None

    def is_async(self, method: str) -> bool:
        return inspect.iscoroutinefunction(getattr(self.part, method, None))

    async def call(self, method: str, *args: Any) -> Json:
        receiver, number = self.part, 0
        if method in ("subscribe", "poll", "close"):
            number, args = args[0], ()
        if method in ("poll", "close"):
            if number not in self.subscribers:
                return {"error": "not subscribed"}
            receiver = self.subscribers[number]
        function = getattr(receiver, method)
        try:
            value = function(*args)
            if inspect.isawaitable(value):
                value = await value
        except Exception as error:  # noqa: BLE001 - whatever the part raises is its answer
            return {"error": f"{type(error).__name__}: {error}"}
        if method == "subscribe":
            self.subscribers[number] = value
        return _result(method, value)

    async def call_until_idle(self, call: Call) -> Json:
        if call[0] == "publish" and self.is_async("publish"):
            self.publishing = asyncio.create_task(self.call(*call))
            await _idle()
            result = self.publishing.result() if self.publishing.done() else {}
        else:
            result = await self.call(*call)
            await _idle()
        if self.publishing and not self.publishing.done():
            result["blocked"] = True
        return result

    async def together(self, threads: list[list[Call]]) -> list[list[Json]]:
        clock = itertools.count(1)
        barrier = threading.Barrier(len(threads))

        async def run(calls: list[Call]) -> list[Json]:
            return [{"start": next(clock), **await self.call(*call), "end": next(clock)} for call in calls]

        async def run_with_the_others(calls: list[Call]) -> list[Json]:
            barrier.wait()
            return await run(calls)

        if any(self.is_async(call[0]) for calls in threads for call in calls):
            results = await asyncio.gather(*map(run, threads))
            await _idle()
            return results
        sys.setswitchinterval(1e-6)
        with ThreadPoolExecutor(len(threads)) as pool:
            return list(pool.map(asyncio.run, map(run_with_the_others, threads)))


class _Adapter:
    def __init__(self, software: str, parts: Parts) -> None:
        self.software, self.parts = software, parts
        self.instance = _Instance(None)

    async def hello(self, protocol: str) -> Json:
        if protocol != "parts":
            raise _Unsupported(f"protocol {protocol}")
        return {"protocol": protocol, "software": self.software, "roles": list(self.parts)}

    async def describe(self, role: str) -> Json:
        return {"contract": self.parts[role][1], "language": "python"}

    async def new(self, role: str) -> Json:
        if self.instance.publishing:
            self.instance.publishing.cancel()
        if hasattr(self.instance.part, "dispose"):
            await self.instance.call("dispose")
        factory, contract = self.parts[role]
        part = factory()
        self.instance = _Instance(await part if inspect.isawaitable(part) else part)
        for key, method in ("ageMs", "advance"), ("retentionMs", "advance"), ("durable", "reopen"):
            if contract.get(key) and not hasattr(self.instance.part, method):
                raise TypeError(f"the contract has {key}, so the part needs a method {method}")
        if contract.get("policy") == "block" and not self.instance.is_async("publish"):
            raise TypeError("a publish that blocks has to be a coroutine function")
        await _idle()
        return {}

    async def calls(self, calls: list[Call]) -> Json:
        return {"results": [await self.instance.call_until_idle(call) for call in calls]}

    async def together(self, threads: list[list[Call]]) -> Json:
        return {"results": await self.instance.together(threads)}

    async def run(self) -> None:
        for line in sys.stdin.buffer:
            request = json.loads(line)
            reply, op = {"n": request.pop("n")}, request.pop("op")
            try:
                if set(request) != _MEMBERS.get(op):
                    raise _Unsupported(f"no operation {op} with {sorted(request)}")
                text = json.dumps({**reply, "ok": await getattr(self, op)(**request)})
            except Exception as error:  # noqa: BLE001 - every request gets a reply
                name = "unsupported" if isinstance(error, _Unsupported) else "adapter"
                text = json.dumps({**reply, "error": {"name": name, "message": f"{type(error).__name__}: {error}"}})
            print(text, file=_REPLIES, flush=True)


def serve(software: str, parts: Parts) -> None:
    """Answers requests until standard input ends. parts has a factory and a contract for each role."""
    asyncio.run(_Adapter(software, parts).run())

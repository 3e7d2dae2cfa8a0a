"""Serves parts to `assay test parts`, as spec/adapter-parts.md says. example.py shows its use.

Any method of a part may be a coroutine function. Import this module first: it keeps what the part prints out of the replies.
"""

import asyncio
import copy
import inspect
import itertools
import json
import sys
import threading
from collections.abc import Callable, MutableSequence
from concurrent.futures import ThreadPoolExecutor
from typing import Any

Json = dict[str, Any]
Call = list[Any]
Parts = dict[str, tuple[Callable[..., Any], Json]]

_REPLIES = sys.stdout
sys.stdout = sys.stderr

_MEMBERS = {"hello": {"protocol"}, "describe": {"role"}, "new": {"role"}, "calls": {"calls"}, "together": {"threads"}}
_METHODS = {"virtualTime": "advance", "durable": "reopen", "releases": "release", "topics": "topic"}
_OVERWRITTEN = "overwritten by the caller"


class _Unsupported(Exception):
    """The adapter has no such operation."""


class _Loop(asyncio.SelectorEventLoop):
    """Counts the callbacks that become ready, which shows when every task waits."""

    scheduled = 0
    idle_at = 0

    def call_soon(self, *args: Any, **keywords: Any) -> asyncio.Handle:  # type: ignore[override]
        self.scheduled += 1
        return super().call_soon(*args, **keywords)


async def _idle() -> None:
    """Lets every task run until it waits."""
    loop = asyncio.get_running_loop()
    assert isinstance(loop, _Loop)
    while loop.scheduled != loop.idle_at:
        loop.idle_at = loop.scheduled + 1  # this task becomes ready once more
        await asyncio.sleep(0)


async def _awaited(value: Any) -> Any:
    return await value if inspect.isawaitable(value) else value


def _takes_namespace(factory: Callable[..., Any]) -> bool:
    try:
        return "namespace" in inspect.signature(factory).parameters
    except ValueError:  # a class that is written in C
        return False


def _result(method: str, value: Any) -> Json:
    """Raises an error if the value has the wrong shape, which is no verdict on the part."""
    match method, value:
        case "append", str() | int():
            return {"id": str(value)}
        case "after", (events, bool(gap)):
            return {"events": [{"id": str(event_id), "data": data} for event_id, data in events], "gap": gap}
        case "poll" | "next", (str() | None as data, bool(ended)):
            return {"data": data or "", "ended": ended}
        case "push", list() | tuple():
            return {"released": list(value)}
        case "claim", bool():
            return {"first": value}
        case "size", int():
            return {"size": value}
        case "append" | "after" | "poll" | "next" | "push" | "claim" | "size", _:
            raise TypeError(f"{method} returned {value!r:.80}; example.py shows what it has to return")
    return {}


class _Caller:
    """Keeps and changes the lists that a part returns."""

    def __init__(self) -> None:
        self.last: Any = ()
        self.kept: Any = ()
        self.left: Any = ()

    def overwrite(self) -> Json:
        self.kept = self.last if isinstance(self.last, MutableSequence) else []
        for i, item in enumerate(list(self.kept)):
            if isinstance(item, list):
                item[1] = _OVERWRITTEN
            else:
                self.kept[i] = _OVERWRITTEN if isinstance(item, str) else (next(iter(item)), _OVERWRITTEN)
        self.left = copy.deepcopy(self.kept)
        return {"size": len(self.kept)}

    def reread(self) -> Json:
        return {"changed": self.kept != self.left}


class _Instance:
    def __init__(self, part: Any) -> None:
        self.root = self.part = part
        self.topic = ""
        self.caller = _Caller()
        self.subscribers: dict[int, Any] = {}
        self.publishing: dict[str, asyncio.Task[Json]] = {}  # by topic
        self.reading: dict[int, asyncio.Task[Json]] = {}  # by subscriber

    def has(self, method: str) -> bool:
        return callable(getattr(self.root, method, None))

    def is_async(self, method: str) -> bool:
        return inspect.iscoroutinefunction(getattr(self.part, method, None))

    async def call(self, method: str, *args: Any) -> Json:
        receiver, number = self.root if method in ("topic", "advance", "size", "dispose") else self.part, 0
        if method in ("subscribe", "poll", "next", "close"):
            number, args = args[0], ()
        if method in ("poll", "next", "close"):
            if number not in self.subscribers:
                return {"error": "not subscribed"}
            receiver = self.subscribers[number]
        function = getattr(receiver, method)
        try:
            value = await _awaited(function(*args))
        except Exception as error:  # noqa: BLE001 - whatever the part raises is its answer
            return {"error": f"{type(error).__name__}: {error}"}
        if method == "subscribe":
            self.subscribers[number] = value
        if method == "topic":
            self.topic, self.part = args[0], value
        result = _result(method, value)
        if method in ("after", "push"):
            self.caller.last = value[0] if method == "after" else value
        return result

    async def call_until_idle(self, call: Call) -> Json:
        result: Json = {}
        if call[0] == "publish" and self.is_async("publish"):
            task = self.publishing[self.topic] = asyncio.create_task(self.call(*call))
            await _idle()
            result = task.result() if task.done() else {}
        elif call[0] == "wait":
            if not inspect.iscoroutinefunction(getattr(self.subscribers[call[1]], "next", None)):
                raise TypeError("the contract has blockingReader, so a subscriber needs a coroutine function next")
            self.reading[call[1]] = asyncio.create_task(self.call("next", call[1]))
        elif call[0] == "woken":
            task = self.reading[call[1]]
            result = task.result() if task.done() else {"waiting": True}
        elif call[0] == "overwrite":
            result = self.caller.overwrite()
        elif call[0] == "reread":
            result = self.caller.reread()
        else:
            result = await self.call(*call)
        await _idle()
        if self.topic in self.publishing and not self.publishing[self.topic].done():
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
        factory, contract = self.parts[role]
        return {"contract": contract, "language": "python", "namespace": _takes_namespace(factory)}

    async def dispose(self) -> None:
        for task in *self.instance.publishing.values(), *self.instance.reading.values():
            task.cancel()
        if self.instance.has("dispose"):
            await self.instance.call("dispose")

    async def new(self, role: str, **namespace: str) -> Json:
        await self.dispose()
        factory, contract = self.parts[role]
        self.instance = _Instance(await _awaited(factory(**namespace)))
        for key, method in _METHODS.items():
            if contract.get(key) and not self.instance.has(method):
                raise TypeError(f"the contract has {key}, so the part needs a method {method}")
        if contract.get("policy") == "block" and not contract.get("topics") and not self.instance.is_async("publish"):
            raise TypeError("a publish that blocks has to be a coroutine function")
        await _idle()
        return {"size": self.instance.has("size"), "noClock": not self.instance.has("advance")}

    async def calls(self, calls: list[Call]) -> Json:
        return {"results": [await self.instance.call_until_idle(call) for call in calls]}

    async def together(self, threads: list[list[Call]]) -> Json:
        return {"results": await self.instance.together(threads)}

    async def run(self) -> None:
        for line in sys.stdin.buffer:
            request = json.loads(line)
            reply, op = {"n": request.pop("n")}, request.pop("op")
            try:
                if set(request) - ({"namespace"} if op == "new" else set()) != _MEMBERS.get(op):
                    raise _Unsupported(f"no operation {op} with {sorted(request)}")
                text = json.dumps({**reply, "ok": await getattr(self, op)(**request)})
            except Exception as error:  # noqa: BLE001 - every request gets a reply
                name = "unsupported" if isinstance(error, _Unsupported) else "adapter"
                text = json.dumps({**reply, "error": {"name": name, "message": f"{type(error).__name__}: {error}"}})
            print(text, file=_REPLIES, flush=True)
        await self.dispose()


def serve(software: str, parts: Parts) -> None:
    """Answers requests until standard input ends. parts has a factory and a contract for each role."""
    loop = _Loop()
    asyncio.set_event_loop(loop)
    loop.run_until_complete(_Adapter(software, parts).run())

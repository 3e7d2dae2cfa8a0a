"""NATS JetStream: one publish in flight, retried under its Nats-Msg-Id, and an ordered consumer.

    pip install nats-py
    assay test delivery tcp://127.0.0.1:4222 --expect exactly-once,ordered -- python3 jetstream.py

With the argument --no-id the server cannot recognise a retry, and stores it again. Under --crash the stream is kept in files, and
the receiver notes in its state folder how far it has read.
"""

import asyncio
import json
import sys
from contextlib import suppress
from pathlib import Path

import nats
from nats.aio.msg import Msg
from nats.js import JetStreamContext
from nats.js.api import ConsumerConfig, DeliverPolicy, StorageType


def emit(run: str, event: str, text: str = "") -> None:
    print(json.dumps({"run": run, "event": event, "text": text}), flush=True)


async def sender(js: JetStreamContext, run: str, outbox: asyncio.Queue[str]) -> None:
    emit(run, "ready")
    while True:
        text, ack = await outbox.get(), None
        headers = None if "--no-id" in sys.argv else {"Nats-Msg-Id": text}  # texts are unique in a run
        while ack is None:
            with suppress(nats.errors.TimeoutError, nats.js.errors.NoStreamResponseError):
                ack = await js.publish(run, text.encode(), timeout=1, headers=headers)
        emit(run, "acked", text)


async def receiver(js: JetStreamContext, run: str, state: str | None) -> None:
    async def got(message: Msg) -> None:
        emit(run, "got", message.data.decode())
        if state:
            Path(state, str(message.metadata.sequence.stream)).touch()

    await js.add_stream(name=run, subjects=[run], storage=StorageType.FILE if state else StorageType.MEMORY)
    read = [int(file.name) for file in Path(state).iterdir()] if state else []
    start = ConsumerConfig(deliver_policy=DeliverPolicy.BY_START_SEQUENCE, opt_start_seq=max(read) + 1) if read else None
    try:
        await js.subscribe(run, stream=run, cb=got, ordered_consumer=True, idle_heartbeat=1, config=start)
        emit(run, "ready")
        await asyncio.Future()  # until the run is closed
    finally:
        with suppress(nats.errors.Error):
            await js.delete_stream(run)


async def side(run: str, role: str, url: str, state: str | None, outbox: asyncio.Queue[str]) -> None:
    async def ignore(_: Exception) -> None:
        """The client reconnects by itself."""

    client = await nats.connect(url, error_cb=ignore, reconnect_time_wait=0.05, max_reconnect_attempts=-1, ping_interval=1)
    try:
        await (sender(client.jetstream(), run, outbox) if role == "sender" else receiver(client.jetstream(), run, state))
    finally:
        await client.close()


async def main() -> None:
    runs: dict[str, tuple[asyncio.Queue[str], list[asyncio.Task[None]]]] = {}
    while line := await asyncio.to_thread(sys.stdin.readline):
        request = json.loads(line)
        run = request["run"]
        outbox, tasks = runs.setdefault(run, (asyncio.Queue(), []))
        if request["op"] == "open":
            url = f"nats://{request['host']}:{request['port']}"
            tasks.append(asyncio.create_task(side(run, request["role"], url, request.get("state"), outbox)))
        elif request["op"] == "send":
            outbox.put_nowait(request["text"])
        elif request["op"] == "close":
            for task in runs.pop(run)[1]:
                task.cancel()


asyncio.run(main())

"""An app on Redis Streams with an inbox in SQLite: a message's effect and its dedupe row commit together.

    pip install redis
    assay test delivery tcp://127.0.0.1:6379 --crash receiver --expect exactly-once -- python3 inbox.py

With the argument effect-first or mark-first they commit one after the other, and Assay finds the duplicate or the loss.
"""

import sqlite3
import sys
import tempfile
import time
from collections.abc import Callable
from contextlib import closing, suppress
from pathlib import Path
from typing import Any

import redis
from redis.backoff import NoBackoff
from redis.retry import Retry

from serve import Side, serve, spawn

ORDER = sys.argv[1] if len(sys.argv) > 1 else "atomic"
WRITES = {"effect": "INSERT INTO effects VALUES (?)", "mark": "INSERT INTO seen VALUES (?)"}


def connect(side: Side) -> Any:
    return redis.Redis(side.host, side.port, decode_responses=True, socket_timeout=2, retry=Retry(NoBackoff(), 0))


def sender(side: Side) -> Callable[[str], None]:
    client = connect(side)
    client.ping()
    side.on_close = client.close

    def send(text: str) -> None:
        while not side.closed.is_set():
            with suppress(redis.RedisError):  # a retry may add it twice, which the inbox has to bear
                client.xadd(side.run, {"text": text})
                side.emit("acked", text)
                return
            time.sleep(0.05)

    return send


def handle(side: Side, db: sqlite3.Connection, text: str) -> None:
    if db.execute("SELECT 1 FROM seen WHERE text = ?", [text]).fetchone():
        return
    for write in ["mark", "effect"] if ORDER == "mark-first" else ["effect", "mark"]:
        db.execute(WRITES[write], [text])
        if ORDER != "atomic":
            db.commit()
        side.point(f"{write} written", text)
    db.commit()
    side.point("committed", text)
    side.emit("got", text)


def consume(side: Side, client: Any, db: sqlite3.Connection) -> None:
    start = "0"  # first what was taken and not acknowledged
    while not side.closed.is_set():
        try:
            streams = client.xreadgroup("app", "app", {side.run: start}, count=10, block=1000)
            entries = streams[0][1] if streams else []
            for entry, fields in entries:
                handle(side, db, fields["text"])
                client.xack(side.run, "app", entry)
            if not entries:
                start = ">" if start == "0" else "0"  # a dead connection that Redis still serves may have taken some
        except redis.RedisError:
            start = "0"
            time.sleep(0.05)
    client.close()
    db.close()


def receiver(side: Side) -> None:
    temporary = tempfile.TemporaryDirectory()
    side.on_close = temporary.cleanup
    file = Path(side.state or temporary.name, "inbox.db")
    db = sqlite3.connect(file, check_same_thread=False)
    db.executescript("""
        PRAGMA journal_mode = WAL;
        PRAGMA synchronous = FULL;
        CREATE TABLE IF NOT EXISTS effects (text);
        CREATE TABLE IF NOT EXISTS seen (text PRIMARY KEY);
    """)

    def read() -> list[str]:
        with closing(sqlite3.connect(file)) as reader:
            return [text for (text,) in reader.execute("SELECT text FROM effects ORDER BY rowid")]

    side.on_read = read
    client = connect(side)
    if not side.resume:
        client.xgroup_create(side.run, "app", id="0", mkstream=True)
    spawn(consume, side, client, db)


if ORDER not in ("atomic", "effect-first", "mark-first"):
    sys.exit(f"{ORDER} is none of atomic, effect-first, mark-first")
serve(sender, receiver)

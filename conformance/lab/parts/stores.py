"""Parts in Redis and PostgreSQL. conformance/adapters/parts has to be on PYTHONPATH.

stores.py redis-table|sql-table STATED_MS TTL_MS, or stores.py redis-stream MAXLEN, where 0 does not trim.
"""

import json
import os
import sys
from typing import Any

import psycopg
import redis

from assay_parts import serve

KIND, NUMBERS = sys.argv[1], [int(word) for word in sys.argv[2:]]


class RedisTable:
    def __init__(self, namespace: str) -> None:
        self.namespace = namespace

    def claim(self, scope: str, message_id: str) -> bool:
        return bool(store.set(json.dumps([self.namespace, scope, message_id]), 1, nx=True, px=NUMBERS[1]))


class SQLTable:
    def __init__(self, namespace: str) -> None:
        self.namespace = namespace

    def claim(self, scope: str, message_id: str) -> bool:
        cursor = store.execute(
            """INSERT INTO seen VALUES (%s, %s, %s, clock_timestamp() + %s * interval '1 ms') ON CONFLICT (namespace, scope, id)
            DO UPDATE SET expires = excluded.expires WHERE seen.expires <= clock_timestamp()""",
            (self.namespace, scope, message_id, NUMBERS[1]),
        )
        return bool(cursor.rowcount == 1)


class RedisStream:
    """It empties the whole database, as a factory without a namespace may."""

    def __init__(self) -> None:
        store.flushdb()

    def append(self, data: str) -> str:
        return str(store.xadd("events", {"data": data}, maxlen=NUMBERS[0] or None, approximate=False))

    def after(self, event_id: str) -> tuple[list[tuple[str, str]], bool]:
        events = [(entry_id, fields["data"]) for entry_id, fields in store.xrange("events", event_id)]
        found = bool(events) and events[0][0] == event_id
        return events[found:], not found

    def size(self) -> int:
        return int(store.xlen("events"))


store: Any
if KIND == "sql-table":
    store = psycopg.connect(f"postgres://assay@{os.environ['ASSAY_POSTGRES']}/postgres", autocommit=True)
    store.execute("""SELECT pg_advisory_xact_lock(1);
        CREATE TABLE IF NOT EXISTS seen (namespace text, scope text, id text, expires timestamptz, PRIMARY KEY (namespace, scope, id))""")
else:
    store = redis.from_url(f"redis://{os.environ['ASSAY_REDIS']}/{1 if KIND == 'redis-table' else 2 + NUMBERS[0]}", decode_responses=True)

if KIND == "redis-stream":
    serve(KIND, {"replay-buffer": (RedisStream, {"count": 8, "signalsGaps": True, "concurrent": True, "volume": 1000})})
else:
    contract = {"retentionMs": NUMBERS[0], "forgetsAfterMs": NUMBERS[0], "survivesKill": True, "concurrent": True, "volume": 1000}
    serve(KIND, {"dedupe-table": (SQLTable if KIND == "sql-table" else RedisTable, contract)})

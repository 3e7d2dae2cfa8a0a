"""Adapter of the package httpx-sse for the suite sse-client. For another parser, change the imports, parse and fields.

Usage: pip install httpx httpx-sse; then assay test sse-client -- python3 adapter.py
"""

from collections.abc import Iterator

import httpx
import httpx_sse

from parser_adapter import Event, serve_parser


def parse(body: Iterator[bytes]) -> Iterator[httpx_sse.ServerSentEvent]:
    response = httpx.Response(200, headers={"Content-Type": "text/event-stream"}, content=body)
    transport = httpx.MockTransport(lambda _: response)
    with httpx.Client(transport=transport) as client, httpx_sse.connect_sse(client, "GET", "http://127.0.0.1/") as source:
        yield from source.iter_sse()


def fields(event: httpx_sse.ServerSentEvent) -> Event:
    return event.event, event.data, event.id


serve_parser(f"httpx-sse {httpx_sse.__version__} (httpx {httpx.__version__})", parse, fields=fields)

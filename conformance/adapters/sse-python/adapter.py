"""Adapter of the package httpx-sse for the suite sse-client. For another parser, change the imports and parse.

Usage: pip install httpx httpx-sse; then assay test sse-client -- python3 adapter.py
"""

from collections.abc import Iterator

import httpx
import httpx_sse

from parser_adapter import Event, serve_parser


def parse(body: Iterator[bytes]) -> Iterator[Event]:
    response = httpx.Response(200, headers={"Content-Type": "text/event-stream"}, content=body)
    for event in httpx_sse.EventSource(response).iter_sse():
        yield event.event, event.data, event.id


serve_parser(f"httpx-sse {httpx_sse.__version__} (httpx {httpx.__version__})", parse)

"""Reads a stream on each line of the input with an SDK's stream helper, and prints what comes of it. Nothing goes over a network."""

import json
import sys
import warnings
from typing import Any

import anthropic
import httpx2
import openai

Answer = dict[str, Any]


def joined(texts: list[Any]) -> str:
    return "".join(text if isinstance(text, str) else f"<{text!r}>" for text in texts)


def chat(client: openai.OpenAI) -> Answer:
    with client.chat.completions.stream(model="assay", messages=[{"role": "user", "content": "?"}]) as stream:
        stream.until_done()
        # get_final_completion raises for a valid answer that was cut off or filtered.
        try:
            final: Any = stream.get_final_completion()
        except (openai.LengthFinishReasonError, openai.ContentFilterFinishReasonError):
            final = stream.current_completion_snapshot
    choice, usage = final.choices[0], final.usage
    message = choice.message
    return {
        "role": message.role, "choices": len(final.choices), "text": message.content or "", "refusal": message.refusal or "",
        "reasoning": getattr(message, "reasoning_content", None) or "", "ending": choice.finish_reason,
        "calls": [{"id": c.id, "name": c.function.name, "arguments": c.function.arguments} for c in message.tool_calls or []],
        "usage": usage and {
            "input": usage.prompt_tokens, "output": usage.completion_tokens, "total": usage.total_tokens,
            "cached": usage.prompt_tokens_details and usage.prompt_tokens_details.cached_tokens or 0,
            "written": usage.prompt_tokens_details and usage.prompt_tokens_details.cache_write_tokens or 0,
            "reasoning": usage.completion_tokens_details and usage.completion_tokens_details.reasoning_tokens or 0,
        },
    }


def messages(client: anthropic.Anthropic) -> Answer:
    with client.messages.stream(model="assay", max_tokens=9, messages=[{"role": "user", "content": "?"}]) as stream:
        final: Any = stream.get_final_message()

    def blocks(kind: str) -> list[Any]:
        return [block for block in final.content if block.type == kind]

    cached = final.usage.cache_read_input_tokens or 0
    written = final.usage.cache_creation_input_tokens or 0
    return {
        "role": final.role, "text": joined([b.text for b in blocks("text")]), "ending": final.stop_reason,
        "reasoning": joined([b.thinking for b in blocks("thinking")]), "signature": joined([b.signature for b in blocks("thinking")]),
        "redacted": joined([b.data for b in blocks("redacted_thinking")]),
        "calls": [{"id": b.id, "name": b.name, "arguments": json.dumps(b.input)} for b in blocks("tool_use")],
        "usage": {
            "input": final.usage.input_tokens + cached + written, "cached": cached, "written": written, "output": final.usage.output_tokens,
            "reasoning": final.usage.output_tokens_details and final.usage.output_tokens_details.thinking_tokens or 0,
        },
    }


def responses(client: openai.OpenAI) -> Answer:
    with client.responses.stream(model="assay", input="?") as stream:
        events: list[Any] = list(stream)
        # get_final_response raises for a valid answer that was cut off or filtered.
        incomplete = [e.response for e in events if e.type == "response.incomplete"]
        final: Any = incomplete[-1] if incomplete else stream.get_final_response()

    def items(kind: str) -> list[Any]:
        return [item for item in final.output if item.type == kind]

    deltas = [e for e in events if str(e.type).endswith(".delta")]
    parts, usage = [part for item in items("message") for part in item.content], final.usage
    return {
        "role": joined([item.role for item in items("message")]), "text": final.output_text,
        "streamed": joined([e.delta for e in sorted(deltas, key=lambda e: str(e.output_index))]),
        "refusal": joined([part.refusal for part in parts if part.type == "refusal"]),
        "reasoning": joined([part.text for item in items("reasoning") for part in item.summary if part.type == "summary_text"]),
        "signature": joined([item.encrypted_content or "" for item in items("reasoning")]),
        "calls": [{"id": c.call_id, "name": c.name, "arguments": c.arguments} for c in items("function_call")],
        "ending": final.incomplete_details.reason if final.status == "incomplete" else final.status,
        "usage": usage and {
            "input": usage.input_tokens, "output": usage.output_tokens, "total": usage.total_tokens,
            "cached": usage.input_tokens_details and usage.input_tokens_details.cached_tokens or 0,
            "written": usage.input_tokens_details and usage.input_tokens_details.cache_write_tokens or 0,
            "reasoning": usage.output_tokens_details and usage.output_tokens_details.reasoning_tokens or 0,
        },
    }


def main() -> None:
    warnings.simplefilter("ignore")  # pydantic warns of each field that has another type
    body = ""

    def serve(_: httpx2.Request) -> httpx2.Response:
        return httpx2.Response(200, headers={"Content-Type": "text/event-stream"}, content=body.encode())

    http: Any = httpx2.Client(transport=httpx2.MockTransport(serve))
    of_openai = openai.OpenAI(api_key="none", base_url="http://127.0.0.1", http_client=http, max_retries=0)
    of_anthropic = anthropic.Anthropic(api_key="none", base_url="http://127.0.0.1", http_client=http, max_retries=0)
    readers = [lambda: chat(of_openai), lambda: messages(of_anthropic), lambda: responses(of_openai)]
    for line in sys.stdin:
        order = json.loads(line)
        body = order["body"]
        try:
            outcome: Answer = {"answer": readers[order["format"]]()}
        except Exception as error:  # noqa: BLE001 - whatever an application would get
            outcome = {"error": repr(error)[:200]}
        print(json.dumps(outcome, default=repr))


if __name__ == "__main__":
    main()

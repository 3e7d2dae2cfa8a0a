"""Prints the paths of the fields that the Python SDKs declare for each format, and whether each is required."""

import json
import typing
from collections.abc import Iterator

import pydantic
from anthropic.types import RawMessageDeltaEvent, RawMessageStartEvent
from openai.types.chat import ChatCompletionChunk
from openai.types.responses import ResponseCompletedEvent, ResponseTextDeltaEvent


def fields(annotation: object, path: str) -> Iterator[tuple[str, bool]]:
    """Does not descend into a union of several types, such as the kinds of tool, since each kind has other fields."""
    members = [member for member in typing.get_args(annotation) if member is not type(None)]
    if len(members) == 1:
        yield from fields(members[0], path + "[]" if typing.get_origin(annotation) is list else path)
    elif not members and isinstance(annotation, type) and issubclass(annotation, pydantic.BaseModel):
        for name, field in annotation.model_fields.items():
            below = f"{path}.{field.alias or name}"
            yield below, field.is_required()
            yield from fields(field.annotation, below)


FORMATS: list[list[object]] = [
    [ChatCompletionChunk],
    [RawMessageStartEvent, RawMessageDeltaEvent],
    [ResponseCompletedEvent, ResponseTextDeltaEvent],
]
print(json.dumps([dict(field for event in events for field in fields(event, "")) for events in FORMATS]))

"""Prints the reasons for ending an answer that the Python SDKs declare for each format."""

import json
import typing

from anthropic.types import StopReason
from anthropic.types.beta import BetaStopReason
from openai.types.chat.chat_completion_chunk import Choice
from openai.types.responses.response import IncompleteDetails


def words(annotation: object) -> list[str]:
    return [word for member in typing.get_args(annotation) for word in ([member] if isinstance(member, str) else words(member))]


FORMATS = [
    words(Choice.model_fields["finish_reason"].annotation),
    words(StopReason) + words(BetaStopReason),
    words(IncompleteDetails.model_fields["reason"].annotation),
]
print(json.dumps(FORMATS))

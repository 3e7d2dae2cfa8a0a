#!/usr/bin/python3
"""Testee for stomp.py 8: carries out the orders of Assay with the library, see spec/testee.md.

With --ws it connects over WebSocket, which needs 8.1 or later. By default the library decodes each body as text. With --binary
it gets the settings for bodies of any bytes.
"""
import os
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from stomppy_subject import run  # noqa: E402

CAN = ("receipt nack transaction transaction-ack beats headers unsubscribe-receipt disconnect-receipt ack-mode"
       " error-event closed-event choose-id unread react react-receipt throw reconnect retry habit forward 1.2")
SETTINGS: dict[str, bool] = {}
if "--binary" in sys.argv:
    CAN += " binary"
    SETTINGS["auto_decode"] = False

if "--ws" in sys.argv:
    import inspect

    from stomp.adapter.ws import WSStompConnection

    # From 8.2 on, binary_mode is the library's way to send bodies that are not text.
    if "--binary" in sys.argv and "binary_mode" in inspect.signature(WSStompConnection).parameters:
        SETTINGS["binary_mode"] = True
    run(CAN, WSStompConnection, **SETTINGS)
else:
    run(CAN + " choose-version 1.0 1.1", **SETTINGS)

#!/usr/bin/python3
"""Testee for stomp.py 8: carries out the orders of Assay with the library, see spec/testee.md.

With --ws it connects over WebSocket, which needs 8.1 or later.
"""
import os
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from stomppy_subject import run  # noqa: E402

CAN = ("receipt nack transaction transaction-ack beats binary headers unsubscribe-receipt disconnect-receipt ack-mode"
       " error-event closed-event choose-id unread react react-receipt throw reconnect 1.2")

if "--ws" in sys.argv:
    import inspect

    from stomp.adapter.ws import WSStompConnection

    # From 8.2 on, binary_mode is the library's way to send bodies that are not text.
    binary = {"binary_mode": True} if "binary_mode" in inspect.signature(WSStompConnection).parameters else {}
    run(CAN, WSStompConnection, auto_decode=False, **binary)
else:
    run(CAN + " choose-version 1.0 1.1", auto_decode=False)

"""What the testees for stomp.py have in common, the current one and that for old releases, see spec/testee.md."""
import os
import queue
import threading
import time
from typing import Any

os.environ["STOMP_SKIP_HOSTNAME_SCAN"] = "1"  # the library's own switch against name look-ups on import
import stomp  # noqa: E402
from control import ADDRESS, content, follow, given, serve, within  # noqa: E402

CLASSES = {"default": "Connection", "1.0": "Connection10", "1.1": "Connection11", "1.2": "Connection12"}
VERSION = stomp.__version__ if isinstance(stomp.__version__, str) else ".".join(map(str, stomp.__version__))
ACK = {"1.0": ["message-id"], "1.1": ["message-id", "subscription"], "1.2": ["ack"]}


def parts(told):
    """Headers and body: a listener is told them, or of late a frame."""
    return told if len(told) == 2 else (told[0].headers, told[0].body)


class Subject(stomp.ConnectionListener):
    def __init__(self):
        self.conn, self.connected, self.failure = None, None, "on_disconnected"
        self.events, self.messages = queue.Queue(), []
        self.settled, self.gone = threading.Event(), threading.Event()
        self.reactions: dict[str, dict[str, Any]] = {}  # orders, by the kind of event that they wait for
        self.habit: list[dict[str, Any]] = []  # orders, for each message
        self.asked: threading.Semaphore | None = None  # for a message, if the subscription is unread

    def tell(self, event: dict[str, Any]) -> None:
        """Keeps an event, and carries out the order that waits for it in the library's own thread."""
        order = self.reactions.pop(event["event"], None)
        self.events.put(event)
        if order is None:
            return
        if order["do"] == "throw":
            self.events.put({"event": "reacted"})
            raise RuntimeError("thrown by the application")
        try:
            failure = carry_out(self, order).get("error", "")
        except Exception as error:
            failure = repr(error)
        self.events.put({"event": "reacted", "reason": failure})

    def on_connected(self, *told):
        self.connected, _ = parts(told)
        self.settled.set()

    def on_message(self, *told):
        headers, body = parts(told)
        if self.asked is not None:
            self.asked.acquire()
        self.messages.append((headers, body))
        self.tell({"event": "message", "message": len(self.messages), **content(headers, body)})
        follow(self.habit, len(self.messages), lambda order: carry_out(self, order), self.events.put)

    def on_error(self, *told):
        headers, body = parts(told)
        self.failure = "ERROR: " + headers.get("message", "")
        self.tell({"event": "error", **content(headers, body)})
        self.settled.set()

    def on_receipt(self, *told):
        self.tell({"event": "receipt", "id": parts(told)[0]["receipt-id"]})

    def on_disconnected(self):
        settled, gone = self.settled, self.gone  # a reaction that connects again replaces them
        self.tell({"event": "closed", "reason": "on_disconnected"})
        settled.set()
        gone.set()

    def connect(self, o, options, kind):
        more = {} if o["version"] == "1.0" else {"vhost": "assay", "heartbeats": tuple(o.get("beats", (0, 0)))}
        self.conn = (kind or getattr(stomp, CLASSES[o["version"]]))([ADDRESS], reconnect_attempts_max=1, **options, **more)
        self.conn.set_listener("", self)  # as in its README; listeners are called in the order of their names
        self.credentials = o.get("login"), o.get("passcode")
        return self.open_session(o["wait"])

    def open_session(self, wait: float) -> dict[str, Any]:
        self.connected, self.settled, self.gone = None, threading.Event(), threading.Event()
        if hasattr(self.conn, "start"):
            self.conn.start()
        try:
            self.conn.connect(*self.credentials, wait=True)
        except stomp.exception.ConnectFailedException:
            self.settled.wait(wait)  # the exception has no text, and the listener is told the cause after it
            return {"error": self.failure}
        if not self.settled.wait(wait):  # the listener is told of CONNECTED after connect has returned
            return {"error": "no CONNECTED in time"}
        return {"error": self.failure} if self.connected is None else {"version": self.connected.get("version")}


def carry_out(s, o):
    do, tx, receipt = o["do"], o.get("transaction"), {"receipt": "receipt-%d" % o["n"]} if o.get("receipt") else {}
    if do == "receive":
        if s.asked is not None:
            s.asked.release()
        return s.events.get(timeout=o["wait"])
    if do == "reconnect":
        return s.open_session(o["wait"])
    if do == "react":
        s.reactions = {o["on"]: {**o["then"], "wait": o["then"]["wait"] / 1000}}
    elif do == "habit":
        s.habit = o["each"]
    elif do == "forward":
        headers, body = s.messages[o["message"] - 1]
        s.conn.send(o["destination"], given(o).decode() if "body" in o else body, headers=headers)
    elif do == "block":
        time.sleep(o["wait"])
    elif do == "send":
        body = given(o)
        headers = {**o.get("headers", {}), **receipt, **({"transaction": tx} if tx else {})}
        s.conn.send(o["destination"], body.decode() if o.get("text") else body, headers=headers)
    elif do == "subscribe":
        s.asked = threading.Semaphore(0) if o.get("unread") else None
        s.conn.subscribe(o["destination"], o["id"], o.get("ack", "auto"), headers=receipt)
    elif do == "unsubscribe":
        s.conn.unsubscribe(id=o["id"], headers=receipt)
    elif do in ("ack", "nack"):
        if not hasattr(s.conn, do):
            return {"unsupported": "Connection10 has no nack"}
        headers, _ = s.messages[o["message"] - 1]
        getattr(s.conn, do)(*[headers[name] for name in ACK[s.conn.version]], transaction=tx)
    elif do in ("begin", "commit", "abort"):
        getattr(s.conn, do)(tx)
    elif do == "disconnect":
        s.conn.disconnect()  # makes a receipt itself; given one it would wait without limit
        return {} if s.gone.wait(o["wait"]) else {"error": "not disconnected in time"}
    else:
        return {"unsupported": "the testee does not know " + do}
    return {}


def run(can, kind=None, **options):
    """Serves what the library can do; options are of its connections, and kind is their class if not that of the version."""
    subject = None
    settings = ", ".join(f"{name}={value}" for name, value in options.items())

    def one(o):
        nonlocal subject
        if o["do"] == "hello":
            return {"library": "stomp.py", "version": VERSION, "language": "Python", "can": can.split(), "settings": settings}
        if o["do"] == "connect":
            subject = Subject()
            return within(o, lambda: subject.connect(o, options, kind))
        if o["do"] == "reconnect":
            return within(o, lambda: carry_out(subject, o))
        return carry_out(subject, o)

    serve(one)

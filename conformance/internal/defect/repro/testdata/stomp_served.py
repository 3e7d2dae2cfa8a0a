HEADLINE = "\"'\\??\u2028import evil"
# "'\???import evil
# python3 x.py [HOST:PORT] plays the server. Connect the library to it, and compare what it does with the last lines. The script cannot see into your program, so it exits 2.
import base64, contextlib, hashlib, html, json, os, re, select, socket, sys, time, urllib.parse  # noqa: I001
def end(text: str) -> None:
    print(text, "\nexpected:", "\"'\\??\u2028import evil", "\nfault:   ", "\"'\\??\u2028import evil", "\n" + HEADLINE, flush=True)
    os._exit(2)
SECRETS = [*(text for name, text in os.environ.items() if len(text) > 3 and re.search(r"(?i)PASS|TOKEN|SECRET|CREDENTIAL|JWT|COOKIE|^STOMP_|(_KEY|_PWD|AUTH|AUTHORIZATION)$", name)), *re.findall(r"://[^\s/:]*:((?:(?!://).)+)@", "\n".join([*os.environ.values(), *sys.argv]))]
def spelled(c: str) -> str:
    raw = os.fsencode(c)
    ways = {c, json.dumps(c)[1:-1], f"\\u{ord(c):04x}", f"&#{ord(c)};", html.escape(c), "%" + raw.hex("%"), repr(raw)[2:-1]}
    ways.add({":": "\\c", " ": "+"}.get(c, "\\" + c))
    return "(?:" + "|".join(map(re.escape, sorted(ways, key=len, reverse=True))) + ")"
def pattern(secret: str) -> str:
    boundary, cut = r"(?:\r\n[0-9a-f]+\r\n)?", r"(?:[\\%&\r\xc2-\xf4][^\0]{0,10})?\Z"
    return spelled(secret[0]) + "".join(f"(?:{boundary}{spelled(c)}|{cut})" + "?" * (i > 6) for i, c in enumerate(secret[1:]))
def mask(data: bytes) -> bytes:  # hides credentials, also where they are escaped, split or cut off
    forms = [part for text in SECRETS if text for part in (text, *re.findall(r"[ =](?=([^;,]{6,}))", text))]
    forms += [form for raw in map(os.fsencode, SECRETS) if raw for form in (base64.b64encode(raw).decode(), raw.hex())]
    patterns = [r"(?:(?<=\nlogin:)|(?<=\npasscode:)|(?<=authorization:)|(?<=\ncookie:)|(?<=api-key:)|(?<=token:))[^\r\n]+", *map(pattern, sorted(forms, key=len, reverse=True))]
    return re.sub(os.fsencode("|".join(patterns) or "^"), lambda found: b"*" * len(found[0]), data, flags=re.IGNORECASE)
sys.excepthook = lambda kind, error, trace: end("Stopped early: " + mask(ascii(error).encode()).decode())
URL = urllib.parse.urlsplit("//" + [*sys.argv, "127.0.0.1:61613"][1].split("//")[-1])
SERVER = socket.create_server((URL.hostname, URL.port))
SERVER.settimeout(120)
NAMES: dict[bytes, bytes] = {}  # what the library has chosen
print(f"Listening on {URL.hostname}:{SERVER.getsockname()[1]} for TCP or WebSocket", flush=True)
class Conn:
    def __init__(self, name: str) -> None:
        self.name, self.got, self.closed, self.sock = name, b"", False, SERVER.accept()[0]
        self.sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.raw, self.ws = b"", self.sock.recv(1, socket.MSG_PEEK) == b"G"
        if self.ws:
            head = self.sock.recv(1 << 16)
            key = re.findall(rb"(?i)sec-websocket-key: *(\S+)", head)[0] + b"258EAFA5-E914-47DA-95CA-C5AB0DC85B11"
            chosen = b"".join(b"Sec-WebSocket-Protocol: %s\r\n" % offer for offer in re.findall(rb"v1\d\.stomp", head)[:1])
            self.sock.sendall(b"HTTP/1.1 101 OK\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n%sSec-WebSocket-Accept: %s\r\n\r\n" % (chosen, base64.b64encode(hashlib.sha1(key).digest())))
    def send(self, *writes: bytes, pause: float = 0.1) -> None:
        for data in writes:
            wire = re.sub(rb"\{\w+\}", lambda name: NAMES.get(name[0], name[0]), data)
            print(self.name, ">", mask(wire)[:400], flush=True)
            size = bytes([len(wire)]) if len(wire) < 126 else b"\x7e" + len(wire).to_bytes(2, "big")
            wire = (b"\x81" if wire.decode(errors="ignore").encode() == wire else b"\x82") + size + wire if self.ws else wire
            with contextlib.suppress(OSError):
                self.sock.sendall(wire)
            deadline = time.monotonic() + pause
            while time.monotonic() < deadline:
                self.read()
    def read(self) -> None:
        if not select.select([] if self.closed else [self.sock], [], [], 0.01)[0]:
            return
        data = b""
        with contextlib.suppress(OSError):
            data = self.sock.recv(1 << 20)
        self.closed = not data
        self.raw, data = (self.raw + data, b"") if self.ws else (b"", data)
        while self.raw[1:] and (stop := (at := {254: 8, 255: 14}.get(self.raw[1], 6)) + (int.from_bytes(self.raw[2:at - 4], "big") or self.raw[1] & 127)) <= len(self.raw):
            data, self.raw = data + bytes(c ^ self.raw[at - 4 + i % 4] for i, c in enumerate(self.raw[at:stop])), self.raw[stop:]
        self.got += data
        print(self.name, "<", "closed" if self.closed else mask(self.got)[len(self.got) - len(data):][:400], flush=True)
    def need(self, pattern: bytes, count: int = 1) -> bytes:
        deadline = time.monotonic() + 30
        while len(found := re.findall(pattern, self.got)) < count:
            if self.closed or time.monotonic() > deadline:
                end(f"Stopped early: {self.name} did not send {pattern!r}")
            self.read()
        return bytes(found[count - 1])
print("Your program:", "\"'\\??\u2028import evil", flush=True)
a = Conn("a")
a.need(rb"\b(?:CONNECT|STOMP)\r?\n")
a.send(b"CONNECTED\n\n\0")
NAMES[b"{id1}"] = a.need(rb"\bSUBSCRIBE(?:\r?\n[^\r\n]+)*?\r?\nid:([^\r\n]*)[\r\n]")
NAMES[b"{destination2}"] = a.need(rb"\bSUBSCRIBE(?:\r?\n[^\r\n]+)*?\r?\ndestination:([^\r\n]*)[\r\n]")
NAMES[b"{receipt3}"] = a.need(rb"\nreceipt:([^\r\n]*)[\r\n]")
a.send(b"RECEIPT\nreceipt-id:{receipt3}\n\n\0")
a.send(b"MESSAGE\nsubscription:{id1}\n\n\"'\\\r\n\xe2\x80\xa8import evil\0", pause=2)
a.sock.close()
end("Played to the end.")

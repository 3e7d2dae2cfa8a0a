HEADLINE = "\"'\\??\u2028import evil"
# "'\???import evil
# python3 x.py [HOST:PORT] plays the server. Connect the library to it, and compare what it does with the last lines. The script cannot see into your program, so it exits 2. Events with the data assay-end only mark the end.
import base64, contextlib, html, json, os, re, select, socket, struct, sys, time, urllib.parse  # noqa: I001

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
URL = urllib.parse.urlsplit("//" + [*sys.argv, "127.0.0.1:8000"][1].split("//")[-1])
SERVER = socket.create_server((URL.hostname, URL.port))
SERVER.settimeout(120)
print(f"Listening on http://{URL.hostname}:{SERVER.getsockname()[1]}", flush=True)

class Conn:
    def __init__(self, name: str) -> None:
        self.name, self.got, self.closed, self.sock = name, b"", False, SERVER.accept()[0]
        self.sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    def send(self, *writes: bytes, pause: float = 0.1, chunk: bool = False) -> None:
        for data in writes:
            print(self.name, ">", data[:400], flush=True)
            wire = b"%x\r\n%s\r\n" % (len(data), data) if chunk else data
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
a.need(rb"\r\n\r\n")
a.send(b"HTTP/1.1 200 OK\r\n\r\n")
a.send(b"data: \"'\\\r\n\xe2\x80\xa8import evil", chunk=True)
a.sock.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))  # close by a reset
a.sock.close()
end("Played to the end.")

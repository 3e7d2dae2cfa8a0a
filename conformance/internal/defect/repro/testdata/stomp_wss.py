HEADLINE = "Loses a message"
# STOMP-SEND-004: https://example.org/
# python3 x.py wss://HOST:PORT/PATH exits 1 if the fault shows, 0 if not, and 2 if it cannot tell.
import base64, contextlib, html, json, os, re, socket, ssl, sys, time, urllib.parse  # noqa: I001
def end(status: int, text: str) -> None:
    print(text, flush=True)
    os._exit(status)
SECRETS = [os.environ.get(name, "") for name in ["STOMP_LOGIN"]]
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
    patterns = [*map(pattern, sorted(forms, key=len, reverse=True))]
    return re.sub(os.fsencode("|".join(patterns) or "^"), lambda found: b"*" * len(found[0]), data, flags=re.IGNORECASE)
SENT, TOKENS = bytearray(), set[bytes]()
def hide_issued(data: bytes, shown: bytes) -> bytes:  # hides in shown what may be a token of the server's in data
    places = [at for part in re.finditer(rb"(?s)(?:\r\n|(?<=\r\n\r\n))[0-9a-fA-F]+\r\n|(.+?(?:\r\n\r\n|(?=\r\n[0-9a-fA-F]+\r\n)|\Z))", data) for at in range(*part.span(1))]
    text, name = bytes(data[at] for at in places), rb"(?i)(?:token|secret|pass(?:word|code)|key|auth(?:orization)?|sig(?:nature)?|jwt|credential|ticket|cookie|session.?id)s?(?:[_-][\w-]*)?"
    values = [name + rb'(\\*)"\s*:\s*\1"((?:\1\1\\\\|\1\\\1"|(?!\1").)+)', name + rb'\\*"\s*:\s*[{\[](.*)', name + rb"[:=] ?([^\r\n\0&]+)", rb'(?:[?&#]|amp;|u0026)[\w.-]+=([^\s\0"&\\]+)', rb"(eyJ[\w.-]{20,})"]
    found = [match for value in values for match in re.finditer(value, text)]
    if head := re.match(rb"(?s)(?:CONNECTED|[^\n]*HTTP/).*?(?:\n\r?\n|\Z)", text):
        found += re.compile(rb"(?i)\n(?!(?:version|session|heart-beat|server):)[^:\n]+: *([^\r\n]+)").finditer(head[0])
    spans = [match.span(match.re.groups) for match in found if match[match.re.groups if len(match[match.re.groups]) > 7 else 0] not in SENT]
    TOKENS.update(text[start:stop] for start, stop in spans if 7 < stop - start < 4096)
    spans += [(match.start(), match.start() + len(token)) for token in TOKENS for match in re.finditer(re.escape(token[:3]), text) if token.startswith(text[match.start():match.start() + len(token)])]
    hidden = {at for start, stop in spans for at in places[start:stop]}
    return bytes(ord("*") if at in hidden else byte for at, byte in enumerate(shown))
sys.excepthook = lambda kind, error, trace: end(2, "Cannot tell: " + mask(ascii(error).encode()).decode() if sys.argv[1:] else "Pass the address: wss://HOST:PORT/PATH")
URL, RUN = urllib.parse.urlsplit(sys.argv[1]), os.urandom(4).hex().encode()
NAMES: dict[bytes, bytes] = {b"{q1}": b"assayq1x" + RUN}
for name, header, variable in [(b"{login}", b"login", "STOMP_LOGIN")]:  # logins come from the environment
    NAMES[name] = b"%s:%s\n" % (header, os.environ[variable].encode()) if variable in os.environ else b""
def fill(text: bytes) -> bytes:
    return re.sub(rb"\{\w+\}", lambda name: NAMES.get(name[0], name[0]), text)
def secure(sock: socket.socket, host: "str | None") -> ssl.SSLSocket:  # SSL_CERT_FILE has a private authority, or the server's own certificate
    context, address = ssl.create_default_context(), sock.getpeername()[:2]
    context.verify_flags = ssl.VerifyFlags(0x80000)  # PARTIAL_CHAIN: whatever is in that file is trusted
    try:
        return context.wrap_socket(sock, server_hostname=host)
    except ssl.SSLCertVerificationError:  # a certificate that names no host needs no name if it is itself in that file
        context.check_hostname = False
        again = context.wrap_socket(socket.create_connection(address, 5), server_hostname=host)
        names = [name for name in (again.getpeercert() or {}).get("subjectAltName", ()) if name[0] in ("DNS", "IP Address")]
        with open(os.environ.get("SSL_CERT_FILE", os.devnull), encoding="latin-1") as file:
            trusted = re.findall("(?s)-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----", file.read())
        if names or again.getpeercert(True) not in [ssl.PEM_cert_to_DER_cert(pem) for pem in trusted]:
            raise
        return again
class Conn:
    def __init__(self, name: str) -> None:
        self.name, self.got, self.closed, self.raw = name, b"", False, b""
        self.sock = socket.create_connection((URL.hostname, URL.port or (443 if URL.scheme in ("wss", "https") else 80)), 5)
        if URL.scheme in ("tls", "wss", "https"):
            self.sock = secure(self.sock, URL.hostname)
        head = f"GET {URL.path or '/'}{URL.query and '?'}{URL.query} HTTP/1.1\nHost: {URL.netloc}\nUpgrade: websocket\nConnection: Upgrade\n".encode()
        self.sock.sendall((head + fill(b"Sec-WebSocket-Version: 13\n") + b"\n").replace(b"\n", b"\r\n"))
        if b" 101 " not in (answer := self.sock.recv(4096)):
            raise ConnectionError(mask(answer).partition(b"\r")[0][:40])
    def send(self, data: bytes, *answer: bytes, pause: float = 0.1) -> object:
        print(self.name, ">", data[:400])
        SENT.extend(data)
        data = fill(data)
        size = bytes([0x80 + len(data)]) if len(data) < 126 else b"\xfe" + len(data).to_bytes(2, "big") if len(data) < 65536 else b"\xff" + len(data).to_bytes(8, "big")
        with contextlib.suppress(OSError):
            self.sock.settimeout(5)
            self.sock.sendall((b"\x81" if data.decode(errors="ignore").encode() == data else b"\x82") + size + bytes(4) + data)
        return self.need(*answer) if answer else self.wait(pause)
    def read(self) -> None:
        try:
            self.sock.settimeout(0.01)
            data = self.sock.recv(1 << 20)
        except OSError as error:
            data = b""
            if isinstance(error, socket.timeout):
                return
        printed, self.raw, self.closed = len(self.got), self.raw + data, not data
        while self.raw[1:] and (stop := (start := {126: 4, 127: 10}.get(self.raw[1], 2)) + (int.from_bytes(self.raw[2:start], "big") or self.raw[1])) <= len(self.raw):
            self.got += self.raw[start:stop] if self.raw[0] & 15 < 8 else b""
            self.raw, self.closed = self.raw[stop:], self.closed or self.raw[0] & 15 == 8
        shown = mask(self.got)
        near = slice(max(0, printed - 16000), printed + 400)  # searching all of a long stream would slow the reading down
        print(self.name, "<", hide_issued(self.got[near], shown[near])[printed - near.start:] or ("closed" if self.closed else "no whole message yet"))
    def wait(self, seconds: float, *parts: bytes, count: int = 1, lacks: bytes = b"") -> list[bytes]:
        deadline = time.monotonic() + seconds
        while True:  # until count frames begin with the first part and have the others
            frames = re.split(rb"(?<=\0)[\r\n]*(?=[A-Za-z]+\r?\n)", self.got)
            found = [f for f in frames if parts and f.startswith(parts[0]) and all(fill(p) in f for p in parts) and not (lacks and lacks in f)]
            if len(found) >= count or self.closed or time.monotonic() > deadline:
                return found[count - 1:]
            self.read()
    def need(self, *parts: bytes, count: int = 1) -> bytes:
        if not (found := self.wait(5, *parts, count=count)):
            end(2, f"Cannot tell: {self.name} got no {parts}")
        return found[0]
def control(*conns: Conn) -> None:  # a refusal of these would say nothing about the fault
    if refused := [conn.name for conn in conns if conn.wait(0.01, b"ERROR") or conn.closed]:
        end(2, f"Cannot tell: the target has refused a step of {refused[0]} that only prepares the test")
a = Conn("a")
a.send(b"CONNECT\n{login}\n\0", b"CONNECTED")
NAMES[b"{id1}"] = a.need(b"MESSAGE", count=2).split(b"\nack:")[1].splitlines()[0]
fault = a.wait(2, b"MESSAGE", lacks=b"\nack:") or a.closed
control(a)
end(1, "FAULT: " + HEADLINE) if fault else end(0, "The fault does not show.")

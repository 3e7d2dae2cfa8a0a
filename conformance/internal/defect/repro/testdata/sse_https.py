HEADLINE = "Loses a message"
# STOMP-SEND-004: https://example.org/
# python3 x.py https://HOST:PORT [UPSTREAM_HOST:PORT] exits 1 if the fault shows, 0 if not, and 2 if it cannot tell.
import base64, contextlib, html, json, os, re, socket, ssl, sys, time, urllib.parse, zlib  # noqa: I001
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
        found += re.compile(rb"(?i)\n(?!(?:content-(?:type|length)|[a-z]+-encoding|cache-control|connection|date|retry-after|last-event-id|x-qwen-event-epoch|server):)[^:\n]+: *([^\r\n]+)").finditer(head[0])
    spans = [match.span(match.re.groups) for match in found if match[match.re.groups if len(match[match.re.groups]) > 7 else 0] not in SENT]
    TOKENS.update(text[start:stop] for start, stop in spans if 7 < stop - start < 4096)
    spans += [(match.start(), match.start() + len(token)) for token in TOKENS for match in re.finditer(re.escape(token[:3]), text) if token.startswith(text[match.start():match.start() + len(token)])]
    spans += [(head.end() + 3, len(text))] if head and re.search(rb"(?i)\ncontent-encoding:(?! *identity)", head[0]) else []
    hidden = {at for start, stop in spans for at in places[start:stop]}
    return bytes(ord("*") if at in hidden else byte for at, byte in enumerate(shown))
sys.excepthook = lambda kind, error, trace: end(2, "Cannot tell: " + mask(ascii(error).encode()).decode() if sys.argv[1:] else "Pass the address: https://HOST:PORT [UPSTREAM_HOST:PORT]")
URL, RUN = urllib.parse.urlsplit(sys.argv[1]), os.urandom(4).hex().encode()
NAMES: dict[bytes, bytes] = {b"{host}": URL.netloc.encode(), b"{q1}": b"assayq1x" + RUN}
for name, header, variable in [(b"{login}", b"login", "STOMP_LOGIN")]:  # logins come from the environment
    NAMES[name] = b"%s: %s\r\n" % (header, os.environ[variable].encode()) if variable in os.environ else b""
HOST, _, PORT = [*sys.argv, "127.0.0.1:1"][2].rpartition(":")  # where the relay sends its requests
UPSTREAM = socket.create_server((HOST, int(PORT)))
UPSTREAM.settimeout(10)
def chunk(text: bytes) -> bytes:
    return b"%x\r\n%s\r\n" % (len(text), text)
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
    def __init__(self, name: str, sock: "socket.socket | None" = None) -> None:
        self.name, self.got, self.closed = name, b"", False
        self.sock = sock or socket.create_connection((URL.hostname, URL.port or (443 if URL.scheme in ("wss", "https") else 80)), 5)
        if URL.scheme in ("tls", "wss", "https") and not sock:
            self.sock = secure(self.sock, URL.hostname)
    def send(self, data: bytes, *answer: bytes, pause: float = 0.1) -> object:
        print(self.name, ">", data[:8000])
        SENT.extend(data)
        with contextlib.suppress(OSError):
            self.sock.settimeout(5)
            self.sock.sendall(fill(data))
        return self.need(*answer) if answer else self.wait(pause)
    def read(self) -> None:
        try:
            self.sock.settimeout(0.01)
            data = self.sock.recv(1 << 20)
        except OSError as error:
            data = b""
            if isinstance(error, socket.timeout):
                return
        printed, self.got, self.closed = len(self.got), self.got + data, not data
        shown = mask(self.got)
        near = slice(max(0, printed - 16000), printed + 8000)  # searching all of a long stream would slow the reading down
        print(self.name, "<", hide_issued(self.got[near], shown[near])[printed - near.start:] or "closed")
    def frames(self) -> list[bytes]:  # the head, each event as a browser would parse it, and END for the last chunk
        head, blank, body = re.sub(rb"\AHTTP/1\.0 ", b"HTTP/1.1 ", self.got).partition(b"\r\n\r\n")
        head, last = re.sub(rb"\n([\w-]+): *", lambda name: b"\n%s:" % name[1].lower(), head) + b"\r\n", []
        rest, body = (body, b"") if b"\ntransfer-encoding:chunked" in head else (b"", body)
        while size := re.match(rb"([0-9a-fA-F]+).*\n", rest):
            body, rest, last = body + rest[size.end():][:int(size[1], 16)], rest[size.end() + int(size[1], 16) + 2:], [] if int(size[1], 16) else [b"END"]
        blocks = re.sub(rb"\r\n?", b"\n", zlib.decompressobj(31).decompress(body) if body[:2] == b"\x1f\x8b" else body).split(b"\n\n")[:-1]
        fields = [[re.findall(rb"(?m)^%s(?:: ?(.*))?$" % name, block) for name in (b"id", b"event", b"data")] for block in blocks]
        return [head, *(b"EVENT\nid:%s\nevent:%s\n\n%s\0" % (b"".join(i), b"".join(e), b"\n".join(d)) for i, e, d in fields if d), *last] if blank else []
    def wait(self, seconds: float, *parts: bytes, count: int = 1, lacks: bytes = b"") -> list[bytes]:
        deadline = time.monotonic() + seconds
        while True:  # until count frames begin with the first part and have the others
            found = [f for f in self.frames() if parts and f.startswith(parts[0]) and all(fill(p) in f for p in parts) and not (lacks and lacks in f)]
            if len(found) >= count or self.closed or time.monotonic() > deadline:
                return found[count - 1:]
            self.read()
    def need(self, *parts: bytes, count: int = 1) -> bytes:
        if not (found := self.wait(5, *parts, count=count)):
            end(2, f"Cannot tell: {self.name} got no {parts}")
        return found[0]
def control(*conns: Conn) -> None:  # a refusal of these would say nothing about the fault
    if refused := [conn.name for conn in conns if conn.wait(0.01) or re.match(rb"HTTP/\S+ [^2]", conn.got)]:
        end(2, f"Cannot tell: the target has refused a step of {refused[0]} that only prepares the test")
u = Conn("u", UPSTREAM.accept()[0])
u.need(b"", b" HTTP/")
u.send(chunk(b"data: a\n\n"))
control(u)
fault = u.wait(2, b"MESSAGE", lacks=b"\nack:") or u.closed
end(1, "FAULT: " + HEADLINE) if fault else end(0, "The fault does not show.")

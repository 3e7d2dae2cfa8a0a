HEADLINE = "Loses events"
# SSE-DELIVERY-003
# python3 witness.py http://HOST:PORT exits 1 if the fault shows, 0 if not, and 2 if it cannot tell. The steps are at the end.
import contextlib, http.client, json, os, re, socket, ssl, sys, threading, time, urllib.parse  # noqa: I001

def end(status: int, text: str) -> None:
    print(text, flush=True)
    os._exit(status)

def fault(seen: str) -> None:  # nothing that the server has sent is printed, since it may hold a secret
    end(1, f"{seen}\nFAULT: {HEADLINE}")

sys.excepthook = lambda kind, error, trace: end(2, f"Cannot tell: {kind.__name__}" if sys.argv[1:] else "Pass the address: http://HOST:PORT")
NAMES: dict[bytes, bytes] = {}

def member(data: str, path: str) -> str:
    with contextlib.suppress(ValueError, LookupError, TypeError):
        value = json.loads(data)
        for key in path.split("."):
            value = value[int(key)] if isinstance(value, list) else value[key]
        return str(value)
    return ""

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

class User:
    def __init__(self, stream: bytes, resume: bytes, publish: bytes) -> None:
        self.stream, self.resume, self.publish = stream, resume, publish
        self.word, self.last, self.session = f"assay-{os.urandom(4).hex()}-n", 0, ""
        self.ids: dict[int, str] = {}  # by the number of the event
    def send(self, request: bytes, **values: str) -> socket.socket:
        url = urllib.parse.urlsplit(origin)
        values.update(host=url.netloc, session=self.session, id=os.urandom(8).hex())
        names = NAMES | {b"{%s}" % key.encode(): value.encode() for key, value in values.items()}
        line, _, rest = request.partition(b"\r\n")
        line = re.sub(rb"\{\w+\}", lambda m: urllib.parse.quote(names.get(m[0], m[0]), safe="").encode(), line)
        head, _, body = re.sub(rb"\{\w+\}", lambda m: names.get(m[0], m[0]), rest).partition(b"\r\n\r\n")
        head = re.sub(rb"Content-Length: \d+", b"Content-Length: %d" % len(body), head)
        sock = socket.create_connection((url.hostname, url.port or (443 if url.scheme == "https" else 80)), 30)
        if url.scheme == "https":
            sock = secure(sock, url.hostname)
        sock.sendall(line + b"\r\n" + head + b"\r\n\r\n" + body)
        return sock
    def call(self, request: bytes, **values: str) -> tuple[http.client.HTTPMessage, bytes]:
        with self.send(request, **values) as sock, http.client.HTTPResponse(sock) as answer:
            answer.begin()
            if answer.status >= 300:
                end(2, f"Cannot tell: a request that only prepares the test got status {answer.status}")
            return answer.headers, answer.read()

class Reader:
    def __init__(self, cursor: str = "", after: int = 0) -> None:
        self.user, self.after, self.status, self.id = user, after, 0, ""
        self.notice = self.foreign = self.ended = False
        self.got: list[int] = []
        self.events: list[tuple[str, str, str]] = []  # the id, the type and the data of each
        self.reading, self.answered = threading.Event(), threading.Event()
        self.reading.set()
        self.sock = user.send(user.resume if cursor else user.stream, cursor=cursor)
        self.sock.settimeout(None)
        self.thread = threading.Thread(target=self.run, daemon=True)
        self.thread.start()
        self.answered.wait(0.3)  # some servers answer only with the first event
    def run(self) -> None:
        with contextlib.suppress(OSError, http.client.HTTPException), http.client.HTTPResponse(self.sock) as answer:
            answer.begin()
            self.status, rest = answer.status, b""
            self.answered.set()
            while self.reading.wait() and not self.ended and (data := answer.read1(1 << 16)):
                *blocks, rest = re.split(rb"\r\n\r\n|\n\n|\r\r", rest + data)
                for block in blocks:
                    self.take(block.decode(errors="replace").replace("\r", "\n"))
        self.ended = True
    def take(self, block: str) -> None:
        ids, kinds, lines = (re.findall(f"(?m)^{name}: ?(.*)", block) for name in ("id", "event", "data"))
        data = "\n".join(lines)
        kind = member(data, "type") or ["message", *kinds][-1]
        if lines:
            self.events.append((member(data, "\"'\\??\u2028import evil") or ["", *ids][-1], kind, data))
    def close(self, how: int = socket.SHUT_RDWR) -> None:
        self.ended = True
        self.reading.set()
        with contextlib.suppress(OSError):
            self.sock.shutdown(how)
        self.thread.join(1)
        self.sock.close()

def keys(reader: Reader) -> list[tuple[str, str]]:  # of the events that the feed sends to all
    return [(event[0], event[2]) for event in list(reader.events)
            if event[0] and not re.fullmatch("(?i)ping|heart.?beat|keep.?alive", event[1])]

def wait_for(witness: Reader, events: int) -> None:
    count, deadline = len(keys(witness)), time.monotonic() + 30 + events
    while len(keys(witness)) < count + events:
        if witness.ended:
            time.sleep(0.5)
            try:
                user.send(user.stream).close()
            except OSError:
                fault("The server has stopped listening.")
        if witness.ended or time.monotonic() > deadline:
            end(2, f"Cannot tell: the feed has stopped (status {witness.status})")
        time.sleep(0.001)

def watch() -> Reader:  # the witness stays connected, and its events are the measure of all others
    witness = Reader()
    time.sleep(0.3)
    wait_for(witness, 3)
    return witness

def numbers(witness: Reader, reader: Reader) -> list[int]:  # where the witness has the reader's events, once that has a new one
    newest, deadline = len(keys(witness)), time.monotonic() + 5
    wait_for(witness, 1)
    while True:
        places = {key: n for n, key in enumerate(keys(witness))}
        got = [places[key] for key in keys(reader) if key in places]
        if max(got, default=0) >= newest or reader.ended or time.monotonic() > deadline:
            return got
        time.sleep(0.01)

def expect_same_events(events: int) -> None:
    witness = watch()
    stay = [Reader(), Reader()]
    wait_for(witness, 2)
    first = len(keys(witness))
    while len(keys(witness)) < first + events:
        leaves, younger = Reader(), Reader()
        stay[2:], earlier = [younger], stay[2:]
        wait_for(witness, 2)
        joined = len(keys(witness))
        for reader in [leaves, *earlier]:
            reader.close()
        wait_for(witness, 6)
        for reader in stay:
            after = joined if reader is younger else first
            got = [n for n in numbers(witness, reader) if n >= after]
            if not reader.ended and got != list(range(after, max(got + [joined + 5]) + 1)):
                fault(f"A reader was owed the events from number {after} on, and got {got[-30:]}")
        time.sleep(0.1)
        places, others = set(keys(witness)), [keys(reader) for reader in stay[:2]]
        if any(key not in places and key in others[1] for key in others[0][-8:-2]):
            fault("The oldest stream lacks an event that two others have got")

def expect_exact_replays(missed: int, tries: int) -> None:
    witness = watch()
    wait_for(witness, missed)
    for attempt in range(tries):
        start = time.monotonic()
        wait_for(witness, 1)
        if attempt and missed:  # at another moment between two events
            time.sleep((time.monotonic() - start) * (attempt * 0.618 % 1))
        after = len(keys(witness)) - 1 - missed
        reader = Reader(keys(witness)[after][0])
        wait_for(witness, 1)
        got = numbers(witness, reader)
        if reader.status != 200 or got != list(range(after + 1, max(got + [after + (not reader.ended)]) + 1)):
            fault(f"A reader was owed the events from number {after + 1} on, and got status {reader.status} and {got[:30]}")
        reader.close()

def expect_longer_ids() -> None:
    witness = watch()
    after = len(keys(witness)) - 1
    print("Waiting for the ids to grow longer, which is soonest on a feed that has just started.", flush=True)
    while True:
        wait_for(witness, after + 3 - len(keys(witness)))
        short, long = keys(witness)[after:after + 2]
        if len(long[0]) > len(short[0]):
            break
        after += 1
    reader = Reader(short[0])
    got = numbers(witness, reader)
    if not got:
        end(2, f"Cannot tell: the resumed stream got status {reader.status} and no event")
    if after + 1 not in got:
        fault(f"A reader was owed the events from number {after + 1} on, and got {got[:30]}")

def expect_replay_or_notice(missed: int) -> None:
    witness = watch()
    after, usual = len(keys(witness)) - 1, {kind for _, kind, _ in witness.events}
    print(f"Waiting for {missed} events.", flush=True)
    wait_for(witness, max(0, missed - 3))
    for _ in range(6):
        reader = Reader(keys(witness)[after][0])
        got = numbers(witness, reader)
        told = any(kind not in usual or not own and (own, kind, data) not in witness.events for own, kind, data in reader.events)
        if after + 1 not in got and not told and not reader.ended:
            fault(f"A reader that had missed {len(keys(witness)) - after - 1} events lacks the first, on a stream that is still open")
        reader.close()

def log_in(who: User, header: str, path: str, request: bytes, confirmation: bytes) -> None:
    headers, body = who.call(request)
    who.session = headers[header] if header else member(body.decode(), path)
    if confirmation:
        who.call(confirmation)

USERS: list[User] = [User(
    b"GET / HTTP/1.1\r\n{http_cookie}\r\n",
    b"GET / HTTP/1.1\r\n{http_cookie}\r\n",
    b"GET / HTTP/1.1\r\n{http_cookie}\r\n",
)]
user: User = USERS[0]
origin: str = sys.argv[1]
readers: dict[str, Reader] = {}

log_in(USERS[0], "", "\"'\\??\u2028import evil",
       b"GET / HTTP/1.1\r\n{http_cookie}\r\n",
       b"")
expect_exact_replays(missed=1, tries=0)
expect_longer_ids()
expect_replay_or_notice(missed=1)
expect_same_events(events=1)
end(0, "The fault does not show.")

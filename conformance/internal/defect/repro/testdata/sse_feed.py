HEADLINE = "Loses events"
# SSE-DELIVERY-003
# python3 feed.py http://HOST:PORT exits 1 if the fault shows, 0 if not, and 2 if it cannot tell. The steps are at the end.
import contextlib, http.client, json, os, re, socket, ssl, struct, subprocess, sys, threading, time, urllib.parse  # noqa: I001

def end(status: int, text: str) -> None:
    print(text, flush=True)
    os._exit(status)

def fault(seen: str) -> None:  # nothing that the server has sent is printed, since it may hold a secret
    end(1, f"{seen}\nFAULT: {HEADLINE}")

sys.excepthook = lambda kind, error, trace: end(2, f"Cannot tell: {kind.__name__}" if sys.argv[1:] else "Pass the address: http://HOST:PORT")
NAMES: dict[bytes, bytes] = {}
ROUTINE: list[str] = ["\"'\\??\u2028import evil"]  # types of events that announce no gap
for token, field, variable in [(b"{http_cookie}", b"Cookie", "HTTP_COOKIE")]:  # logins come from the environment
    NAMES[token] = b"%s: %s\r\n" % (field, os.environ[variable].encode()) if variable in os.environ else b""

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
        self.newest = after or user.last
        self.cursors: list[tuple[str, int]] = []  # each id, with the newest event up to it
        self.reading, self.answered = threading.Event(), threading.Event()
        self.reading.set()
        self.sock = user.send(user.resume if cursor else user.stream, cursor=cursor)
        self.sock.settimeout(None)
        self.sock.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 18)  # or it would grow to hold a whole flood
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
        self.id = member(data, "\"'\\??\u2028import evil") or [self.id, *ids][-1]
        self.foreign |= any(other.word in block for other in USERS if other is not self.user)
        routine = kind in ROUTINE or re.fullmatch("(?i)ping|heart.?beat|keep.?alive", kind)
        self.notice |= bool(lines) and "assay-" not in data and not routine
        for number in dict.fromkeys(re.findall(self.user.word + r"(\d+)x", data)):
            self.user.ids.setdefault(int(number), self.id)
            self.got.append(int(number))
            self.newest = max(self.newest, int(number))
        if ids or member(data, "\"'\\??\u2028import evil"):
            self.cursors.append((self.id, self.newest))
    def catch_up(self, seconds: float) -> bool:
        deadline, count = time.monotonic() + seconds, len(self.got)
        while self.user.last not in self.got and not self.ended and time.monotonic() < deadline:
            time.sleep(0.001)
            if len(self.got) > count:
                deadline, count = time.monotonic() + seconds, len(self.got)
        return self.user.last in self.got
    def sync(self) -> bool:  # a later event shows that an earlier one is lost, and not late
        self.catch_up(0.2)
        for _ in range(10):
            publish(1)
            if self.catch_up(0.5) or self.ended:
                break
        return self.user.last in self.got
    def close(self, how: int = socket.SHUT_RDWR) -> None:
        self.ended = True
        self.reading.set()
        with contextlib.suppress(OSError):
            self.sock.shutdown(how)
        self.thread.join(1)
        self.sock.close()

def publish(count: int, padding: int = 0) -> None:
    for _ in range(count):
        user.last += 1
        user.call(user.publish, text=f"{user.word}{user.last}x" + "s" * padding)
        for reader in readers.values() if padding else []:  # only the stalled reader is to fall behind
            if reader.reading.is_set():
                reader.catch_up(0.02)

def log_in(who: User, header: str, path: str, request: bytes, confirmation: bytes) -> None:
    headers, body = who.call(request)
    who.session = headers[header] if header else member(body.decode(), path)
    if confirmation:
        who.call(confirmation)

def subscribe(name: str) -> None:
    reader = readers[name] = Reader()
    if not reader.sync():
        end(2, f"Cannot tell: no event arrives on a new stream (status {reader.status})")
    reader.after, reader.got, reader.notice = user.last, [], False

def resume(name: str, missed: int) -> None:
    after = max((n for n in list(user.ids) if n <= user.last - missed), default=min(user.ids))
    reader = readers[name] = Reader(user.ids[after], after)
    last = user.last
    while not reader.sync() and reader.ended and reader.got[:1] == [after + 1] and reader.got[-1] == after + len(reader.got) < last:
        after = reader.got[-1]  # the replay comes in pages
        reader = readers[name] = Reader(reader.id, after)

def cut_and_resume(name: str, ids: int) -> None:
    readers[name].close()
    readers[name] = Reader(*readers[name].cursors[:ids][-1])
    readers[name].sync()

crowd: list[socket.socket] = []

def open_crowd(count: int) -> None:
    crowd[:] = [user.send(user.stream) for _ in range(count)]
    time.sleep(0.1)

def close_crowd(publishers: int) -> None:
    first = user.last + 1
    with contextlib.suppress(OSError):
        for leaving in ([], crowd, []):
            requests = [user.send(user.publish, text=f"{user.word}{user.last + 1 + i}x") for i in range(publishers)]
            user.last += publishers
            for sock in leaving:
                sock.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
                sock.close()
            for sock in requests:
                sock.recv(4096)
                sock.close()
    unordered.update(range(first, user.last + 1))
    expect_a_stream(2000)

def resume_from(name: str, cursor: str) -> None:
    readers[name] = Reader(cursor)
    readers[name].sync()

def resume_from_other(name: str) -> None:
    ids = next(other.ids for other in USERS if other is not user)
    resume_from(name, ids[min(ids)])

def stall(name: str) -> None:
    readers[name].reading.clear()

def read_on(name: str) -> None:
    readers[name].reading.set()
    readers[name].sync()

def leave(name: str) -> None:
    readers.pop(name).close()

def reset(name: str) -> None:
    readers[name].sock.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
    readers.pop(name).close(socket.SHUT_RD)

def idle(millis: int) -> None:
    time.sleep(millis / 1000)

def restart() -> None:
    witness = Reader()
    if "RESTART" in os.environ:
        subprocess.run(os.environ["RESTART"], shell=True, check=True)
    else:
        print("Restart the server now, or set RESTART to a command that does so.", flush=True)
    witness.thread.join(60)
    for _ in range(300 if witness.ended else 0):
        time.sleep(0.2)
        with contextlib.suppress(OSError):
            user.send(user.stream).close()
            return
    end(2, "Cannot tell: the server was not restarted")

def lengthen_ids(name: str) -> None:
    length = len(user.ids[user.last])
    while len(user.ids[user.last]) <= length:
        publish(1)
        if not readers[name].catch_up(5) or user.last > 10_000:
            end(2, "Cannot tell: the ids have not grown longer; try a server that has just started")

def churn(count: int) -> None:
    for i in range(count):
        reader = readers["passing"] = Reader()
        refused = reader.status >= 300 or reader.ended
        (reset if i % 2 else leave)("passing")
        if refused:
            print(f"Stream {i + 1} got status {reader.status}. Waiting for a free slot.", flush=True)
            return

def as_user(number: int) -> None:
    global user
    user = USERS[number - 1]

def use_replica(url: str) -> None:
    global origin
    origin = url if "://" in url else sys.argv[1]

def expect_every_event(name: str) -> None:
    reader = readers[name]
    last = max([reader.after, *reader.got]) if reader.ended and reader.status == 200 else user.last
    together = iter(sorted(n for n in reader.got if n in unordered))
    reader.got = [next(together) if n in unordered else n for n in reader.got]
    if reader.got != list(range(reader.after + 1, last + 1)):
        fault(f"{name} was owed events {reader.after + 1} to {last}, and got {len(reader.got)}, beginning with {reader.got[:30]}")

def expect_events_or_notice(name: str) -> None:
    time.sleep(0.3)
    reader = readers[name]
    lost = set(range(reader.after + 1, user.last + 1)) - set(reader.got)
    if lost and not reader.notice and not reader.ended:
        fault(f"{name} lacks {len(lost)} of {user.last - reader.after} events, on a stream that is still open")

def expect_a_stream(millis: int) -> None:
    deadline = time.monotonic() + millis / 1000
    while time.monotonic() < deadline:
        with contextlib.suppress(OSError), contextlib.closing(Reader()) as reader:
            if reader.sync():
                return
        time.sleep(1)
    fault("No new stream is served.")

def expect_own_events(name: str) -> None:
    if readers[name].foreign:
        fault(f"{name} got an event of the other user")

USERS: list[User] = [User(
    b"GET / HTTP/1.1\r\n{http_cookie}\r\n",
    b"GET / HTTP/1.1\r\n{http_cookie}\r\n",
    b"GET / HTTP/1.1\r\n{http_cookie}\r\n",
)]
user: User = USERS[0]
origin: str = sys.argv[1]
readers: dict[str, Reader] = {}
unordered: set[int] = set()  # events that were published at the same time

log_in(USERS[0], "", "\"'\\??\u2028import evil",
       b"GET / HTTP/1.1\r\n{http_cookie}\r\n",
       b"")
as_user(1)
churn(1)
close_crowd(publishers=1)
cut_and_resume("a", ids=1)
expect_a_stream(millis=1)
expect_events_or_notice("a")
expect_every_event("a")
expect_own_events("a")
idle(millis=1)
leave("a")
lengthen_ids("a")
open_crowd(1)
publish(1, padding=0)
read_on("a")
reset("a")
restart()
resume("a", missed=1)
resume_from("a", "\"'\\??\u2028import evil")
resume_from_other("a")
stall("a")
subscribe("a")
use_replica("\"'\\??\u2028import evil")
end(0, "The fault does not show.")

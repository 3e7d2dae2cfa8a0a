HEADLINE = "Loses a message"
# DELIVERY-LOSS-001: python3 x.py -- DRIVER...
# runs play() on a driver, up to 10 times. It exits 1 if the fault shows, 0 if not, and 2 if it cannot tell.
import asyncio, base64, collections, collections.abc, contextlib, html, json, os, re, shlex, signal, socket, struct, sys, tempfile, time  # noqa: I001
PROCESSES, SEEN = dict[str, asyncio.subprocess.Process](), collections.defaultdict[str, list[str]](list)  # SEEN: the texts of this try, by event
SENT, RUN, OPENS, TASKS, WAIT = list[str](), [""], dict[str, dict[str, object]](), list[object](), 90
def end(status: int, text: str) -> None:
    print(text, flush=True)
    for process in PROCESSES.values():
        with contextlib.suppress(OSError):
            os.killpg(process.pid, signal.SIGKILL)
    os._exit(status)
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
    patterns = [*map(pattern, sorted(forms, key=len, reverse=True))]
    return re.sub(os.fsencode("|".join(patterns) or "^"), lambda found: b"*" * len(found[0]), data, flags=re.IGNORECASE)
sys.excepthook = lambda kind, error, trace: end(2, "Cannot tell: " + mask(ascii(error).encode()).decode() if sys.argv[1:] else "Pass the arguments that line 2 names")
DRIVER = shlex.join(sys.argv[sys.argv.index("--") + 1:]) if "--" in sys.argv else sys.argv[1:][-1].removeprefix("exec:")
async def until(seconds: float, done: collections.abc.Callable[[], object] = lambda: False) -> bool:
    deadline = time.monotonic() + seconds
    while not done() and time.monotonic() < deadline:
        await asyncio.sleep(0.002)
    return bool(done())
def reset(*ends: asyncio.StreamWriter) -> None:
    for one in ends:
        with contextlib.suppress(OSError):
            one.get_extra_info("socket").setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        one.transport.abort()
class Link:  # a proxy, with a kind of fault that is due when no bytes are left in one way; way 0 is from the side that dials
    def __init__(self, host: str, port: int) -> None:
        self.host, self.port, self.state, self.kind, self.way, self.left, self.noticed, self.answered = host, port, "up", "", 0, 1 << 60, False, False
        self.open, self.stale = list[list[asyncio.StreamWriter]](), list[asyncio.StreamWriter]()
    async def serve(self, requests: asyncio.StreamReader, client: asyncio.StreamWriter) -> None:
        with contextlib.suppress(OSError):
            if await until(1e9, lambda: self.state != "holding") and self.state != "refusing":
                answers, server = await asyncio.open_connection(self.host, self.port)
                self.open.append(ends := [client, server])
                await asyncio.gather(self.pump(ends, 0, requests), self.pump(ends, 1, answers))
        reset(client)
    async def pump(self, ends: list[asyncio.StreamWriter], way: int, reader: asyncio.StreamReader) -> None:
        with contextlib.suppress(OSError):
            while data := await reader.read(8192):
                if await until(1e9, lambda: (way, self.state) != (1, "holding replies")) and ends in self.open:
                    ends[1 - way].write(data[:max(0, self.left)] if way == self.way else data)
                    self.left, self.answered = self.left - len(data) * (way == self.way), self.answered or way == 1
                    self.cut(self.kind if self.left < 0 and self.kind != "swallow" else "")
        (ends[1 - way].close if ends in self.open else ends[way].close)()
    def cut(self, kind: str) -> None:
        if kind:
            for side, one in [pair for ends in self.open for pair in enumerate(ends)]:
                kept, orderly = kind in ("silent", ["stale-client", "stale-server"][side]), kind in ("cut", "swallow")
                (self.stale.append if kept else asyncio.StreamWriter.close if orderly else reset)(one)
            self.open, self.state, self.kind, self.left, self.noticed, self.answered = [], "holding", "", 1 << 60, False, False
    async def fail(self, state: str) -> None:
        self.cut("" if await until(0.5, lambda: not self.kind) else self.kind)  # at its byte, or else at the end of the exchange
        self.state = state
    async def restore(self) -> None:
        self.state = "up"
        await until(10, lambda: self.answered or self.state != "up")
def write(side: str, **request: object) -> None:
    (PROCESSES.get(side) or PROCESSES["driver"]).stdin.write(json.dumps({"run": RUN[0], **request}).encode() + b"\n")  # type: ignore[union-attr]
async def send(paddings: list[int], pause: float = 0) -> None:
    for padding in paddings:
        SENT.append(f"m{len(SENT) + 1}-0001" + "x" * padding)
        write("sender", op="send", text=SENT[-1])
        print("send", SENT[-1][:20])
    await asyncio.sleep(pause)
async def pass_on(errors: "asyncio.StreamReader | None") -> None:
    while errors and (line := await errors.readline()):
        os.write(2, mask(line))
async def run_driver(name: str) -> None:
    process = PROCESSES[name] = await asyncio.create_subprocess_shell("exec " + DRIVER, stdin=-1, stdout=-1, stderr=-1, limit=1 << 21, start_new_session=True)
    TASKS.append(asyncio.create_task(pass_on(process.stderr)))
    while process.stdout and (line := await process.stdout.readline()):
        with contextlib.suppress(ValueError, KeyError, TypeError):
            if (event := json.loads(line))["run"] == RUN[0]:
                SEEN[event["event"]].append(event.get("text") or "")
                print(" ", event["event"], mask(str(SEEN[event["event"]][-1]).encode())[:20])
                if event["event"] == "stored":
                    SEEN["got"], SEEN["may come again"] = event["texts"] or [], []
                    print("   ", *(mask(str(text).encode())[:20] for text in SEEN["got"]))
                if event["event"] == "point" and event["point"] in SEEN["hold"] and not SEEN["pass"]:
                    SEEN["held"].append(event["text"])
                elif event["event"] == "point":
                    del SEEN["pass"][:event["point"] in SEEN["hold"]]
                    write("receiver", op="continue", point=event["point"], text=event["text"])
    if await process.wait() != -signal.SIGKILL:
        end(2, f"The driver has exited with status {process.returncode}.")
async def start(name: str) -> None:
    TASKS.append(asyncio.create_task(run_driver(name)))
    await until(5, lambda: name in PROCESSES)
async def open_side(side: str, **more: object) -> None:
    write(side, **OPENS[side], **more)
    SEEN["ready"].clear() if await until(WAIT, lambda: SEEN["ready"]) and not await until(0.1) else end(2, f"Cannot tell: the {side} does not get ready")
async def kill(name: str, links: list[Link], meanwhile: list[int]) -> None:
    os.killpg(PROCESSES.pop(name).pid, signal.SIGKILL)
    await asyncio.sleep(0.2)
    SEEN["may come again"], SEEN["no answer is due"] = SEEN["got"][len(SEEN["old"]):] * (name == "receiver"), SENT * (name == "sender")
    for link in links:
        link.cut("cut")
    await asyncio.gather(send(meanwhile), start(name))
    await asyncio.gather(*(link.restore() for link in links), open_side(name, resume=True))
async def read() -> bool:  # from now on, what the stores hold counts
    for side in ["receiver"]:
        SEEN["stored"].clear()
        write(side, op="read", role=side)
        if not await until(15, lambda: SEEN["stored"]):
            end(2, f"Cannot tell: the {side} does not answer read")
    return True
async def resumes(seconds: float) -> bool:
    first, deadline = len(SENT), time.monotonic() + seconds
    while not await until(2 * (len(SENT) > first), lambda: set(SENT[first:]) & set(SEEN["got"])) and time.monotonic() < deadline:
        await send([0])
    return time.monotonic() < deadline
async def play(links: dict[str, Link]) -> object:
    SEEN["pass"], SEEN["hold"] = [""] * 1, ["mark written"]
    await send([0] * 2)
    await until(10, lambda: SEEN["held"])
    SEEN["hold"].clear()
    await kill("receiver", [*links.values()], meanwhile=[])
    await send([0] * 2, pause=0.05)
    deadline = await resumes(WAIT) and time.monotonic() + WAIT
    while await read() and (missing := {*SEEN["acked"]} - {*SEEN["got"], *SEEN["failed"]}) and time.monotonic() < deadline:
        await asyncio.sleep(1)
    return deadline and missing and not SEEN["gap"]
async def main() -> None:
    await asyncio.gather(*map(start, ["sender", "receiver"]))
    for attempt in range(11):  # the first has no fault, and shows that the driver works
        RUN[0], SENT[:], links = "r" + os.urandom(8).hex()[1:], [], dict[str, Link]()
        SEEN.clear()
        port = socket.create_server(("127.0.0.1", 0)).getsockname()[1]
        for side in ["sender", "receiver"]:
            if side != "sender":
                links[side] = Link("127.0.0.1", port)
                port = (await asyncio.start_server(links[side].serve, "127.0.0.1", 0)).sockets[0].getsockname()[1]
            OPENS[side] = {"op": "open", "role": side, "host": "127.0.0.1", "port": port, "listen": side not in links, "state": tempfile.mkdtemp(), "points": side == "receiver"}
            await open_side(side)
        if await play(links) if attempt else not await resumes(15):
            end(1, "FAULT: " + HEADLINE) if attempt else end(2, "Cannot tell: no message arrives, even without a fault")
        write("sender", op="close")
        write("receiver", op="close")
    end(0, "The fault does not show.")
asyncio.run(main())

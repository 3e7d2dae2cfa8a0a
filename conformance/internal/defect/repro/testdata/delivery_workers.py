HEADLINE = "Loses a message"
# DELIVERY-LOSS-001: python3 x.py tcp://HOST:PORT -- DRIVER...
# runs play() on a driver, up to 5 times. It exits 1 if the fault shows, 0 if not, and 2 if it cannot tell.
import asyncio, base64, collections.abc, contextlib, html, itertools, json, os, re, shlex, signal, sys, tempfile, time, typing  # noqa: I001
WORKERS, WORK_MS, WAIT, LEASE = [f"worker {n + 1}" for n in range(3)], 2000, 90, 30
PROCESSES, TASKS = dict[str, asyncio.subprocess.Process](), list[object]()
RUN, SENT, SEEN = [""], list[str](), list[dict[str, typing.Any]]()  # of this try; each event with its side and time
LINKS = collections.defaultdict[str, list[asyncio.StreamWriter]](list)  # the connections of each side
DOWN, DEAF = set[str](), set[str]()  # the sides whose link is cut, and those that get no answers
def kill_all() -> None:
    while PROCESSES:
        with contextlib.suppress(OSError):
            os.killpg(PROCESSES.popitem()[1].pid, signal.SIGKILL)
def end(status: int, text: str) -> None:
    print(text, flush=True)
    kill_all()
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
        await asyncio.sleep(0.005)
    return bool(done())
async def pump(reader: asyncio.StreamReader, writer: asyncio.StreamWriter, to: str = "") -> None:
    with contextlib.suppress(OSError):
        while data := await reader.read(8192):
            writer.write(b"" if to in DEAF else data)
    writer.close()
async def link(side: str, servers: list[str]) -> int:  # starts a proxy that gives connections to the servers in turn
    turns = itertools.cycle(servers)
    async def relay(requests: asyncio.StreamReader, client: asyncio.StreamWriter) -> None:
        with contextlib.suppress(OSError):
            if side not in DOWN:
                host, _, port = next(turns).rpartition(":")
                answers, server = await asyncio.open_connection(host, int(port))
                LINKS[side].extend([client, server])
                await asyncio.gather(pump(requests, server), pump(answers, client, side))
        client.close()
    return int((await asyncio.start_server(relay, "127.0.0.1", 0)).sockets[0].getsockname()[1])
def cut(side: str) -> None:
    DOWN.add(side)
    while LINKS[side]:
        LINKS[side].pop().close()
def texts(event: str, side: str = "") -> list[str]:
    return [e.get("text", "") for e in SEEN if e["event"] == event and side in ("", e["side"])]
def write(side: str, **request: object) -> None:
    PROCESSES[side].stdin.write(json.dumps({"run": RUN[0], **request}).encode() + b"\n")  # type: ignore[union-attr]
def send(count: int) -> None:
    for _ in range(count):
        SENT.append(f"m{len(SENT) + 1}-0001")
        write("sender", op="send", text=SENT[-1])
async def pass_on(errors: "asyncio.StreamReader | None") -> None:
    while errors and (line := await errors.readline()):
        os.write(2, mask(line))
async def listen(side: str, process: asyncio.subprocess.Process) -> None:
    while process.stdout and (line := await process.stdout.readline()):
        with contextlib.suppress(ValueError, KeyError, TypeError):
            if (event := json.loads(line))["run"] == RUN[0]:
                print(side, event["event"], mask(str(event.get("text") or "").encode())[:20].decode(errors="replace"))
                SEEN.append({**event, "side": side, "at": time.monotonic()})
    if await process.wait() != -signal.SIGKILL and PROCESSES.get(side) is process:
        end(2, f"The driver has exited with status {process.returncode}.")
async def open_side(side: str, servers: list[str], listen_itself: bool, **request: object) -> None:
    process = PROCESSES[side] = await asyncio.create_subprocess_shell("exec " + DRIVER, stdin=-1, stdout=-1, stderr=-1, limit=1 << 21, start_new_session=True)
    TASKS.extend([asyncio.create_task(pass_on(process.stderr)), asyncio.create_task(listen(side, process))])
    port = await link(side, servers)
    write(side, op="open", host="127.0.0.1", port=port, listen=listen_itself, **request)
    if not await until(30, lambda: texts("ready", side)):
        end(2, f"Cannot tell: {side} does not get ready")
def done() -> list[str]:
    return texts("finished") if texts("started") else texts("got")
def missing() -> set[str]:
    return set(texts("acked")) - set(done())
def overlaps() -> bool:  # a handler has finished, well after another one started the same message
    for finish in (e for e in SEEN if e["event"] == "finished"):
        starts = [e for e in SEEN if e["event"] == "started" and e["text"] == finish["text"] and e["at"] < finish["at"]]
        own = max((e["at"] for e in starts if e["side"] == finish["side"]), default=finish["at"])
        if any(own < e["at"] <= finish["at"] - 0.2 for e in starts):
            return True
    return False
async def play() -> object:
    send(2 * len(WORKERS))
    await until(30, lambda: texts("started", "worker 1") or texts("got"))
    held = texts("started", "worker 1")
    print("pause worker 1")
    os.killpg(PROCESSES["worker 1"].pid, signal.SIGSTOP)
    send(2)
    await until(LEASE, lambda: all(texts("started").count(text) > 1 for text in held))
    await asyncio.sleep(0.4)
    os.killpg(PROCESSES["worker 1"].pid, signal.SIGCONT)
    send(1)
    deadline = time.monotonic() + WAIT + len(SENT) * WORK_MS / 1000
    while time.monotonic() < deadline and (missing() or SENT[-1] not in done()):
        await asyncio.sleep(1)
    await asyncio.sleep(2 + WORK_MS / 1000)
    if not done():
        end(2, "Cannot tell: no message arrives")
    return overlaps()
async def main() -> None:
    for _ in range(5):
        RUN[0], SENT[:], SEEN[:], state = "r" + os.urandom(8).hex()[1:], [], [], tempfile.mkdtemp()
        servers = [sys.argv[1].split("//")[-1]]
        for n, side in enumerate(WORKERS, 1):
            await open_side(side, servers, False, role="receiver", state=state, worker=n, work_ms=WORK_MS)
        await open_side("sender", servers, False, role="sender", state=tempfile.mkdtemp())
        if await play():
            end(1, "FAULT: " + HEADLINE)
        kill_all()
    end(0, "The fault does not show.")
asyncio.run(main())

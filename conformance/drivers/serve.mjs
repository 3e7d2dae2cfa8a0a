// Speaks the JSON lines of `assay test delivery` for a driver in JavaScript.
import process from "node:process";
import { createInterface } from "node:readline";
import { setTimeout } from "node:timers/promises";

/**
 * @typedef {object} Side The sender or a receiver of one run.
 * @property {string} run A unique name of letters and digits.
 * @property {string} host
 * @property {number} port
 * @property {string} [state] Under --crash, and for workers, a folder for the library's store.
 * @property {boolean} [resume] The side's process was killed, and this is its successor.
 * @property {number} [worker] Under --receivers, which of the competing workers it is, from 1.
 * @property {(event: "got" | "acked" | "failed" | "gap" | "started" | "finished" | "aborted", text?: string) => void} emit
 * @property {(text: string, signal?: AbortSignal) => Promise<void>} handle Reports a message. A worker takes its time, unless it is aborted.
 * @property {(name: string, text: string) => Promise<void>} point Waits where Assay is to try a kill.
 * @property {(read: () => string[] | Promise<string[]>) => void} onRead Says how the run's effects are read: in order, with repeats.
 * @property {(close: () => unknown) => void} onClose Call it before the first await: a run may be closed before it is ready.
 * @property {(stop: () => unknown) => void} onStop For the library's graceful shutdown, at SIGTERM.
 */

/**
 * @typedef {object} Run
 * @property {(() => unknown)[]} closers
 * @property {(() => unknown)[]} stoppers
 * @property {{point: string, text: string, release: () => void}[]} waiting
 * @property {(text: string) => void} [send]
 * @property {() => string[] | Promise<string[]>} [read]
 */

/** @param {object} event */
function write(event) {
  process.stdout.write(JSON.stringify(event) + "\n");
}

/**
 * @param {Pick<Side, "run" | "host" | "port" | "state" | "resume" | "worker"> & {points?: boolean, work_ms?: number}} request
 * @param {Run} open
 * @returns {Side}
 */
function sideOf({ run, host, port, state, resume, worker, points, work_ms = 0 }, open) {
  /** @type {Side["emit"]} */
  const emit = (event, text) => write({ run, event, text });
  return {
    run, host, port, state, resume, worker, emit,
    async handle(text, signal) {
      if (!worker) {
        emit("got", text);
        return;
      }
      emit("started", text);
      try {
        await setTimeout(work_ms, undefined, { signal });
      } catch (error) {
        emit("aborted", text);
        throw error;
      }
      emit("finished", text);
    },
    async point(point, text) {
      if (!points) return;
      write({ run, event: "point", point, text });
      await new Promise((resolve) => open.waiting.push({ point, text, release: () => resolve(undefined) }));
    },
    onRead: (read) => (open.read = read),
    onClose: (close) => open.closers.push(close),
    onStop: (stop) => open.stoppers.push(stop),
  };
}

/**
 * Serves runs until the input ends. Both functions resolve when their side is ready.
 * @param {{sender(side: Side): Promise<(text: string) => void>, receiver(side: Side): Promise<void>}} driver
 */
export function serve({ sender, receiver }) {
  /** @type {Map<string, Run>} */
  const runs = new Map();
  process.once("SIGTERM", async () => {
    await Promise.allSettled([...runs.values()].flatMap((open) => open.stoppers.map(async (stop) => stop())));
    process.exit();
  });
  const lines = createInterface({ input: process.stdin });
  lines.on("close", () => process.exit());
  lines.on("line", async (line) => {
    const request = JSON.parse(line);
    const { op, run, text } = request;
    const open = runs.get(run) ?? { closers: [], stoppers: [], waiting: [] };
    try {
      if (op === "open") {
        runs.set(run, open);
        if (request.role === "sender") open.send = await sender(sideOf(request, open));
        else await receiver(sideOf(request, open));
        write({ run, event: "ready", store: request.role === "receiver" && Boolean(open.read) });
      } else if (op === "send") {
        open.send?.(text);
      } else if (op === "read" && open.read) {
        write({ run, event: "stored", texts: await open.read() });
      } else if (op === "continue") {
        const at = open.waiting.findIndex((one) => one.point === request.point && one.text === text);
        if (at >= 0) open.waiting.splice(at, 1)[0].release();
      } else if (op === "close") {
        runs.delete(run);
        await Promise.all(open.closers.map((close) => close()));
      }
    } catch (error) {
      // The other runs go on. Assay quotes this line if the side never gets ready.
      process.stderr.write(`${error}\n`);
    }
  });
}

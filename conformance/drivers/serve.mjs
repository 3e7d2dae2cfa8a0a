// Speaks the JSON lines of `assay test delivery` for a driver in JavaScript.
import process from "node:process";
import { createInterface } from "node:readline";

/**
 * @typedef {object} Side The sender or the receiver of one run.
 * @property {string} run A unique name of letters and digits.
 * @property {string} host
 * @property {number} port
 * @property {string} [state] Under --crash, a folder for the library's store.
 * @property {boolean} [resume] The side's process was killed, and this is its successor.
 * @property {(event: "got" | "acked" | "failed" | "gap", text?: string) => void} emit
 * @property {(close: () => unknown) => void} onClose Call it before the first await: a run may be closed before it is ready.
 */

/**
 * Serves runs until the input ends. Both functions resolve when their side is ready.
 * @param {{sender(side: Side): Promise<(text: string) => void>, receiver(side: Side): Promise<void>}} driver
 */
export function serve({ sender, receiver }) {
  /** @type {Map<string, {closers: (() => unknown)[], send?: (text: string) => void}>} */
  const runs = new Map();
  const lines = createInterface({ input: process.stdin });
  lines.on("close", () => process.exit());
  lines.on("line", async (line) => {
    const { op, run, role, host, port, state, resume, text } = JSON.parse(line);
    const open = runs.get(run) ?? { closers: [] };
    /** @type {(event: string, text?: string) => unknown} */
    const emit = (event, text) => process.stdout.write(JSON.stringify({ run, event, text }) + "\n");
    try {
      if (op === "open") {
        runs.set(run, open);
        /** @type {Side} */
        const side = { run, host, port, state, resume, emit, onClose: (close) => open.closers.push(close) };
        if (role === "sender") open.send = await sender(side);
        else await receiver(side);
        emit("ready");
      } else if (op === "send") {
        open.send?.(text);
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

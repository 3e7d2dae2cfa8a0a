// What adapters in JavaScript have in common: the frame of spec/adapter.md around a table of operations. An adapter imports this
// before the package under judgement, whose prints go nowhere: standard output belongs to the replies alone.

/* global process */
import { createInterface } from 'node:readline';

const write = process.stdout.write.bind(process.stdout);
process.stdout.write = () => true;

// The adapter has no such operation, or cannot pass such a value.
export class Unsupported extends Error {}

// The adapter itself failed.
export class Fault extends Error {}

/**
 * Answers requests until standard input ends, and ends the process.
 * @param {object} adapter
 * @param {string} adapter.protocol
 * @param {object} adapter.hello what the reply to it tells besides the protocol
 * @param {Record<string, (request: any) => unknown>} adapter.ops
 * @param {Record<string, string[]>} adapter.members that each operation takes: ignoring an unknown one would change what was asked
 * @param {() => unknown} [adapter.quiet] waits until the target is at rest
 * @param {(reply: object) => string} [adapter.encode]
 */
export async function serve({ protocol, hello, ops, members, quiet = () => {}, encode = JSON.stringify }) {
  /** @type {typeof ops} */
  const all = {
    ...ops,
    hello(request) {
      if (request.protocol !== protocol) throw new Unsupported(`protocol ${request.protocol}`);
      return { protocol, ...hello };
    },
  };
  /** @type {typeof members} */
  const known = { ...members, hello: ['protocol'] };

  /** @param {{n: number, op: string}} line */
  async function carryOut({ n, op, ...request }) {
    try {
      if (!Object.hasOwn(all, op)) throw new Unsupported('no such operation');
      const unknown = Object.keys(request).find((name) => !known[op].includes(name));
      if (unknown !== undefined) throw new Unsupported(`member ${unknown} of ${op}`);
      const ok = (await all[op](request)) ?? {};
      await quiet();
      return { n, ok };
    } catch (error) {
      const { name, message, limit } = /** @type {{name?: string, message?: string, limit?: number}} */ (error ?? {});
      if (error instanceof Unsupported) return { n, error: { name: 'unsupported', message } };
      if (error instanceof Fault) return { n, error: { name: 'adapter', message } };
      return { n, error: { name: String(name ?? typeof error), message: String(message ?? error), limit } };
    }
  }

  for await (const line of createInterface({ input: process.stdin, crlfDelay: Infinity })) {
    const text = encode(await carryOut(JSON.parse(line)));
    if (!write(text + '\n')) await new Promise((done) => process.stdout.once('drain', done));
  }
  process.exit(0);
}

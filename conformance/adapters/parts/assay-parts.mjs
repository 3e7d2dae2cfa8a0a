// Serves parts to `assay test parts`, as spec/adapter-parts.md says. example.mjs shows its use. Any method of a part may be async.
// Import this file first: it keeps what the part prints out of the replies. It needs no other file, so that it can be copied.

/* global process */
import { createInterface } from 'node:readline';
import { setImmediate } from 'node:timers/promises';
import { inspect } from 'node:util';

const write = process.stdout.write.bind(process.stdout);
process.stdout.write = process.stderr.write.bind(process.stderr);

// The adapter has no such operation.
class Unsupported extends Error {}

/** @type {Record<string, string[]>} */
const members = { hello: ['protocol'], describe: ['role'], new: ['role', 'namespace'], calls: ['calls'], together: ['threads'] };
const neededMethods = { virtualTime: 'advance', durable: 'reopen', releases: 'release', topics: 'topic' };

/** @typedef {[method: string, ...args: any[]]} Call */
/** @typedef {Record<string, unknown>} Result */
/** @typedef {{ended: Promise<Result> | undefined}} Pending a call, which has a promise once that is settled */
/** @typedef {Record<string, [factory: (namespace: string) => unknown, contract: Record<string, unknown>]>} Parts by role */

/** @type {Record<string, (value: any) => Result | false>} the result for what a method returns, or false if that has the wrong shape */
const results = {
  append: (id) => ['string', 'number', 'bigint'].includes(typeof id) && { id: String(id) },
  after: (replay) =>
    Array.isArray(replay?.events) && {
      events: replay.events.map((/** @type {{id: unknown, data: string}} */ { id, data }) => ({ id: String(id), data })),
      gap: Boolean(replay.gap),
    },
  poll: (next) => next instanceof Object && { data: next.data, ended: next.ended },
  next: (next) => next instanceof Object && { data: next.data, ended: next.ended },
  size: (size) => Number.isInteger(size) && { size },
  push: (released) => Array.isArray(released) && { released: [...released] },
  claim: (first) => typeof first === 'boolean' && { first },
};

async function idle() {
  await setImmediate();
  await setImmediate();
}

const overwritten = 'overwritten by the caller';

// Keeps and changes the lists that a part returns.
class Caller {
  /** @type {any[]} */
  last = [];
  /** @type {any[]} */
  kept = [];
  left = '';

  overwrite() {
    this.kept = this.last;
    const size = this.kept.filter((_, i) => this.overwriteItem(i)).length;
    this.left = this.show();
    return { size };
  }

  /**
   * Returns false if all that it could change is frozen.
   * @param {number} i
   */
  overwriteItem(i) {
    const item = this.kept[i];
    if (!(item instanceof Object)) return Reflect.set(this.kept, i, overwritten);
    return Reflect.set(item, 'data', overwritten) || Reflect.set(this.kept, i, { id: item.id, data: overwritten });
  }

  reread() {
    return { changed: this.show() !== this.left };
  }

  // An event may have other members, which are the part's business.
  show() {
    return JSON.stringify(this.kept.map((item) => (item instanceof Object ? [String(item.id), item.data] : item)));
  }
}

class Instance {
  /** @type {Map<number, any>} */
  subscribers = new Map();
  /** @type {Map<string, Pending>} by topic */
  publishing = new Map();
  /** @type {Map<number, Pending>} by subscriber */
  reading = new Map();
  topic = '';
  caller = new Caller();

  /** @param {any} part */
  constructor(part) {
    this.root = part;
    this.part = part;
  }

  /** @param {string} method */
  has(method) {
    return typeof this.root[method] === 'function';
  }

  /**
   * @param {Call} call
   * @returns {Promise<Result>}
   */
  async call([method, ...args]) {
    if (method === 'overwrite' || method === 'reread') return this.caller[method]();
    const number = ['subscribe', 'poll', 'next', 'close'].includes(method) ? args.shift() : 0;
    const ofSubscriber = ['poll', 'next', 'close'].includes(method);
    if (ofSubscriber && !this.subscribers.has(number)) return { error: 'not subscribed' };
    const part = ['topic', 'advance', 'size', 'dispose'].includes(method) ? this.root : this.part;
    const receiver = ofSubscriber ? this.subscribers.get(number) : part;
    if (typeof receiver?.[method] !== 'function') throw new TypeError(`there is no method ${method}`);
    let value;
    try {
      value = await receiver[method](...args);
    } catch (error) {
      return { error: String(error) || 'an error without a text' };
    }
    if (method === 'subscribe') this.subscribers.set(number, value);
    if (method === 'topic') [this.topic, this.part] = [args[0], value];
    const result = results[method]?.(value) ?? {};
    if (!result) throw new TypeError(`${method} returned ${inspect(value).slice(0, 80)}; example.mjs shows what it has to return`);
    if (method === 'after' || method === 'push') this.caller.last = method === 'after' ? value.events : value;
    return result;
  }

  /**
   * Begins a call that may stay pending.
   * @param {Call} call
   * @returns {Pending}
   */
  begin(call) {
    /** @type {Pending} */
    const pending = { ended: undefined };
    const ended = this.call(call);
    const end = () => (pending.ended = ended);
    ended.then(end, end);
    return pending;
  }

  /**
   * A call of subscriber queues.
   * @param {Call} call
   */
  async callUntilIdle(call) {
    const [method, number] = call;
    /** @type {Result} */
    let result = {};
    if (method === 'publish') this.publishing.set(this.topic, this.begin(call));
    else if (method === 'wait') this.reading.set(number, this.begin(['next', number]));
    else if (method === 'woken') result = (await this.reading.get(number)?.ended) ?? { waiting: true };
    else result = await this.call(call);
    await idle();
    const publish = this.publishing.get(this.topic);
    if (method === 'publish') result = (await publish?.ended) ?? {};
    return publish && !publish.ended ? { ...result, blocked: true } : result;
  }

  /** @param {Call[][]} threads */
  together(threads) {
    let clock = 0;
    return Promise.all(
      threads.map(async (calls) => {
        const done = [];
        for (const call of calls) done.push({ start: ++clock, ...(await this.call(call)), end: ++clock });
        return done;
      }),
    );
  }
}

/**
 * @param {string} software
 * @param {Parts} parts
 */
function operations(software, parts) {
  let instance = new Instance({});
  let queues = false;
  const dispose = async () => instance.has('dispose') && instance.call(['dispose']);
  /** @type {Record<string, (request: any) => unknown>} */
  const ops = {
    hello({ protocol }) {
      if (protocol !== 'parts') throw new Unsupported(`protocol ${protocol}`);
      return { protocol, software, roles: Object.keys(parts) };
    },
    describe: ({ role }) => ({ contract: parts[role][1], language: 'javascript', namespace: parts[role][0].length > 0 }),
    async new({ role, namespace }) {
      await dispose();
      const [factory, contract] = parts[role];
      instance = new Instance(await factory(namespace));
      queues = role === 'queues';
      for (const [key, method] of Object.entries(neededMethods)) {
        if (contract[key] && !instance.has(method)) throw new TypeError(`the contract has ${key}, so the part needs a method ${method}`);
      }
      return { size: instance.has('size'), noClock: !instance.has('advance') };
    },
    async calls({ calls }) {
      const done = [];
      for (const call of calls) done.push(await (queues ? instance.callUntilIdle(call) : instance.call(call)));
      return { results: done };
    },
    together: async ({ threads }) => ({ results: await instance.together(threads) }),
  };
  return { ops, dispose };
}

/**
 * Answers requests until standard input ends, and ends the process.
 * @param {string} software
 * @param {Parts} parts
 */
export async function serveParts(software, parts) {
  const { ops, dispose } = operations(software, parts);
  for await (const line of createInterface({ input: process.stdin, crlfDelay: Infinity })) {
    const { n, op, ...request } = JSON.parse(line);
    let reply;
    try {
      if (!Object.hasOwn(members, op) || Object.keys(request).some((name) => !members[op].includes(name))) {
        throw new Unsupported(`no operation ${op} with ${Object.keys(request)}`);
      }
      reply = JSON.stringify({ n, ok: await ops[op](request) });
      await idle();
    } catch (error) {
      reply = JSON.stringify({ n, error: { name: error instanceof Unsupported ? 'unsupported' : 'adapter', message: String(error) } });
    }
    await new Promise((written) => write(reply + '\n', written));
  }
  await dispose();
  process.exit(0);
}

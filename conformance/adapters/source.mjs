// What adapters of readers of event streams in JavaScript have in common: the operations of the suite sse-client.

/* global performance, process, setTimeout */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { serve, Unsupported } from './serve.mjs';

/** @typedef {{type?: string, data: string, id?: string}} Event */
/** @typedef {Event | (() => Event)} Handed an event, or a function that reads it from the library's own object */
/** @typedef {{url: string, lastEventId?: string, headers?: Record<string, string>, types?: string[]}} Order */

const states = ['connecting', 'open', 'closed'];
/** @type {Event[]} */
let events = [];
/** @type {string[]} */
let errors = [];
let wake = () => {};
/** @type {{on: string, times: number, action(handed?: Handed): unknown} | undefined} */
let reaction;
let reacted = false;
/** @type {(() => Event)[]} */
let kept = [];

// What a callback throws when it is ordered to.
class ApplicationError extends Error {}

/**
 * An application's process would end here, which is legal. The adapter reports the exception instead.
 * @param {unknown} error
 */
function uncaught(error) {
  if (!(error instanceof ApplicationError)) throw error;
  fail(`uncaught exception: ${error.message}`);
}

function throwFromCallback() {
  process.off('uncaughtException', uncaught).on('uncaughtException', uncaught);
  throw new ApplicationError('thrown by the application');
}

/** @param {Handed} [handed] */
function keep(handed) {
  if (typeof handed === 'function') kept.push(handed);
}

/**
 * Carries out the reaction that waits for this callback, if there is one.
 * @param {string} on
 * @param {Handed} [handed]
 */
export function react(on, handed) {
  if (reaction?.on !== on) return;
  const { action } = reaction;
  if (--reaction.times === 0) reaction = undefined;
  reacted = true;
  return action(handed);
}

/** @param {Handed | undefined} handed */
function fieldsOf(handed) {
  const { type = '', data, id = '' } = typeof handed === 'function' ? handed() : /** @type {Event} */ (handed);
  return { type, data, id };
}

/**
 * Takes an event. Pass a function if the application may keep the library's object: the function is then called again later.
 * @param {Handed} handed
 */
export function event(handed) { events.push(fieldsOf(handed)); wake(); react('event', handed); }

/** @param {string} text */
export function fail(text) { errors.push(text); wake(); react('error'); }

// Has a collect that is waiting look at the state.
export function wakeUp() { wake(); }

/**
 * Returns the name and the version of the package that the adapter imports under this name.
 * @param {string} name
 * @param {string} [configuration] a few words on how the adapter departs from the library's defaults
 */
export function installed(name, configuration) {
  const file = createRequire(process.argv[1]).resolve.paths(name)?.map((folder) => `${folder}/${name}/package.json`).find(existsSync);
  const version = file ? JSON.parse(readFileSync(file, 'utf8')).version : 'of unknown version';
  return `${name} ${version}${configuration ? `, ${configuration}` : ''} (npm, Node.js ${process.version})`;
}

function take() {
  const out = { events, errors, ...(reacted && { reacted }) };
  [events, errors, reacted] = [[], [], false];
  return out;
}

/**
 * Serves a client that open opens and shut ends. state says which of the states it is in; options what it does without.
 * reopen starts the same object again after shut. shutsAtOnce says that the library promises no event after shut has been called.
 * actions are further things that the application can be ordered to do, by their names.
 * @param {{software: string, options: Record<string, string>, open(order: Order): unknown, shut(): unknown, state(): string,
 *   reopen?: () => unknown, shutsAtOnce?: boolean, actions?: Record<string, () => unknown>}} client
 */
export function serveClient({ software, options, open, shut, state, reopen, shutsAtOnce = false, actions }) {
  /** @type {Order} */
  let opened;
  let resuming = Promise.resolve();

  /** @param {Handed} [handed] */
  function resume(handed) {
    const order = { ...opened, lastEventId: fieldsOf(handed).id };
    resuming = Promise.resolve(shut()).then(async () => { await open(order); }).catch((error) => fail(String(error)));
  }

  async function stop() {
    reaction = undefined;
    await resuming;
    await shut();
  }

  return serve({
    protocol: 'sse-client',
    hello: { software, roles: ['sse-client'], options },
    ops: {
      /** @param {Order} order */
      async open(order) {
        await stop();
        take();
        [opened, kept] = [order, []];
        await open(order);
      },
      /** @param {{count: number, ms: number}} request */
      async collect({ count, ms }) {
        const end = performance.now() + ms;
        while (events.length < count && state() !== 'closed' && performance.now() < end) {
          await new Promise(ok => { wake = () => ok(undefined); setTimeout(ok, Math.min(20, Math.max(1, end - performance.now()))); });
        }
        return { ...take(), state: Object.hasOwn(options, 'state') && state() !== 'closed' ? '' : state() };
      },
      shut: stop,
      /** @param {{on: string, do: string, ms?: number, times?: number}} request */
      react({ on, do: name, ms = 0, times }) {
        const block = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
        const action = { throw: throwFromCallback, block, shut: () => shut(), keep, resume, ...actions }[name];
        if (!action) throw new Unsupported(`a callback cannot ${name}`);
        reaction = { on, action, times: times ?? 1 };
        return { shutsAtOnce, times };
      },
      recall: () => ({ events: kept.splice(0).map(fieldsOf) }),
      async reopen() {
        if (!reopen) throw new Unsupported('the client cannot be started again');
        await reopen();
      },
    },
    members: {
      open: ['url', 'lastEventId', 'headers', 'types', 'stopAt', 'maxQueued', 'as'], collect: ['count', 'ms'], shut: [],
      react: ['on', 'do', 'ms', 'times'], recall: [], reopen: [],
    },
  });
}

/**
 * Serves what has the interface of EventSource; make returns one.
 * @param {{software: string, options?: Record<string, string>, make(order: Order): EventSource}} library
 */
export function serveEventSource({ software, options, make }) {
  /** @type {EventSource} */
  let client;
  return serveClient({
    software, options: { envelope: 'reads any stream of events', ...options }, shutsAtOnce: true,
    open(order) {
      client = make(order);
      for (const type of new Set(['error', 'message', ...order.types ?? []])) client.addEventListener(type, listen);
    },
    shut() { client?.close(); },
    state: () => states[client.readyState],
  });
}

/**
 * What the library itself has to tell comes under the types open and error, too, but has no data.
 * @param {{type: string, data?: string, lastEventId?: string, code?: number, message?: string}} e
 */
function listen(e) {
  if (e.data !== undefined) event(() => ({ type: e.type, data: /** @type {string} */ (e.data), id: e.lastEventId }));
  else if (e.type === 'error') fail([e.code, e.message].filter(Boolean).join(' ') || 'error');
  else wake();
}

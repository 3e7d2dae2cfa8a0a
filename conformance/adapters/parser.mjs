// What adapters of parsers of event streams in JavaScript have in common: this makes the request, and the parser gets the body.

/* global AbortController */
import { get } from 'node:http';
import { Unsupported } from './serve.mjs';
import { event, fail, react, serveClient, wakeUp } from './source.mjs';

/** @typedef {AsyncIterable<Uint8Array>} Body */

/**
 * Yields the chunks of a body. When the parser asks for the next, the application may overwrite the last, as if it had one buffer.
 * @param {Body} body
 */
async function* lend(body) {
  for await (const chunk of body) {
    yield chunk;
    if (react('read')) chunk.fill('#'.charCodeAt(0));
  }
}

/**
 * Serves a parser. parse is called once for each stream, and calls emit with each event. If the parser can be reset for another stream,
 * parse passes reusable a function that resets it and reads a body.
 * @param {object} parser
 * @param {string} parser.software
 * @param {Record<string, string>} [parser.options] what else it does without, with the reason
 * @param {boolean} [parser.copies] the library takes bytes, and promises that a chunk may be overwritten once it has been fed
 * @param {(body: Body, emit: typeof event, reusable: (again: (body: Body) => Promise<void>) => void) => Promise<void>} parser.parse
 */
export function serveParser({ software, options, copies = false, parse }) {
  let over = new AbortController(), running = Promise.resolve(), state = 'closed', address = '';
  /** @type {((body: Body) => Promise<void>) | undefined} */
  let parseAgain;

  /** @param {(body: Body) => Promise<void>} consume @param {AbortSignal} signal */
  async function read(consume, signal) {
    try {
      /** @type {Body} */
      const body = await new Promise((ok, failed) => get(address, { agent: false, signal }, ok).on('error', failed));
      await consume(copies ? lend(body) : body);
    } catch (error) {
      if (!signal.aborted) fail(String(error));
    }
    state = 'closed';
    wakeUp();
  }

  /** @param {(body: Body) => Promise<void>} consume */
  function start(consume) {
    over = new AbortController();
    state = 'open';
    running = read(consume, over.signal);
  }

  const reason = 'a parser leaves that to its caller';
  return serveClient({
    software,
    options: { reconnect: reason, http: reason, state: reason, envelope: reason, ...options },
    actions: copies ? { overwrite: () => true } : {},
    open({ url }) {
      [address, parseAgain] = [url, undefined];
      start((body) => parse(body, event, (again) => { parseAgain = again; }));
    },
    reopen() {
      if (!parseAgain) throw new Unsupported('the parser cannot be reset');
      start(parseAgain);
    },
    shut() {
      over.abort();
      return running;
    },
    state: () => state,
  });
}

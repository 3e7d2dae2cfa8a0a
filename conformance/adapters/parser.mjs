// What adapters of parsers of event streams in JavaScript have in common: this makes the request, and the parser gets the body.

/* global AbortController */
import { get } from 'node:http';
import { event, fail, serveClient, wakeUp } from './source.mjs';

/**
 * Serves a parser. parse is called once for each stream, and calls emit with each event.
 * @param {object} parser
 * @param {string} parser.software
 * @param {Record<string, string>} [parser.options] what else it does without, with the reason
 * @param {(body: AsyncIterable<Uint8Array>, emit: (e: import('./source.mjs').Event) => void) => Promise<void>} parser.parse
 */
export function serveParser({ software, options, parse }) {
  let over = new AbortController(), running = Promise.resolve(), state = 'closed';

  /** @param {string} url @param {AbortSignal} signal */
  async function read(url, signal) {
    try {
      await parse(await new Promise((ok, failed) => get(url, { agent: false, signal }, ok).on('error', failed)), event);
    } catch (error) {
      if (!signal.aborted) fail(String(error));
    }
    state = 'closed';
    wakeUp();
  }

  const reason = 'a parser leaves that to its caller';
  return serveClient({
    software,
    options: { reconnect: reason, http: reason, state: reason, envelope: reason, ...options },
    open({ url }) {
      over = new AbortController();
      state = 'open';
      running = read(url, over.signal);
    },
    shut() {
      over.abort();
      return running;
    },
    state: () => state,
  });
}

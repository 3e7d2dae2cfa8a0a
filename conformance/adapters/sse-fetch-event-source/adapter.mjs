// Adapter of the npm package @microsoft/fetch-event-source for the suite sse-client.
// Usage: npm install @microsoft/fetch-event-source, in this folder or above; then assay test sse-client -- node adapter.mjs
/* global AbortController, EventTarget */
import { event, fail, installed, serveClient } from '../source.mjs';
import { fetchEventSource } from '@microsoft/fetch-event-source';

// The library is written for a page.
Object.assign(globalThis, { window: globalThis, document: new EventTarget() });

let over = new AbortController(), running = Promise.resolve(), state = 'closed';

await serveClient({
  software: installed('@microsoft/fetch-event-source', 'onclose reconnects'),
  options: {
    envelope: 'reads any stream of events', state: 'has callbacks, and no state',
    http: 'its user checks the response in onopen, and decides in onerror whether to try again',
  },
  open({ url, lastEventId, headers }) {
    over = new AbortController();
    state = 'open';
    running = fetchEventSource(url, {
      signal: over.signal,
      headers: { ...headers, ...(lastEventId && { 'last-event-id': lastEventId }) },
      onmessage: (e) => event(() => ({ type: e.event, data: e.data, id: e.id })),
      // The library leaves it to onclose whether the end of a response is final. Throwing is the documented way to reconnect.
      onclose() { throw new Error('the response has ended'); },
      onerror: (error) => fail(String(error)),
    }).finally(() => { state = 'closed'; });
  },
  shut() {
    over.abort();
    return running;
  },
  state: () => state,
});

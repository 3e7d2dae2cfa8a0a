// Adapter of the npm package eventsource-parser for the suite sse-client. For another parser, change the import and parse.
// Usage: npm install eventsource-parser, in this folder or above; then assay test sse-client -- node adapter.mjs
/* global TextDecoder */
import { installed } from '../source.mjs';
import { serveParser } from '../parser.mjs';
import { createParser } from 'eventsource-parser';

await serveParser({
  software: installed('eventsource-parser'),
  async parse(body, emit) {
    const parser = createParser({ onEvent: (e) => emit({ type: e.event, data: e.data, id: e.id }) });
    const decoder = new TextDecoder();
    for await (const chunk of body) parser.feed(decoder.decode(chunk, { stream: true }));
  },
});

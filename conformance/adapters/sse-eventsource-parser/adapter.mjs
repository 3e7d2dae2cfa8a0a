// Adapter of the npm package eventsource-parser for the suite sse-client. For another parser, change the import and parse.
// Usage: npm install eventsource-parser, in this folder or above; then assay test sse-client -- node adapter.mjs [--strip-mark]
// The parser gets every character of the stream. With --strip-mark the decoder takes a byte order mark away, as TextDecoderStream does.
/* global process, TextDecoder */
import { installed } from '../source.mjs';
import { serveParser } from '../parser.mjs';
import { createParser } from 'eventsource-parser';

const stripBOM = process.argv.includes('--strip-mark');

await serveParser({
  software: installed('eventsource-parser', stripBOM ? 'the decoder strips a BOM' : ''),
  parse(body, emit, reusable) {
    let lastEventId = '';
    const parser = createParser({
      onId(id) { lastEventId = id; },
      onEvent(e) {
        // Releases without onId leave it to the application to remember the id.
        lastEventId = e.id ?? lastEventId;
        const inherited = lastEventId;
        emit(() => ({ type: e.event, data: e.data, id: e.id ?? inherited }));
      },
    });
    /** @param {AsyncIterable<Uint8Array>} chunks */
    async function feed(chunks) {
      const decoder = new TextDecoder('utf-8', { ignoreBOM: !stripBOM });
      for await (const chunk of chunks) parser.feed(decoder.decode(chunk, { stream: true }));
    }
    reusable((next) => {
      parser.reset();
      return feed(next);
    });
    return feed(body);
  },
});

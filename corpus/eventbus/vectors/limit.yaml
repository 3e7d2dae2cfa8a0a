# The bound of input without a blank line (EVENTBUS-SSE-015). All of it is ASCII, so that an octet is a code unit.

- name: limit-exactly
  laws: [EVENTBUS-SSE-015]
  op: parse
  limit: 16
  feeds: ['data: 0123456789']
  want: {events: []}
- name: limit-and-one
  laws: [EVENTBUS-SSE-015, SSE-WHATWG-038]
  op: parse
  limit: 16
  feeds: ['data: 0123456789a']
  want: {events: [], error: {law: EVENTBUS-SSE-015, feed: 1, offset: 16}}
- name: limit-and-one-in-the-next-feed
  laws: [EVENTBUS-SSE-015]
  op: parse
  limit: 16
  feeds: ['data: 0123', '456789', 'ab']
  want: {events: [], error: {law: EVENTBUS-SSE-015, feed: 3, offset: 16}}
- name: limit-of-nothing-that-means-something
  laws: [EVENTBUS-SSE-015]
  op: parse
  limit: 16
  feeds: [[{repeat: 'x', count: 17}]]
  want: {events: [], error: {law: EVENTBUS-SSE-015, feed: 1, offset: 16}}
- name: limit-behind-an-event
  laws: [EVENTBUS-SSE-015]
  op: parse
  limit: 16
  feeds: ['data: a\n\n', 'data: 0123456789a']
  want: {events: [{data: 'a'}], error: {law: EVENTBUS-SSE-015, feed: 2, offset: 25}}
- name: limit-behind-an-event-in-one-feed
  laws: [EVENTBUS-SSE-015]
  op: parse
  note: 'The event was complete before the octet that is too much.'
  limit: 16
  feeds: ['data: a\n\ndata: 0123456789a']
  want: {events: [{data: 'a'}], error: {law: EVENTBUS-SSE-015, feed: 1, offset: 25}}
- name: limit-of-several-lines
  laws: [EVENTBUS-SSE-015]
  op: parse
  note: 'Two lines with their ends are 16.'
  limit: 16
  feeds: ['data: a\ndata: b\n']
  want: {events: []}
- name: limit-of-several-lines-and-one
  laws: [EVENTBUS-SSE-015]
  op: parse
  limit: 16
  feeds: ['data: a\ndata: b\nd']
  want: {events: [], error: {law: EVENTBUS-SSE-015, feed: 1, offset: 16}}
- name: limit-of-many-short-lines
  laws: [EVENTBUS-SSE-015]
  op: parse
  limit: 16
  feeds: [['data', {repeat: '\ndata', count: 2}, '\ndata']]
  want: {events: [], error: {law: EVENTBUS-SSE-015, feed: 1, offset: 16}}
- name: limit-starts-anew-behind-a-blank-line
  laws: [EVENTBUS-SSE-015]
  op: parse
  limit: 16
  feeds: [[{repeat: 'data: x\n\n', count: 200}]]
  want: {events: [{repeat: {data: 'x'}, count: 200}]}
- name: limit-starts-anew-with-crlf
  laws: [EVENTBUS-SSE-015, EVENTBUS-SSE-010]
  op: parse
  limit: 16
  feeds: [[{repeat: 'data: x\r\n\r\n', count: 50}], 'data: 01234567']
  want: {events: [{repeat: {data: 'x'}, count: 50}]}
- name: limit-of-a-whole-block
  laws: [EVENTBUS-SSE-015, SSE-WHATWG-038]
  op: parse
  note: 'The block and its blank line are 16, so that no way to cut them holds more.'
  limit: 16
  feeds: ['data: 01234567\n\n']
  want: {events: [{data: '01234567'}]}
- name: limit-of-a-comment-without-an-end
  laws: [EVENTBUS-SSE-015]
  op: parse
  limit: 16
  feeds: [': 0123456789abcde']
  want: {events: [], error: {law: EVENTBUS-SSE-015, feed: 1, offset: 16}}
- name: limit-by-default-exactly
  laws: [EVENTBUS-SSE-015]
  op: parse
  feeds: ['data: ', [{repeat: 'x', count: 16777210}]]
  want: {events: []}
- name: limit-by-default-and-one
  laws: [EVENTBUS-SSE-015]
  op: parse
  feeds: ['data: ', [{repeat: 'x', count: 16777211}]]
  want: {events: [], error: {law: EVENTBUS-SSE-015, feed: 2, offset: 16777216}}
- name: limit-by-default-is-above-a-large-event
  laws: [EVENTBUS-SSE-015, SSE-WHATWG-038]
  op: parse
  feeds: [['data: ', {repeat: 'x', count: 1048576}, '\n'], '\n']
  want: {events: [{data: [{repeat: 'x', count: 1048576}]}]}

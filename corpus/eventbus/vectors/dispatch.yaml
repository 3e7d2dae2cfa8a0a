# What a blank line dispatches and what the end of the body discards (SSE-WHATWG-009, -011 to -016).

- name: dispatch-lines-joined
  laws: [SSE-WHATWG-011, EVENTBUS-SSE-012]
  op: parse
  feeds: ['data: a\ndata: b\ndata: c\n\n']
  want: {events: [{data: 'a\nb\nc'}]}
- name: dispatch-empty-lines-between
  laws: [SSE-WHATWG-011]
  op: parse
  feeds: ['data: a\ndata:\ndata: b\n\n']
  want: {events: [{data: 'a\n\nb'}]}
- name: dispatch-one-line-feed-is-removed
  laws: [SSE-WHATWG-011]
  op: parse
  feeds: ['data: a\ndata:\n\ndata:\ndata:\n\ndata\ndata:\ndata: \n\n']
  want: {events: [{data: 'a\n'}, {data: '\n'}, {data: '\n\n'}]}
- name: dispatch-leading-empty-line
  laws: [SSE-WHATWG-011]
  op: parse
  feeds: ['data:\ndata: a\n\n']
  want: {events: [{data: '\na'}]}
- name: dispatch-data-without-a-colon-behind-several-lines
  laws: [SSE-WHATWG-007, SSE-WHATWG-013]
  op: parse
  note: 'Nothing of an earlier event is left.'
  feeds: ['data: a\ndata: b\n\ndata\n\ndata: c\ndata: d\n\nid: 1\n\ndata\ndata: e\n\n']
  want: {events: [{data: 'a\nb'}, {data: ''}, {data: 'c\nd'}, {data: '\ne', id: '1'}], lastEventId: '1'}
- name: dispatch-empty-data
  laws: [SSE-WHATWG-013]
  op: parse
  feeds: ['data:\n\ndata: \n\ndata\n\n']
  want: {events: [{data: ''}, {data: ''}, {data: ''}]}
- name: dispatch-empty-data-with-type
  laws: [SSE-WHATWG-013, SSE-WHATWG-014]
  op: parse
  feeds: ['event: ping\ndata:\n\n']
  want: {events: [{type: 'ping', data: ''}]}
- name: dispatch-nothing-without-data
  laws: [SSE-WHATWG-012]
  op: parse
  feeds: ['event: t\n\nid: 3\n\nretry: 5\n\n: c\n\nfoo: x\n\ndata: a\n\n']
  want: {events: [{data: 'a', id: '3'}], lastEventId: '3', retry: 5}
- name: dispatch-type-of-an-empty-block-is-dropped
  laws: [SSE-WHATWG-012, SSE-WHATWG-015]
  op: parse
  feeds: ['event: t\n\ndata: a\n\n']
  want: {events: [{data: 'a'}]}
- name: dispatch-data-does-not-leak
  laws: [SSE-WHATWG-009]
  op: parse
  feeds: ['data: a\n\n\ndata: b\n\nevent: t\n\n']
  want: {events: [{data: 'a'}, {data: 'b'}]}
- name: dispatch-order-of-fields
  laws: [SSE-WHATWG-014, SSE-WHATWG-017]
  op: parse
  feeds: ['data: a\nevent: t\nid: 1\n\nid: 2\ndata: b\nevent: u\n\n']
  want: {events: [{type: 't', data: 'a', id: '1'}, {type: 'u', data: 'b', id: '2'}], lastEventId: '2'}
- name: dispatch-data-lines-apart
  laws: [SSE-WHATWG-011]
  op: parse
  feeds: ['data: a\nevent: t\ndata: b\nfoo: x\n: c\nid: 1\ndata: c\n\n']
  want: {events: [{type: 't', data: 'a\nb\nc', id: '1'}], lastEventId: '1'}
- name: dispatch-type
  laws: [SSE-WHATWG-014]
  op: parse
  feeds: ['event: update\ndata: a\n\nevent:update\ndata: b\n\n']
  want: {events: [{type: 'update', data: 'a'}, {type: 'update', data: 'b'}]}
- name: dispatch-last-type-wins
  laws: [SSE-WHATWG-014]
  op: parse
  feeds: ['event: t\ndata: a\nevent: u\n\n']
  want: {events: [{type: 'u', data: 'a'}]}
- name: dispatch-empty-type-is-message
  laws: [SSE-WHATWG-014]
  op: parse
  feeds: ['event:\ndata: a\n\nevent: \ndata: b\n\nevent: t\nevent:\ndata: c\n\n']
  want: {events: [{data: 'a'}, {data: 'b'}, {data: 'c'}]}
- name: dispatch-type-message-by-name
  laws: [SSE-WHATWG-014]
  op: parse
  feeds: ['event: message\ndata: a\n\n']
  want: {events: [{type: 'message', data: 'a'}]}
- name: dispatch-type-is-any-text
  laws: [SSE-WHATWG-014, SSE-WHATWG-006]
  op: parse
  feeds: ['event:  a b: c \ndata: 1\n\nevent: \xe2\x98\x83\0\ndata: 2\n\nevent: error\ndata: 3\n\n']
  want: {events: [{type: ' a b: c ', data: '1'}, {type: '\xe2\x98\x83\0', data: '2'}, {type: 'error', data: '3'}]}
- name: dispatch-type-holds-for-one-event
  laws: [SSE-WHATWG-015]
  op: parse
  feeds: ['event: t\ndata: a\n\ndata: b\n\n']
  want: {events: [{type: 't', data: 'a'}, {data: 'b'}]}
- name: dispatch-incomplete-last-block
  laws: [SSE-WHATWG-016]
  op: parse
  feeds: ['data: a\n\ndata: b\n']
  end: true
  want: {events: [{data: 'a'}]}
- name: dispatch-incomplete-last-line
  laws: [SSE-WHATWG-016]
  op: parse
  feeds: ['data: a\n\ndata: b']
  end: true
  want: {events: [{data: 'a'}]}
- name: dispatch-incomplete-last-line-behind-data
  laws: [SSE-WHATWG-016]
  op: parse
  feeds: ['data: a\ndata: b']
  end: true
  want: {events: []}
- name: dispatch-incomplete-with-cr
  laws: [SSE-WHATWG-016, SSE-WHATWG-003]
  op: parse
  feeds: ['data: a\r']
  end: true
  want: {events: []}
- name: dispatch-incomplete-with-crlf
  laws: [SSE-WHATWG-016, SSE-WHATWG-003]
  op: parse
  note: 'CR LF is one end; two would have made a blank line.'
  feeds: ['data: a\r\n']
  end: true
  want: {events: []}
- name: dispatch-complete-at-the-very-end
  laws: [SSE-WHATWG-009, SSE-WHATWG-016]
  op: parse
  feeds: ['data: a\n\n']
  end: true
  want: {events: [{data: 'a'}]}
- name: dispatch-complete-with-cr-at-the-very-end
  laws: [SSE-WHATWG-003, SSE-WHATWG-016]
  op: parse
  feeds: ['data: a\n\r']
  end: true
  want: {events: [{data: 'a'}]}
- name: dispatch-empty-body
  laws: [SSE-WHATWG-016]
  op: parse
  feeds: ['']
  end: true
  want: {events: []}
- name: dispatch-many-events
  laws: [SSE-WHATWG-009]
  op: parse
  feeds: [[{repeat: 'data: x\n\n', count: 3000}]]
  want: {events: [{repeat: {data: 'x'}, count: 3000}]}
- name: dispatch-many-data-lines
  laws: [SSE-WHATWG-011, SSE-WHATWG-038]
  op: parse
  feeds: [[{repeat: 'data\n', count: 10000}, '\n']]
  want: {events: [{data: [{repeat: '\n', count: 9999}]}]}
- name: dispatch-frame-of-a-bus
  laws: [EVENTBUS-SSE-001, SSE-WHATWG-009]
  op: parse
  feeds: ['retry: 3000\n\nid: 1\nevent: t\ndata: {"id":1}\n\nevent: replay_complete\ndata: {}\n\n']
  want: {events: [{type: 't', data: '{"id":1}', id: '1'}, {type: 'replay_complete', data: '{}', id: '1'}], lastEventId: '1', retry: 3000}
- name: dispatch-retry-opens-the-body
  laws: [EVENTBUS-SSE-003, SSE-WHATWG-012, SSE-WHATWG-023]
  op: parse
  feeds: ['retry: 3000\n\n']
  want: {events: [], retry: 3000}

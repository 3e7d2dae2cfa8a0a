# One body cut in evil places (SSE-WHATWG-004, EVENTBUS-SSE-010).

- name: chunk-whole
  laws: [SSE-WHATWG-004]
  op: parse
  feeds: ['\xef\xbb\xbf: hi\r\nretry: 10\r\n\r\nid: \xc3\xa9\revent: t\rdata: a\xe2\x82\r\ndata:  b\n\r\nid\ndata\n\n']
  end: true
  want: {events: [{type: 't', data: 'a\xef\xbf\xbd\n b', id: '\xc3\xa9'}, {data: ''}], retry: 10}
- name: chunk-in-evil-places
  laws: [SSE-WHATWG-004]
  op: parse
  feeds: ['\xef\xbb', '\xbf', ': hi\r', '\nretry: 1', '0\r', '\n\r', '\nid: \xc3', '\xa9', '\revent:', ' t\r', 'data: a\xe2', '\x82', '\r', '\ndata:', '  b\n', '\r', '\n', 'id', '\n', 'data', '\n', '\n']
  end: true
  want: {events: [{type: 't', data: 'a\xef\xbf\xbd\n b', id: '\xc3\xa9'}, {data: ''}], retry: 10}
- name: chunk-of-frames-with-lf
  laws: [EVENTBUS-SSE-010]
  op: parse
  feeds: ['id: 1\nevent: t\ndata: {"id":1}\n', '\nid: 2\nevent: t\ndata: {"id":2}\n\n']
  want: {events: [{type: 't', data: '{"id":1}', id: '1'}, {type: 't', data: '{"id":2}', id: '2'}], lastEventId: '2'}
- name: chunk-of-frames-with-crlf
  laws: [EVENTBUS-SSE-010]
  op: parse
  feeds: ['id: 1\r\nevent: t\r\ndata: {"id":1}\r\n\r', '\nid: 2\r\nevent: t\r\ndata: {"id":2}\r', '\n', '\r\n']
  want: {events: [{type: 't', data: '{"id":1}', id: '1'}, {type: 't', data: '{"id":2}', id: '2'}], lastEventId: '2'}
- name: chunk-of-frames-with-both
  laws: [EVENTBUS-SSE-010]
  op: parse
  feeds: ['id: 1\r\nevent: t\r\ndata: a\r\n\r\nid: 2\nevent: t\ndata: b\n\nid: 3\r\ndata: c\r\n\r\n']
  want: {events: [{type: 't', data: 'a', id: '1'}, {type: 't', data: 'b', id: '2'}, {data: 'c', id: '3'}], lastEventId: '3'}
- name: chunk-behind-the-body
  laws: [SSE-WHATWG-004, SSE-WHATWG-016]
  op: parse
  feeds: ['data: a\n', '', '']
  end: true
  want: {events: []}

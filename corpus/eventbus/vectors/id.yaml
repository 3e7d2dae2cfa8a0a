# The last event id (SSE-WHATWG-017 to -022).

- name: id-persists
  laws: [SSE-WHATWG-017]
  op: parse
  feeds: ['id: 1\ndata: a\n\ndata: b\n\nid: 2\ndata: c\n\ndata: d\n\n']
  want: {events: [{data: 'a', id: '1'}, {data: 'b', id: '1'}, {data: 'c', id: '2'}, {data: 'd', id: '2'}], lastEventId: '2'}
- name: id-none
  laws: [SSE-WHATWG-017, SSE-WHATWG-028]
  op: parse
  feeds: ['data: a\n\n']
  end: true
  want: {events: [{data: 'a'}], lastEventId: ''}
- name: id-last-of-a-block
  laws: [SSE-WHATWG-017]
  op: parse
  feeds: ['id: 1\ndata: a\nid: 2\n\n']
  want: {events: [{data: 'a', id: '2'}], lastEventId: '2'}
- name: id-empty-resets
  laws: [SSE-WHATWG-019]
  op: parse
  feeds: ['id: 1\ndata: a\n\nid:\ndata: b\n\ndata: c\n\n']
  want: {events: [{data: 'a', id: '1'}, {data: 'b'}, {data: 'c'}]}
- name: id-empty-with-a-space-resets
  laws: [SSE-WHATWG-019, SSE-WHATWG-006]
  op: parse
  feeds: ['id: 1\ndata: a\n\nid: \ndata: b\n\n']
  want: {events: [{data: 'a', id: '1'}, {data: 'b'}]}
- name: id-without-a-colon-resets
  laws: [SSE-WHATWG-019, SSE-WHATWG-007]
  op: parse
  feeds: ['id: 1\ndata: a\n\nid\ndata: b\n\n']
  want: {events: [{data: 'a', id: '1'}, {data: 'b'}]}
- name: id-empty-alone-resets
  laws: [SSE-WHATWG-019, SSE-WHATWG-021]
  op: parse
  feeds: ['id: 1\ndata: a\n\nid\n\n']
  want: {events: [{data: 'a', id: '1'}], lastEventId: ''}
- name: id-with-nul
  laws: [SSE-WHATWG-018]
  op: parse
  feeds: ['id: 1\ndata: a\n\nid: 2\03\ndata: b\n\nid: \0\ndata: c\n\nid:\0x\ndata: d\n\nid: x\0\ndata: e\n\n']
  want: {events: [{data: 'a', id: '1'}, {data: 'b', id: '1'}, {data: 'c', id: '1'}, {data: 'd', id: '1'}, {data: 'e', id: '1'}], lastEventId: '1'}
- name: id-with-nul-behind-one-in-the-block
  laws: [SSE-WHATWG-018]
  op: parse
  feeds: ['id: 1\nid: 2\0\ndata: a\n\n']
  want: {events: [{data: 'a', id: '1'}], lastEventId: '1'}
- name: id-with-nul-only
  laws: [SSE-WHATWG-018]
  op: parse
  feeds: ['id: \0\ndata: a\n\n']
  want: {events: [{data: 'a'}]}
- name: id-with-nul-split
  laws: [SSE-WHATWG-018, SSE-WHATWG-004]
  op: parse
  feeds: ['id: 1\ndata: a\n\nid: 2', '\0', '3\ndata: b\n', '\n']
  want: {events: [{data: 'a', id: '1'}, {data: 'b', id: '1'}], lastEventId: '1'}
- name: id-of-a-block-cut-off
  laws: [SSE-WHATWG-020, SSE-WHATWG-016]
  op: parse
  feeds: ['id: 1\ndata: a\n\nid: 2\ndata: b\n']
  end: true
  want: {events: [{data: 'a', id: '1'}], lastEventId: '1'}
- name: id-of-a-block-not-yet-ended
  laws: [SSE-WHATWG-020]
  op: parse
  feeds: ['id: 1\n\nid: 2\n']
  want: {events: [], lastEventId: '1'}
- name: id-of-a-first-block-cut-off
  laws: [SSE-WHATWG-020]
  op: parse
  feeds: ['id: 1\ndata: a\n']
  end: true
  want: {events: [], lastEventId: ''}
- name: id-reset-in-a-block-cut-off
  laws: [SSE-WHATWG-020, SSE-WHATWG-019]
  op: parse
  feeds: ['id: 1\n\nid\n']
  end: true
  want: {events: [], lastEventId: '1'}
- name: id-alone
  laws: [SSE-WHATWG-021]
  op: parse
  feeds: ['id: 7\n\n']
  end: true
  want: {events: [], lastEventId: '7'}
- name: id-alone-counts-for-the-next-event
  laws: [SSE-WHATWG-021, SSE-WHATWG-017]
  op: parse
  feeds: ['id: 1\ndata: a\n\nid: 7\n\ndata: b\n\n']
  want: {events: [{data: 'a', id: '1'}, {data: 'b', id: '7'}], lastEventId: '7'}
- name: id-is-text
  laws: [SSE-WHATWG-022]
  op: parse
  feeds: ['id: 007\ndata\n\nid: -1\ndata\n\nid: 9007199254740993\ndata\n\nid: a b:c\ndata\n\nid: \xe2\x98\x83\ndata\n\n']
  want: {events: [{data: '', id: '007'}, {data: '', id: '-1'}, {data: '', id: '9007199254740993'}, {data: '', id: 'a b:c'}, {data: '', id: '\xe2\x98\x83'}], lastEventId: '\xe2\x98\x83'}
- name: id-smaller-number-is-newer
  laws: [SSE-WHATWG-022]
  op: parse
  feeds: ['id: 9\ndata: a\n\nid: 5\ndata: b\n\n']
  want: {events: [{data: 'a', id: '9'}, {data: 'b', id: '5'}], lastEventId: '5'}
- name: id-keeps-its-spaces
  laws: [SSE-WHATWG-006, SSE-WHATWG-022]
  op: parse
  feeds: ['id:  1 \ndata: a\n\n']
  want: {events: [{data: 'a', id: ' 1 '}], lastEventId: ' 1 '}
- name: id-of-spaces
  laws: [SSE-WHATWG-006, SSE-WHATWG-022]
  op: parse
  feeds: ['id:   \ndata: a\n\n']
  want: {events: [{data: 'a', id: '  '}], lastEventId: '  '}
- name: id-with-octets-that-are-not-utf-8
  laws: [SSE-WHATWG-001, SSE-WHATWG-022]
  op: parse
  feeds: ['id: a\xffb\ndata: a\n\n']
  want: {events: [{data: 'a', id: 'a\xef\xbf\xbdb'}], lastEventId: 'a\xef\xbf\xbdb'}
- name: id-of-many-octets
  laws: [SSE-WHATWG-022]
  op: parse
  feeds: [['id: ', {repeat: '9', count: 5000}, '\ndata: a\n\n']]
  want: {events: [{data: 'a', id: [{repeat: '9', count: 5000}]}], lastEventId: [{repeat: '9', count: 5000}]}

# The reconnection time (SSE-WHATWG-023, -024).

- name: retry-digits
  laws: [SSE-WHATWG-023]
  op: parse
  feeds: ['retry: 2500\n\n']
  want: {events: [], retry: 2500}
- name: retry-without-a-space
  laws: [SSE-WHATWG-023, SSE-WHATWG-006]
  op: parse
  feeds: ['retry:2500\n\n']
  want: {events: [], retry: 2500}
- name: retry-zero
  laws: [SSE-WHATWG-023]
  op: parse
  feeds: ['retry: 0\n\n']
  want: {events: [], retry: 0}
- name: retry-needs-no-blank-line
  laws: [SSE-WHATWG-023]
  op: parse
  feeds: ['retry: 2500\n']
  want: {events: [], retry: 2500}
- name: retry-needs-no-blank-line-before-the-end
  laws: [SSE-WHATWG-023]
  op: parse
  feeds: ['data: a\nretry: 2500\r']
  end: true
  want: {events: [], retry: 2500}
- name: retry-in-a-line-cut-off
  laws: [SSE-WHATWG-016, SSE-WHATWG-023]
  op: parse
  note: 'The grammar has no line without an end; that one is processed at the end of the body all the same is not excluded.'
  feeds: ['retry: 2500']
  end: true
  want: {events: [], retry: [none, 2500]}
- name: retry-beside-data
  laws: [SSE-WHATWG-023, EVENTBUS-SSE-011]
  op: parse
  feeds: ['data: a\nretry: 5\ndata: b\n\n']
  want: {events: [{data: 'a\nb'}], retry: 5}
- name: retry-last-wins
  laws: [SSE-WHATWG-023]
  op: parse
  feeds: ['retry: 5000\nretry: 7\n\nretry: 6\n\n']
  want: {events: [], retry: 6}
- name: retry-leading-zeros
  laws: [SSE-WHATWG-023]
  op: parse
  note: 'Base ten, not eight.'
  feeds: ['retry: 0000000000000000000000000000000010\n\n']
  want: {events: [], retry: 10}
- name: retry-beyond-32-bits
  laws: [SSE-WHATWG-023]
  op: parse
  feeds: ['retry: 4294967297\n\n']
  want: {events: [], retry: 4294967297}
- name: retry-beyond-64-bits
  laws: [SSE-WHATWG-023]
  op: parse
  note: '2^64 + 5: neither 5 nor negative. A client may wait longer and cannot wait that long.'
  feeds: ['retry: 18446744073709551621\n\n']
  want: {events: [], retry: {atLeast: 31536000000}}
- name: retry-of-many-digits
  laws: [SSE-WHATWG-023]
  op: parse
  feeds: [['retry: 1', {repeat: '0', count: 5000}, '\n\n']]
  want: {events: [], retry: {atLeast: 31536000000}}
- name: retry-at-the-edge-of-64-bits
  laws: [SSE-WHATWG-023]
  op: parse
  feeds: ['retry: 9223372036854775808\n\n']
  want: {events: [], retry: {atLeast: 31536000000}}
- name: retry-with-signs
  laws: [SSE-WHATWG-024]
  op: parse
  feeds: ['retry: 2000\nretry: +1\nretry: -1\nretry: -0\n\n']
  want: {events: [], retry: 2000}
- name: retry-with-a-point-or-an-exponent
  laws: [SSE-WHATWG-024]
  op: parse
  feeds: ['retry: 2000\nretry: 1.5\nretry: 1.\nretry: .5\nretry: 1e0\nretry: 1,000\nretry: 1_0\n\n']
  want: {events: [], retry: 2000}
- name: retry-with-units-and-bases
  laws: [SSE-WHATWG-024]
  op: parse
  feeds: ['retry: 2000\nretry: 5s\nretry: 5ms\nretry: 0x10\nretry: 0b1\nretry: 0o7\nretry: abc\nretry: Infinity\nretry: NaN\n\n']
  want: {events: [], retry: 2000}
- name: retry-with-spaces
  laws: [SSE-WHATWG-024, SSE-WHATWG-006]
  op: parse
  feeds: ['retry: 2000\nretry: 1 \nretry:  1\nretry: 1 2\nretry:\t1\nretry: 1\t\n\n']
  want: {events: [], retry: 2000}
- name: retry-with-other-digits
  laws: [SSE-WHATWG-024]
  op: parse
  note: 'Arabic-Indic, full-width and superscript digits.'
  feeds: ['retry: 2000\nretry: \xd9\xa5\nretry: \xef\xbc\x95\nretry: \xc2\xb2\nretry: 5\xd9\xa5\n\n']
  want: {events: [], retry: 2000}
- name: retry-with-nul
  laws: [SSE-WHATWG-024]
  op: parse
  feeds: ['retry: 2000\nretry: 5\0\nretry: \05\nretry: 5\xff\n\n']
  want: {events: [], retry: 2000}
- name: retry-with-a-colon
  laws: [SSE-WHATWG-024]
  op: parse
  feeds: ['retry: 2000\nretry: 5:\nretry::5\n\n']
  want: {events: [], retry: 2000}
- name: retry-bad-first
  laws: [SSE-WHATWG-024]
  op: parse
  feeds: ['retry: soon\n\n']
  want: {events: [], retry: none}
- name: retry-empty
  laws: [SSE-WHATWG-023, SSE-WHATWG-024]
  op: parse
  note: 'Whether nothing is digits only is open: some ignore it, some return to their default.'
  feeds: ['retry: 2000\nretry:\n\n']
  want: {events: [], retry: [2000, 0, none]}
- name: retry-without-a-colon
  laws: [SSE-WHATWG-007, SSE-WHATWG-024]
  op: parse
  note: 'As the empty value.'
  feeds: ['retry: 2000\nretry\n\n']
  want: {events: [], retry: [2000, 0, none]}
- name: retry-in-a-comment
  laws: [SSE-WHATWG-005, SSE-WHATWG-023]
  op: parse
  feeds: [':retry: 5\n: retry: 6\n\n']
  want: {events: [], retry: none}
- name: retry-split
  laws: [SSE-WHATWG-004, SSE-WHATWG-023]
  op: parse
  feeds: ['ret', 'ry', ':', ' 2', '5', '00\r', '\n']
  want: {events: [], retry: 2500}
- name: retry-stays-over-events
  laws: [SSE-WHATWG-023]
  op: parse
  feeds: ['retry: 5\n\ndata: a\n\nid: 1\ndata: b\n\n']
  end: true
  want: {events: [{data: 'a'}, {data: 'b', id: '1'}], lastEventId: '1', retry: 5}

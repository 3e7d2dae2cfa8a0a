# The ends of lines (SSE-WHATWG-003, -009, -010).

- name: line-lf
  laws: [SSE-WHATWG-003]
  op: parse
  feeds: ['data: a\ndata: b\n\ndata: c\n\n']
  want: {events: [{data: 'a\nb'}, {data: 'c'}]}
- name: line-crlf
  laws: [SSE-WHATWG-003]
  op: parse
  note: 'Were CR LF two ends, the first line would be an event of its own.'
  feeds: ['data: a\r\ndata: b\r\n\r\ndata: c\r\n\r\n']
  want: {events: [{data: 'a\nb'}, {data: 'c'}]}
- name: line-cr
  laws: [SSE-WHATWG-003]
  op: parse
  feeds: ['data: a\rdata: b\r\rdata: c\r\r']
  want: {events: [{data: 'a\nb'}, {data: 'c'}]}
- name: line-lf-then-crlf
  laws: [SSE-WHATWG-003]
  op: parse
  feeds: ['data: a\n\r\ndata: b\n\r\n']
  want: {events: [{data: 'a'}, {data: 'b'}]}
- name: line-crlf-then-lf
  laws: [SSE-WHATWG-003]
  op: parse
  feeds: ['data: a\r\n\ndata: b\r\n\n']
  want: {events: [{data: 'a'}, {data: 'b'}]}
- name: line-lf-then-cr
  laws: [SSE-WHATWG-003]
  op: parse
  note: 'LF CR is two ends.'
  feeds: ['data: a\n\rdata: b\n\r']
  want: {events: [{data: 'a'}, {data: 'b'}]}
- name: line-cr-then-crlf
  laws: [SSE-WHATWG-003]
  op: parse
  feeds: ['data: a\r\r\ndata: b\r\r\n']
  want: {events: [{data: 'a'}, {data: 'b'}]}
- name: line-crlf-then-cr
  laws: [SSE-WHATWG-003]
  op: parse
  feeds: ['data: a\r\n\rdata: b\r\n\r']
  want: {events: [{data: 'a'}, {data: 'b'}]}
- name: line-ends-of-all-kinds-in-one-block
  laws: [SSE-WHATWG-003, SSE-WHATWG-011]
  op: parse
  feeds: ['id: 1\revent: t\r\ndata: a\ndata: b\rdata: c\r\ndata: d\n\r\n']
  want: {events: [{type: 't', data: 'a\nb\nc\nd', id: '1'}], lastEventId: '1'}
- name: line-crlf-split
  laws: [SSE-WHATWG-003, SSE-WHATWG-004]
  op: parse
  feeds: ['data: a\r', '\ndata: b\r', '\n\r', '\ndata: c\r', '\n', '\r', '\n']
  want: {events: [{data: 'a\nb'}, {data: 'c'}]}
- name: line-crlf-split-by-empty-feeds
  laws: [SSE-WHATWG-003, SSE-WHATWG-004]
  op: parse
  feeds: ['data: a\r', '', '\ndata: b\r', '', '', '\n', '\r', '', '\n']
  want: {events: [{data: 'a\nb'}]}
- name: line-cr-at-the-end-of-a-feed
  laws: [SSE-WHATWG-003, SSE-WHATWG-004]
  op: parse
  note: 'The CR is not followed by LF, so the next feed begins a line.'
  feeds: ['data: a\r', 'data: b\r', '\r', 'data: c\r', '\r']
  want: {events: [{data: 'a\nb'}, {data: 'c'}]}
- name: line-only-one-lf-is-swallowed
  laws: [SSE-WHATWG-003]
  op: parse
  feeds: ['data: a\r', '\n', '\n', 'data: b\n\n']
  want: {events: [{data: 'a'}, {data: 'b'}]}
- name: line-blank-line-of-cr-dispatches-at-once
  laws: [SSE-WHATWG-003, SSE-WHATWG-010]
  op: parse
  note: 'Nothing more comes; the CR is the end whether or not LF would follow it.'
  feeds: ['data: a\r\r']
  want: {events: [{data: 'a'}]}
- name: line-blank-line-of-cr-behind-crlf-dispatches-at-once
  laws: [SSE-WHATWG-003, SSE-WHATWG-010]
  op: parse
  feeds: ['data: a\r\n\r']
  want: {events: [{data: 'a'}]}
- name: line-lf-of-a-dispatched-block-is-no-blank-line
  laws: [SSE-WHATWG-003, SSE-WHATWG-010]
  op: parse
  note: 'The LF belongs to the CR before it; taken for a line it would end the next block early.'
  feeds: ['data: a\r\n\r', '\ndata: b\r\n', '\r', '\n']
  want: {events: [{data: 'a'}, {data: 'b'}]}
- name: line-many-blank-lines
  laws: [SSE-WHATWG-009]
  op: parse
  feeds: ['\n\n\r\r\n\rdata: a\n\n\n\n\r\r\r\n\r\ndata: b\n\n\n\n\n\n']
  want: {events: [{data: 'a'}, {data: 'b'}]}
- name: line-only-blank-lines
  laws: [SSE-WHATWG-009, SSE-WHATWG-012]
  op: parse
  feeds: ['\n\r\n\r\n\n']
  end: true
  want: {events: []}
- name: line-three-blocks
  laws: [SSE-WHATWG-009]
  op: parse
  feeds: ['data: 1\n\ndata: 2\n\n\ndata: 3\n\n\n\n\n\n']
  want: {events: [{data: '1'}, {data: '2'}, {data: '3'}]}
- name: line-other-separators-are-text
  laws: [SSE-WHATWG-003]
  op: parse
  note: 'VT, FF, FS, NEL, U+2028 and U+2029 end no line.'
  feeds: ['data: a\x0bb\x0cc\x1cd\xc2\x85e\xe2\x80\xa8f\xe2\x80\xa9g\n\n']
  want: {events: [{data: 'a\x0bb\x0cc\x1cd\xc2\x85e\xe2\x80\xa8f\xe2\x80\xa9g'}]}
- name: line-with-spaces-is-not-blank
  laws: [SSE-WHATWG-009, SSE-WHATWG-007]
  op: parse
  note: 'A line of spaces or a tab is an unknown field and ends no block.'
  feeds: ['data: a\n \n\t\n  \ndata: b\n\n']
  want: {events: [{data: 'a\nb'}]}
- name: line-with-a-nul-is-not-blank
  laws: [SSE-WHATWG-009, SSE-WHATWG-007]
  op: parse
  feeds: ['data: a\n\0\ndata: b\n\n']
  want: {events: [{data: 'a\nb'}]}
- name: line-event-is-there-while-the-stream-is-open
  laws: [SSE-WHATWG-010]
  op: parse
  feeds: ['data: a\n\ndata: b\n\ndata: c']
  want: {events: [{data: 'a'}, {data: 'b'}]}
- name: line-two-carriage-returns-and-two-line-feeds
  laws: [SSE-WHATWG-003]
  op: parse
  note: 'CR, CR LF, LF: three ends.'
  feeds: ['data: a\r\r\n\ndata: b\n\n']
  want: {events: [{data: 'a'}, {data: 'b'}]}

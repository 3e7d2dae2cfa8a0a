# Octets that are and are not UTF-8 (SSE-WHATWG-001). The decoder of the Encoding standard puts one U+FFFD in the place of each
# longest start of a character, and of each octet that starts none.

- name: utf8-overlong-two
  laws: [SSE-WHATWG-001]
  op: parse
  note: 'C0 and C1 start no character.'
  feeds: ['data: a\xc0\x80b\n\ndata: a\xc0\xafb\n\ndata: a\xc1\xbfb\n\n']
  want: {events: [{data: 'a\xef\xbf\xbd\xef\xbf\xbdb'}, {data: 'a\xef\xbf\xbd\xef\xbf\xbdb'}, {data: 'a\xef\xbf\xbd\xef\xbf\xbdb'}]}
- name: utf8-overlong-three
  laws: [SSE-WHATWG-001]
  op: parse
  note: 'Behind E0 only A0 to BF goes on.'
  feeds: ['data: a\xe0\x80\x80b\n\ndata: a\xe0\x9f\xbfb\n\n']
  want: {events: [{data: 'a\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbdb'}, {data: 'a\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbdb'}]}
- name: utf8-overlong-four
  laws: [SSE-WHATWG-001]
  op: parse
  note: 'Behind F0 only 90 to BF goes on.'
  feeds: ['data: a\xf0\x80\x80\x80b\n\ndata: a\xf0\x8f\xbf\xbfb\n\n']
  want: {events: [{data: 'a\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbdb'}, {data: 'a\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbdb'}]}
- name: utf8-surrogates
  laws: [SSE-WHATWG-001]
  op: parse
  note: 'Behind ED only 80 to 9F goes on; a pair is two times three.'
  feeds: ['data: a\xed\xa0\x80b\n\ndata: a\xed\xbf\xbfb\n\ndata: a\xed\xa0\xbd\xed\xb8\x80b\n\n']
  want: {events: [{data: 'a\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbdb'}, {data: 'a\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbdb'}, {data: 'a\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbdb'}]}
- name: utf8-beyond-the-last-character
  laws: [SSE-WHATWG-001]
  op: parse
  feeds: ['data: a\xf4\x90\x80\x80b\n\ndata: a\xf5\x80\x80\x80b\n\ndata: a\xf8\x88\x80\x80\x80b\n\ndata: a\xfc\x84\x80\x80\x80\x80b\n\n']
  want: {events: [{data: 'a\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbdb'}, {data: 'a\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbdb'}, {data: 'a\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbdb'}, {data: 'a\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbdb'}]}
- name: utf8-octets-that-never-occur
  laws: [SSE-WHATWG-001]
  op: parse
  feeds: ['data: a\xfeb\n\ndata: a\xffb\n\ndata: a\xfe\xffb\n\n']
  want: {events: [{data: 'a\xef\xbf\xbdb'}, {data: 'a\xef\xbf\xbdb'}, {data: 'a\xef\xbf\xbd\xef\xbf\xbdb'}]}
- name: utf8-lone-continuations
  laws: [SSE-WHATWG-001]
  op: parse
  feeds: ['data: a\x80b\n\ndata: a\xbf\xbfb\n\ndata: a\x80\x80\x80b\n\n']
  want: {events: [{data: 'a\xef\xbf\xbdb'}, {data: 'a\xef\xbf\xbd\xef\xbf\xbdb'}, {data: 'a\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbdb'}]}
- name: utf8-cut-sequence-then-ascii
  laws: [SSE-WHATWG-001]
  op: parse
  note: 'The start of a character is one U+FFFD however long it is.'
  feeds: ['data: \xc3A\n\ndata: \xe2A\n\ndata: \xe2\x82A\n\ndata: \xf0A\n\ndata: \xf0\x9fA\n\ndata: \xf0\x9f\x98A\n\n']
  want: {events: [{data: '\xef\xbf\xbdA'}, {data: '\xef\xbf\xbdA'}, {data: '\xef\xbf\xbdA'}, {data: '\xef\xbf\xbdA'}, {data: '\xef\xbf\xbdA'}, {data: '\xef\xbf\xbdA'}]}
- name: utf8-cut-sequence-then-character
  laws: [SSE-WHATWG-001]
  op: parse
  feeds: ['data: \xc3\xc3\xa9\n\ndata: \xe2\x82\xe2\x82\xac\n\ndata: \xf0\x9f\x98\xf0\x9f\x98\x80\n\n']
  want: {events: [{data: '\xef\xbf\xbd\xc3\xa9'}, {data: '\xef\xbf\xbd\xe2\x82\xac'}, {data: '\xef\xbf\xbd\xf0\x9f\x98\x80'}]}
- name: utf8-cut-sequence-then-continuation
  laws: [SSE-WHATWG-001]
  op: parse
  feeds: ['data: \xc3\xa9\xa9\n\ndata: \xe2(\xa1\n\ndata: \xf0\x90(\xbc\n\n']
  want: {events: [{data: '\xc3\xa9\xef\xbf\xbd'}, {data: '\xef\xbf\xbd(\xef\xbf\xbd'}, {data: '\xef\xbf\xbd(\xef\xbf\xbd'}]}
- name: utf8-cut-sequences-with-a-bounded-second-octet
  laws: [SSE-WHATWG-001]
  op: parse
  note: 'Only the second octet has other bounds than 80 to BF.'
  feeds: ['data: \xf0\x90\x80A\n\ndata: \xf4\x80\xbfA\n\ndata: \xf4\x8f\xbfA\n\ndata: \xe0\xa0A\n\ndata: \xed\x9fA\n\ndata: \xf0\x90\x80\xf4\x8f\xbf\xed\x80\n\n']
  want: {events: [{data: '\xef\xbf\xbdA'}, {data: '\xef\xbf\xbdA'}, {data: '\xef\xbf\xbdA'}, {data: '\xef\xbf\xbdA'}, {data: '\xef\xbf\xbdA'}, {data: '\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbd'}]}
- name: utf8-cut-sequences-in-a-row
  laws: [SSE-WHATWG-001]
  op: parse
  feeds: ['data: \xe2\x82\xe2\x82\xf0\x9f\xc3\n\n']
  want: {events: [{data: '\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbd'}]}
- name: utf8-edges-that-are-characters
  laws: [SSE-WHATWG-001]
  op: parse
  note: 'The first and the last of each length, the neighbours of the surrogates, and non-characters.'
  feeds: ['data: \xc2\x80\n\ndata: \xdf\xbf\n\ndata: \xe0\xa0\x80\n\ndata: \xed\x9f\xbf\n\ndata: \xee\x80\x80\n\ndata: \xef\xbf\xbd\n\ndata: \xef\xbf\xbe\n\ndata: \xef\xbf\xbf\n\ndata: \xf0\x90\x80\x80\n\ndata: \xf4\x8f\xbf\xbf\n\n']
  want: {events: [{data: '\xc2\x80'}, {data: '\xdf\xbf'}, {data: '\xe0\xa0\x80'}, {data: '\xed\x9f\xbf'}, {data: '\xee\x80\x80'}, {data: '\xef\xbf\xbd'}, {data: '\xef\xbf\xbe'}, {data: '\xef\xbf\xbf'}, {data: '\xf0\x90\x80\x80'}, {data: '\xf4\x8f\xbf\xbf'}]}
- name: utf8-cut-sequence-at-a-line-end
  laws: [SSE-WHATWG-001, SSE-WHATWG-003]
  op: parse
  note: 'The end of the line is never a part of the character.'
  feeds: ['data: \xc3\ndata: \xe2\x82\rdata: \xf0\x9f\x98\r\n\n']
  want: {events: [{data: '\xef\xbf\xbd\n\xef\xbf\xbd\n\xef\xbf\xbd'}]}
- name: utf8-cut-sequence-at-a-blank-line
  laws: [SSE-WHATWG-001, SSE-WHATWG-009]
  op: parse
  feeds: ['data: \xe2\x82\n\ndata: \xac\n\n']
  want: {events: [{data: '\xef\xbf\xbd'}, {data: '\xef\xbf\xbd'}]}
- name: utf8-cut-sequence-at-the-end
  laws: [SSE-WHATWG-001, SSE-WHATWG-016]
  op: parse
  feeds: ['data: a\n\ndata: \xe2\x82']
  end: true
  want: {events: [{data: 'a'}]}
- name: utf8-cut-sequence-before-the-colon
  laws: [SSE-WHATWG-001, SSE-WHATWG-008]
  op: parse
  note: 'Were the colon swallowed, the line would still be none of data.'
  feeds: ['data\xc3: x\ndata\xe2\x82: y\ndata: a\n\n']
  want: {events: [{data: 'a'}]}
- name: utf8-cut-sequence-before-a-space
  laws: [SSE-WHATWG-001, SSE-WHATWG-006]
  op: parse
  note: 'The value begins with U+FFFD, so no space is dropped.'
  feeds: ['data:\xc3 x\ndata: \xe2\x82 y\n\n']
  want: {events: [{data: '\xef\xbf\xbd x\n\xef\xbf\xbd y'}]}
- name: utf8-invalid-octet-in-a-name
  laws: [SSE-WHATWG-001, SSE-WHATWG-008]
  op: parse
  feeds: ['da\xffta: x\n\xffdata: y\ndata\xff: z\ndata: a\n\n']
  want: {events: [{data: 'a'}]}
- name: utf8-invalid-octet-in-a-line-alone
  laws: [SSE-WHATWG-001, SSE-WHATWG-009]
  op: parse
  note: 'The line is not blank.'
  feeds: ['data: a\n\xff\ndata: b\n\n']
  want: {events: [{data: 'a\nb'}]}
- name: utf8-invalid-octet-in-a-type
  laws: [SSE-WHATWG-001, SSE-WHATWG-014]
  op: parse
  feeds: ['event: t\xff\ndata: a\n\n']
  want: {events: [{type: 't\xef\xbf\xbd', data: 'a'}]}
- name: utf8-the-stream-goes-on
  laws: [SSE-WHATWG-001]
  op: parse
  feeds: ['data: \xff\n\ndata: b\n\n']
  want: {events: [{data: '\xef\xbf\xbd'}, {data: 'b'}]}
- name: utf8-characters-split
  laws: [SSE-WHATWG-004, SSE-WHATWG-001, EVENTBUS-SSE-010]
  op: parse
  feeds: ['data: \xc3', '\xa9\xe2', '\x82', '\xac\xf0\x9f', '\x98', '\x80\n', '\n']
  want: {events: [{data: '\xc3\xa9\xe2\x82\xac\xf0\x9f\x98\x80'}]}
- name: utf8-characters-split-right-behind-the-colon
  laws: [SSE-WHATWG-004, SSE-WHATWG-001]
  op: parse
  feeds: ['data:\xe2', '\x82\xac\n\nid:\xf0', '\x9f\x98\x80\ndata:x\n\n']
  want: {events: [{data: '\xe2\x82\xac'}, {data: 'x', id: '\xf0\x9f\x98\x80'}], lastEventId: '\xf0\x9f\x98\x80'}
- name: utf8-cut-sequence-split-before-ascii
  laws: [SSE-WHATWG-004, SSE-WHATWG-001]
  op: parse
  feeds: ['data: \xf0\x9f', 'A\n', 'data: \xe2', '\x82', '\n', '\n']
  want: {events: [{data: '\xef\xbf\xbdA\n\xef\xbf\xbd'}]}
- name: utf8-cut-sequence-split-before-another
  laws: [SSE-WHATWG-004, SSE-WHATWG-001]
  op: parse
  feeds: ['data: \xe2\x82', '\xe2', '\x82\xac\xf0\x9f', '\x98\xc3', '\xa9\n\n']
  want: {events: [{data: '\xef\xbf\xbd\xe2\x82\xac\xef\xbf\xbd\xc3\xa9'}]}
- name: utf8-surrogate-split
  laws: [SSE-WHATWG-004, SSE-WHATWG-001]
  op: parse
  feeds: ['data: \xed', '\xa0', '\x80\n\n']
  want: {events: [{data: '\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbd'}]}
- name: utf8-overlong-split
  laws: [SSE-WHATWG-004, SSE-WHATWG-001]
  op: parse
  feeds: ['data: \xf0', '\x8f\xbf', '\xbf\n\ndata: \xe0', '\x80\x80\n\n']
  want: {events: [{data: '\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbd'}, {data: '\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbd'}]}
- name: utf8-overlong-line-feed-is-no-end
  laws: [SSE-WHATWG-001, SSE-WHATWG-003]
  op: parse
  feeds: ['data: a\xc0\x8ab\xe0\x80\x8ac\n\n']
  want: {events: [{data: 'a\xef\xbf\xbd\xef\xbf\xbdb\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbdc'}]}
- name: utf8-long-text-of-many-characters
  laws: [SSE-WHATWG-001]
  op: parse
  feeds: ['data: \xd0\x9f\xd1\x80\xd0\xb8\xe4\xbd\xa0\xe5\xa5\xbd\xf0\x9f\x91\xa9\xe2\x80\x8d\xf0\x9f\x92\xbb\n\n']
  want: {events: [{data: '\xd0\x9f\xd1\x80\xd0\xb8\xe4\xbd\xa0\xe5\xa5\xbd\xf0\x9f\x91\xa9\xe2\x80\x8d\xf0\x9f\x92\xbb'}]}

# The byte-order mark (SSE-WHATWG-002): one, at the very start, and nowhere else. Form: comment of package corpus.

- name: bom-at-start
  laws: [SSE-WHATWG-002]
  op: parse
  feeds: ['\xef\xbb\xbfdata: a\n\n']
  want: {events: [{data: 'a'}]}
- name: bom-split-in-single-octets
  laws: [SSE-WHATWG-002, SSE-WHATWG-004]
  op: parse
  feeds: ['\xef', '\xbb', '\xbf', 'data: a\n\n']
  want: {events: [{data: 'a'}]}
- name: bom-behind-empty-feeds
  laws: [SSE-WHATWG-002, SSE-WHATWG-004]
  op: parse
  feeds: ['', '\xef\xbb', '', '\xbfdata: a\n\n', '']
  want: {events: [{data: 'a'}]}
- name: bom-double
  laws: [SSE-WHATWG-002, SSE-WHATWG-008]
  op: parse
  note: 'The second one belongs to the name of the field.'
  feeds: ['\xef\xbb\xbf\xef\xbb\xbfdata: a\n\ndata: b\n\n']
  want: {events: [{data: 'b'}]}
- name: bom-double-split
  laws: [SSE-WHATWG-002, SSE-WHATWG-004]
  op: parse
  feeds: ['\xef\xbb\xbf\xef', '\xbb\xbfdata: a\ndata: b\n\n']
  want: {events: [{data: 'b'}]}
- name: bom-alone
  laws: [SSE-WHATWG-002]
  op: parse
  feeds: ['\xef\xbb\xbf']
  end: true
  want: {events: []}
- name: bom-before-a-blank-line
  laws: [SSE-WHATWG-002, SSE-WHATWG-009]
  op: parse
  feeds: ['\xef\xbb\xbf\r\n\r\ndata: a\r\n\r\n']
  want: {events: [{data: 'a'}]}
- name: bom-before-a-comment
  laws: [SSE-WHATWG-002, SSE-WHATWG-005]
  op: parse
  feeds: ['\xef\xbb\xbf:data: no\ndata: a\n\n']
  want: {events: [{data: 'a'}]}
- name: bom-double-before-a-colon
  laws: [SSE-WHATWG-002, SSE-WHATWG-008]
  op: parse
  note: 'The line begins with a mark and not with a colon: an unknown field, and ignored all the same.'
  feeds: ['\xef\xbb\xbf\xef\xbb\xbf:x\ndata: a\n\n']
  want: {events: [{data: 'a'}]}
- name: bom-on-the-second-line
  laws: [SSE-WHATWG-002]
  op: parse
  feeds: ['data: a\n\xef\xbb\xbfdata: b\n\n']
  want: {events: [{data: 'a'}]}
- name: bom-behind-a-blank-line
  laws: [SSE-WHATWG-002]
  op: parse
  feeds: ['\n\xef\xbb\xbfdata: a\n\ndata: b\n\n']
  want: {events: [{data: 'b'}]}
- name: bom-on-the-second-block
  laws: [SSE-WHATWG-002]
  op: parse
  feeds: ['\xef\xbb\xbfdata: a\n\n', '\xef\xbb\xbfdata: b\n\n', 'data: c\n\n']
  want: {events: [{data: 'a'}, {data: 'c'}]}
- name: bom-at-the-start-of-a-value
  laws: [SSE-WHATWG-002, SSE-WHATWG-006]
  op: parse
  feeds: ['data:\xef\xbb\xbfa\n\ndata: \xef\xbb\xbf\n\n']
  want: {events: [{data: '\xef\xbb\xbfa'}, {data: '\xef\xbb\xbf'}]}
- name: bom-then-space-in-a-value
  laws: [SSE-WHATWG-002, SSE-WHATWG-006]
  op: parse
  note: 'The value begins with the mark, so that the space behind it is no leading one.'
  feeds: ['data:\xef\xbb\xbf a\n\n']
  want: {events: [{data: '\xef\xbb\xbf a'}]}
- name: bom-cut-short
  laws: [SSE-WHATWG-002, SSE-WHATWG-001]
  op: parse
  note: 'Two octets of the mark are no mark: they read as U+FFFD, which makes the field an unknown one.'
  feeds: ['\xef\xbbdata: a\n\ndata: b\n\n']
  want: {events: [{data: 'b'}]}
- name: bom-cut-short-by-the-end
  laws: [SSE-WHATWG-002, SSE-WHATWG-016]
  op: parse
  feeds: ['\xef\xbb']
  end: true
  want: {events: []}
- name: bom-look-alike
  laws: [SSE-WHATWG-002, SSE-WHATWG-008]
  op: parse
  note: 'U+FEFE begins with the same two octets.'
  feeds: ['\xef\xbb', '\xbedata: a\n\ndata: b\n\n']
  want: {events: [{data: 'b'}]}
- name: bom-of-utf-16
  laws: [SSE-WHATWG-001, SSE-WHATWG-002]
  op: parse
  note: 'No other encoding is detected.'
  feeds: ['\xff\xfedata: a\n\ndata: b\n\n']
  want: {events: [{data: 'b'}]}
- name: bom-before-id-and-retry
  laws: [SSE-WHATWG-002, SSE-WHATWG-021, SSE-WHATWG-023]
  op: parse
  feeds: ['\xef\xbb\xbfid: 1\n\xef\xbb\xbfretry: 5\nretry: 7\n\n']
  want: {events: [], lastEventId: '1', retry: 7}

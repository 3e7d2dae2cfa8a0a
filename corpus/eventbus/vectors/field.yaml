# Comments, names and values of fields (SSE-WHATWG-005 to -008).

- name: field-comment
  laws: [SSE-WHATWG-005]
  op: parse
  feeds: [': hello\n\ndata: a\n\n']
  want: {events: [{data: 'a'}]}
- name: field-only-comments
  laws: [SSE-WHATWG-005, SSE-WHATWG-012]
  op: parse
  feeds: [': a\n\n:\n\n::\n\n:\r\r: b']
  end: true
  want: {events: []}
- name: field-comment-inside-a-block
  laws: [SSE-WHATWG-005, SSE-WHATWG-011]
  op: parse
  feeds: [':one\nid: 1\n:two\nevent: t\n:\ndata: a\n:data: x\ndata: b\n: three\n\n']
  want: {events: [{type: 't', data: 'a\nb', id: '1'}], lastEventId: '1'}
- name: field-comment-that-looks-like-a-field
  laws: [SSE-WHATWG-005]
  op: parse
  feeds: [':id: 9\n:retry: 9\n:event: x\n:data: x\ndata: a\n\n']
  want: {events: [{data: 'a'}]}
- name: field-comment-of-many-octets
  laws: [SSE-WHATWG-005]
  op: parse
  feeds: [[':', {repeat: 'x', count: 70000}, '\ndata: a\n\n']]
  want: {events: [{data: 'a'}]}
- name: field-comment-with-nul-and-invalid-octets
  laws: [SSE-WHATWG-005, SSE-WHATWG-001]
  op: parse
  feeds: [':\0\xff\xc3\ndata: a\n\n']
  want: {events: [{data: 'a'}]}
- name: field-heartbeat-between-frames
  laws: [SSE-WHATWG-005, EVENTBUS-SSE-011]
  op: parse
  feeds: [': heartbeat\n\nid: 1\nevent: t\ndata: a\n\n: heartbeat\n\n']
  want: {events: [{type: 't', data: 'a', id: '1'}], lastEventId: '1'}
- name: field-space-behind-the-colon
  laws: [SSE-WHATWG-006, EVENTBUS-SSE-012]
  op: parse
  feeds: ['data:a\n\ndata: a\n\n']
  want: {events: [{data: 'a'}, {data: 'a'}]}
- name: field-only-one-space-is-dropped
  laws: [SSE-WHATWG-006, EVENTBUS-SSE-012]
  op: parse
  feeds: ['data:  a\n\ndata:   \n\n']
  want: {events: [{data: ' a'}, {data: '  '}]}
- name: field-tab-behind-the-colon
  laws: [SSE-WHATWG-006]
  op: parse
  feeds: ['data:\ta\n\ndata: \ta\n\n']
  want: {events: [{data: '\ta'}, {data: '\ta'}]}
- name: field-spaces-at-the-end
  laws: [SSE-WHATWG-006]
  op: parse
  feeds: ['data: a  \ndata:b\t\n\n']
  want: {events: [{data: 'a  \nb\t'}]}
- name: field-other-spaces-behind-the-colon
  laws: [SSE-WHATWG-006]
  op: parse
  note: 'No-break space and ideographic space are not U+0020.'
  feeds: ['data:\xc2\xa0a\n\ndata:\xe3\x80\x80a\n\n']
  want: {events: [{data: '\xc2\xa0a'}, {data: '\xe3\x80\x80a'}]}
- name: field-colons-in-the-value
  laws: [SSE-WHATWG-006]
  op: parse
  feeds: ['data:a:b\ndata: c: d\ndata::e\ndata: :f\ndata::\n\n']
  want: {events: [{data: 'a:b\nc: d\n:e\n:f\n:'}]}
- name: field-value-that-looks-like-a-field
  laws: [SSE-WHATWG-006]
  op: parse
  feeds: ['data: data: a\ndata:id: 7\n\n']
  want: {events: [{data: 'data: a\nid: 7'}]}
- name: field-data-without-a-colon
  laws: [SSE-WHATWG-007, SSE-WHATWG-013]
  op: parse
  feeds: ['data\n\n']
  want: {events: [{data: ''}]}
- name: field-data-twice-without-a-colon
  laws: [SSE-WHATWG-007, SSE-WHATWG-011]
  op: parse
  feeds: ['data\n\ndata\ndata\n\ndata']
  end: true
  want: {events: [{data: ''}, {data: '\n'}]}
- name: field-event-without-a-colon
  laws: [SSE-WHATWG-007, SSE-WHATWG-014]
  op: parse
  feeds: ['event: t\nevent\ndata: a\n\n']
  want: {events: [{data: 'a'}]}
- name: field-unknown-without-a-colon
  laws: [SSE-WHATWG-007, SSE-WHATWG-008]
  op: parse
  feeds: ['hello\ndata: a\nworld\n\n']
  want: {events: [{data: 'a'}]}
- name: field-unknown
  laws: [SSE-WHATWG-008, EVENTBUS-SSE-011]
  op: parse
  feeds: ['foo: x\ndata: a\nbar: y\n\nfoo: z\n\n']
  want: {events: [{data: 'a'}]}
- name: field-names-in-capitals
  laws: [SSE-WHATWG-008]
  op: parse
  feeds: ['Data: x\nDATA: x\nId: 9\nID: 9\nEvent: x\nRetry: 9\nRETRY: 9\ndata: a\n\n']
  want: {events: [{data: 'a'}]}
- name: field-names-with-spaces
  laws: [SSE-WHATWG-008]
  op: parse
  feeds: [' data: x\ndata : x\n\tdata: x\ndata\t: x\n id: 9\nid : 9\ndata: a\n\n']
  want: {events: [{data: 'a'}]}
- name: field-names-too-short-or-too-long
  laws: [SSE-WHATWG-008]
  op: parse
  feeds: ['dat: x\ndatum: x\ndatas: x\ni: 9\nids: 9\neven: x\nevents: x\nretr: 9\nretrys: 9\ndata: a\n\n']
  want: {events: [{data: 'a'}]}
- name: field-names-with-nul
  laws: [SSE-WHATWG-008]
  op: parse
  feeds: ['\0data: x\ndata\0: x\nda\0ta: x\nid\0: 9\ndata: a\n\n']
  want: {events: [{data: 'a'}]}
- name: field-names-with-look-alikes
  laws: [SSE-WHATWG-008]
  op: parse
  note: 'Dotless i, full-width letters, a soft hyphen, a combining dot.'
  feeds: ['\xc4\xb1d: 9\n\xef\xbd\x84ata: x\nda\xc2\xadta: x\ni\xcc\x87d: 9\ndata: a\n\n']
  want: {events: [{data: 'a'}]}
- name: field-names-with-other-separators
  laws: [SSE-WHATWG-008, SSE-WHATWG-007]
  op: parse
  feeds: ['data=x\ndata;x\ndata x\ndata\xef\xbc\x9ax\ndata: a\n\n']
  want: {events: [{data: 'a'}]}
- name: field-name-of-many-octets
  laws: [SSE-WHATWG-008]
  op: parse
  feeds: [[{repeat: 'data', count: 20000}, ': x\ndata: a\n\n']]
  want: {events: [{data: 'a'}]}
- name: field-nul-in-data
  laws: [SSE-WHATWG-006]
  op: parse
  feeds: ['data:\0\ndata: a\0b\n\n']
  want: {events: [{data: '\0\na\0b'}]}
- name: field-control-characters-in-data
  laws: [SSE-WHATWG-006]
  op: parse
  feeds: ['data: \x01\x07\x08\x1b\x7f\n\n']
  want: {events: [{data: '\x01\x07\x08\x1b\x7f'}]}
- name: field-names-split
  laws: [SSE-WHATWG-004, SSE-WHATWG-008]
  op: parse
  feeds: ['da', 'ta', ':', ' ', 'a', '\n', 'dat', 'as: x\n', 'dat', 'a', '\n\n']
  want: {events: [{data: 'a\n'}]}
- name: field-space-split-from-its-colon
  laws: [SSE-WHATWG-004, SSE-WHATWG-006]
  op: parse
  feeds: ['data:', '  a\n', 'data: ', ' b\n\n']
  want: {events: [{data: ' a\n b'}]}

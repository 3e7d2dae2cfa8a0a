# Which data texts are envelopes (EVENTBUS-SSE-013) and that the JSON is authoritative (EVENTBUS-SSE-011).

- name: envelope-of-an-event
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"id":1,"v":1,"type":"t","data":{"a":[1,"x",null,true]},"originatorClientId":"c","_meta":{"serverTimestamp":5}}'
  want: {envelope: {id: 1, type: 't', originatorClientId: 'c', data: '{"a":[1,"x",null,true]}'}}
- name: envelope-of-a-synthetic-frame
  laws: [EVENTBUS-SSE-013, EVENTBUS-ID-004]
  op: envelope
  text: '{"v":1,"type":"replay_complete","data":{"replayedCount":0}}'
  want: {envelope: {type: 'replay_complete', data: '{"replayedCount":0}'}}
- name: envelope-with-the-least
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"v":1,"type":"t"}'
  want: {envelope: {type: 't'}}
- name: envelope-with-an-empty-type
  laws: [EVENTBUS-SSE-013]
  op: envelope
  note: 'An empty string is a string.'
  text: '{"v":1,"type":""}'
  want: {envelope: {type: ''}}
- name: envelope-members-in-any-order-with-spaces
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: ' \t\n{ "type" : "t" ,\r\n "data" : [ ] , "v" : 1 , "id" : 2 } \n'
  want: {envelope: {id: 2, type: 't', data: '[]'}}
- name: envelope-with-unknown-members
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"v":1,"type":"t","x":{"id":"no","v":2},"_meta":null,"y":[{}]}'
  want: {envelope: {type: 't'}}
- name: envelope-members-in-capitals-are-unknown
  laws: [EVENTBUS-SSE-013]
  op: envelope
  note: 'ID, V and Type are other members than id, v and type.'
  text: '{"v":1,"V":2,"type":"t","Type":5,"TYPE":"u","ID":"no","Id":0}'
  want: {envelope: {type: 't'}}
- name: envelope-with-v-in-capitals-only
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"V":1,"type":"t"}'
  want: {dropped: true}
- name: envelope-with-type-in-capitals-only
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"v":1,"Type":"t"}'
  want: {dropped: true}
- name: envelope-data-of-every-kind-null
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"v":1,"type":"t","data":null}'
  want: {envelope: {type: 't', data: 'null'}}
- name: envelope-data-of-every-kind-text
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"v":1,"type":"t","data":"\\u00e9\\n"}'
  want: {envelope: {type: 't', data: '"\xc3\xa9\\n"'}}
- name: envelope-data-of-every-kind-number
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"v":1,"type":"t","data":-0.5e-3}'
  want: {envelope: {type: 't', data: '-0.5e-3'}}
- name: envelope-data-with-half-a-surrogate-pair
  laws: [EVENTBUS-SSE-013]
  op: envelope
  note: 'The grammar of JSON has it.'
  text: '{"v":1,"type":"t","data":"\\ud800"}'
  want: {envelope: {type: 't', data: '"\\ud800"'}}
- name: envelope-data-with-a-number-beyond-all-doubles
  laws: [EVENTBUS-SSE-013]
  op: envelope
  note: 'The grammar of JSON has it; no member that is looked at is concerned.'
  text: '{"v":1,"type":"t","data":1e999}'
  want: {envelope: {type: 't'}}
- name: envelope-data-of-many-levels
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: ['{"v":1,"type":"t","data":', {repeat: '[', count: 5000}, {repeat: ']', count: 5000}, '}']
  want: {envelope: {type: 't'}}
- name: envelope-of-a-mebibyte
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: ['{"v":1,"type":"t","data":"', {repeat: 'x', count: 1048576}, '"}']
  want: {envelope: {type: 't'}}
- name: envelope-type-with-escapes
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"v":1,"\\u0074ype":"\\u0061\\ud83d\\ude00\\"\\/"}'
  want: {envelope: {type: 'a\xf0\x9f\x98\x80"/'}}
- name: envelope-with-the-largest-id
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"id":9007199254740991,"v":1,"type":"t"}'
  want: {envelope: {id: 9007199254740991, type: 't'}}
- name: envelope-with-an-id-above-the-largest
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"id":9007199254740992,"v":1,"type":"t"}'
  want: {dropped: true}
- name: envelope-with-an-id-above-64-bits
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"id":18446744073709551617,"v":1,"type":"t"}'
  want: {dropped: true}
- name: envelope-with-an-id-above-all-numbers
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"id":1e999,"v":1,"type":"t"}'
  want: {dropped: true}
- name: envelope-with-id-0
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"id":0,"v":1,"type":"t"}'
  want: {dropped: true}
- name: envelope-with-id-minus-0
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"id":-0,"v":1,"type":"t"}'
  want: {dropped: true}
- name: envelope-with-a-negative-id
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"id":-1,"v":1,"type":"t"}'
  want: {dropped: true}
- name: envelope-with-a-fractional-id
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"id":1.5,"v":1,"type":"t"}'
  want: {dropped: true}
- name: envelope-with-an-id-written-with-a-point
  laws: [EVENTBUS-SSE-013]
  op: envelope
  note: 'A JSON number has no other kind: 3.0 is the integer 3.'
  text: '{"id":3.0,"v":1,"type":"t"}'
  want: {envelope: {id: 3, type: 't'}}
- name: envelope-with-an-id-written-with-an-exponent
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"id":3e2,"v":1,"type":"t"}'
  want: {envelope: {id: 300, type: 't'}}
- name: envelope-with-an-id-in-quotes
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"id":"3","v":1,"type":"t"}'
  want: {dropped: true}
- name: envelope-with-id-null
  laws: [EVENTBUS-SSE-013]
  op: envelope
  note: 'Present, and no integer; not the same as absent.'
  text: '{"id":null,"v":1,"type":"t"}'
  want: {dropped: true}
- name: envelope-with-id-true
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"id":true,"v":1,"type":"t"}'
  want: {dropped: true}
- name: envelope-with-an-id-in-a-list
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"id":[1],"v":1,"type":"t"}'
  want: {dropped: true}
- name: envelope-without-v
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"id":1,"type":"t"}'
  want: {dropped: true}
- name: envelope-with-v-2
  laws: [EVENTBUS-SSE-013, EVENTBUS-ID-003]
  op: envelope
  text: '{"id":1,"v":2,"type":"t"}'
  want: {dropped: true}
- name: envelope-with-v-0
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"id":1,"v":0,"type":"t"}'
  want: {dropped: true}
- name: envelope-with-v-in-quotes
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"id":1,"v":"1","type":"t"}'
  want: {dropped: true}
- name: envelope-with-v-true
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"id":1,"v":true,"type":"t"}'
  want: {dropped: true}
- name: envelope-with-v-null
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"id":1,"v":null,"type":"t"}'
  want: {dropped: true}
- name: envelope-with-a-fractional-v
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"id":1,"v":1.25,"type":"t"}'
  want: {dropped: true}
- name: envelope-with-v-written-with-a-point
  laws: [EVENTBUS-SSE-013]
  op: envelope
  note: 'The number 1.'
  text: '{"v":1.0,"type":"t"}'
  want: {envelope: {type: 't'}}
- name: envelope-with-v-written-with-an-exponent
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"v":10e-1,"type":"t"}'
  want: {envelope: {type: 't'}}
- name: envelope-without-a-type
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"id":1,"v":1}'
  want: {dropped: true}
- name: envelope-with-type-null
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"v":1,"type":null}'
  want: {dropped: true}
- name: envelope-with-a-number-for-a-type
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"v":1,"type":5}'
  want: {dropped: true}
- name: envelope-with-a-list-for-a-type
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"v":1,"type":["t"]}'
  want: {dropped: true}
- name: envelope-list
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '[{"v":1,"type":"t"}]'
  want: {dropped: true}
- name: envelope-null
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: 'null'
  want: {dropped: true}
- name: envelope-text
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '"t"'
  want: {dropped: true}
- name: envelope-number
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '1'
  want: {dropped: true}
- name: envelope-empty-object
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{}'
  want: {dropped: true}
- name: envelope-nothing
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: ''
  want: {dropped: true}
- name: envelope-spaces
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: ' \n'
  want: {dropped: true}
- name: envelope-cut-short
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"v":1,"type":"t"'
  want: {dropped: true}
- name: envelope-with-text-behind
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"v":1,"type":"t"} x'
  want: {dropped: true}
- name: envelope-twice
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"v":1,"type":"t"}\n{"v":1,"type":"u"}'
  want: {dropped: true}
- name: envelope-with-a-comma-too-many
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"v":1,"type":"t",}'
  want: {dropped: true}
- name: envelope-with-single-quotes
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{''v'':1,''type'':''t''}'
  want: {dropped: true}
- name: envelope-with-a-comment
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"v":1,/* */"type":"t"}'
  want: {dropped: true}
- name: envelope-with-nan
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"v":1,"type":"t","data":NaN}'
  want: {dropped: true}
- name: envelope-with-a-leading-zero
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"v":01,"type":"t"}'
  want: {dropped: true}
- name: envelope-with-a-plus
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"id":+1,"v":1,"type":"t"}'
  want: {dropped: true}
- name: envelope-with-a-raw-line-feed-in-a-text
  laws: [EVENTBUS-SSE-013, EVENTBUS-SSE-012]
  op: envelope
  note: 'What a JSON text cut inside a string into two data lines gives.'
  text: '{"v":1,"type":"t\nu"}'
  want: {dropped: true}
- name: envelope-with-a-raw-tab-in-a-text
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"v":1,"type":"t\tu"}'
  want: {dropped: true}
- name: envelope-with-a-raw-nul-in-a-text
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"v":1,"type":"t\0u"}'
  want: {dropped: true}
- name: envelope-with-an-unknown-escape
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '{"v":1,"type":"\\x41"}'
  want: {dropped: true}
- name: envelope-behind-a-byte-order-mark
  laws: [EVENTBUS-SSE-013]
  op: envelope
  note: 'U+FEFF is no white space of JSON.'
  text: '\xef\xbb\xbf{"v":1,"type":"t"}'
  want: {dropped: true}
- name: envelope-behind-a-no-break-space
  laws: [EVENTBUS-SSE-013]
  op: envelope
  text: '\xc2\xa0{"v":1,"type":"t"}'
  want: {dropped: true}

- name: envelopes-json-beats-the-field-lines
  laws: [EVENTBUS-SSE-011]
  op: envelopes
  feeds: ['id: 9\nevent: u\ndata: {"id":3,"v":1,"type":"t"}\n\n']
  want: {envelopes: [{id: 3, type: 't'}]}
- name: envelopes-an-id-line-gives-no-id
  laws: [EVENTBUS-SSE-011]
  op: envelopes
  feeds: ['id: 9\ndata: {"v":1,"type":"t"}\n\n']
  want: {envelopes: [{type: 't'}]}
- name: envelopes-mixed-with-comment-and-retry
  laws: [EVENTBUS-SSE-011]
  op: envelopes
  feeds: [': x\nretry: 5\ndata: {"id":1,"v":1,"type":"t"}\nfoo: y\n\n']
  want: {envelopes: [{id: 1, type: 't'}]}
- name: envelopes-blocks-without-data-yield-nothing
  laws: [EVENTBUS-SSE-011]
  op: envelopes
  feeds: ['retry: 3000\n\n: heartbeat\n\nid: 4\nevent: t\n\nfoo: x\n\ndata: {"v":1,"type":"t"}\n\n']
  want: {envelopes: [{type: 't'}]}
- name: envelopes-json-over-several-lines
  laws: [EVENTBUS-SSE-012]
  op: envelopes
  feeds: ['data: {"id":1,\ndata:"v":1,\ndata:  "type":"t"\ndata\ndata: }\n\n']
  want: {envelopes: [{id: 1, type: 't'}]}
- name: envelopes-with-and-without-a-space
  laws: [EVENTBUS-SSE-012]
  op: envelopes
  feeds: ['data:{"v":1,"type":"t"}\n\ndata: {"v":1,"type":"u"}\n\n']
  want: {envelopes: [{type: 't'}, {type: 'u'}]}
- name: envelopes-bad-ones-are-skipped
  laws: [EVENTBUS-SSE-013]
  op: envelopes
  feeds: ['data: {"id":1,"v":1,"type":"t"}\n\ndata: nonsense\n\ndata: {"id":2,"v":1,"type":"t"}\n\ndata: []\n\ndata: {"id":0,"v":1,"type":"t"}\n\ndata\n\ndata: {"id":3,"v":2,"type":"t"}\n\ndata: {"id":4,"v":1,"type":"t"}\n\n']
  want: {envelopes: [{id: 1, type: 't'}, {id: 2, type: 't'}, {id: 4, type: 't'}]}
- name: envelopes-with-mixed-separators
  laws: [EVENTBUS-SSE-010]
  op: envelopes
  feeds: ['data: {"id":1,"v":1,"type":"t"}\r\n\r', '\ndata: {"id":2,"v":1,"type":"t"}\n', '\ndata: {"id":3,"v":1,"type":"\xe2\x98', '\x83"}\r\n\r\n']
  want: {envelopes: [{id: 1, type: 't'}, {id: 2, type: 't'}, {id: 3, type: '\xe2\x98\x83'}]}
- name: envelopes-ids-may-go-back
  laws: [EVENTBUS-SSE-013]
  op: envelopes
  note: 'The order of ids is no matter of the client that hands them on.'
  feeds: ['data: {"id":5,"v":1,"type":"t"}\n\ndata: {"id":3,"v":1,"type":"t"}\n\ndata: {"id":5,"v":1,"type":"t"}\n\n']
  want: {envelopes: [{id: 5, type: 't'}, {id: 3, type: 't'}, {id: 5, type: 't'}]}
- name: envelopes-octets-that-are-not-utf-8
  laws: [SSE-WHATWG-001, EVENTBUS-SSE-013]
  op: envelopes
  feeds: ['data: {"v":1,"type":"t\xff"}\n\ndata: {"v":1,\xff"type":"t"}\n\n']
  want: {envelopes: [{type: 't\xef\xbf\xbd'}]}

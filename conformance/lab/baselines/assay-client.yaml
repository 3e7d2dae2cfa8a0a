target: assay-client
version: devel
entries: []
held:
- stomp/client/chunk/more-behind-a-cut-body@{1.0,1.1,1.2}
- stomp/client/decode/goes-on-after-binary@{1.0,1.1,1.2}
- stomp/client/deviant/crlf-before-1.2@{1.0,1.1}
- stomp/client/deviant/missing-headers-in-1.0@1.0
- stomp/client/deviant/r-in-1.1@1.1
- stomp/client/deviant/{bare-cr,missing-ack}@1.2
- stomp/client/deviant/{body-on-receipt,dangling-backslash,heart-beat-malformed,invalid-utf-8,length-beyond-the-end,length-has-no-sign,length-is-not-negative,length-wraps-around,missing-headers,no-version,raw-colon-in-value,undefined-escape,unknown-subscription}@{1.1,1.2}
- stomp/client/deviant/{client-command,empty-name,frame-before-connected,frame-in-place-of-connected,frames-after-error,length-counts-the-nul,length-is-a-number,length-repeated,length-too-short,lower-case-command,missing-colon,no-blank-line,nul-in-header,padded-command,receipt-unasked,second-connected,unknown-command,version-not-offered}@{1.0,1.1,1.2}
- stomp/client/forward/{other-body,then-ack,whole}@{1.0,1.1,1.2}
- stomp/client/habit/{answers-a-burst,loses-the-connection,replies-slowly}

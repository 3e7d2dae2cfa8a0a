- name: connid-of-nonces-swapped
  file: impl/substrate/handshake/tuple.go
  find: '"substrate/1 connid", dialer, listener'
  replace: '"substrate/1 connid", listener, dialer'
  breaks: [SUBSTRATE-HANDSHAKE-004]

- name: connid-of-one-nonce
  file: impl/substrate/handshake/tuple.go
  find: '"substrate/1 connid", dialer, listener'
  replace: '"substrate/1 connid", dialer, dialer'
  breaks: [SUBSTRATE-HANDSHAKE-003, SUBSTRATE-HANDSHAKE-004]

- name: transcript-without-the-tuple
  file: impl/substrate/handshake/tuple.go
  find: 'dialer, listener, t.octets()})'
  replace: 'dialer, listener})'
  breaks: [SUBSTRATE-AUTH-006, SUBSTRATE-HANDSHAKE-002]

- name: transcript-without-the-reply
  file: impl/substrate/handshake/tuple.go
  find: 'dialer, listener, t.octets()})'
  replace: 'dialer, dialer, t.octets()})'
  breaks: [SUBSTRATE-AUTH-006, SUBSTRATE-HANDSHAKE-002]

- name: tuple-without-the-seal
  file: impl/substrate/handshake/tuple.go
  find: 't.Auth, t.E2ESeal, t.E2ESign'
  replace: 't.Auth, t.E2ESign, t.E2ESign'
  breaks: [SUBSTRATE-AUTH-006, SUBSTRATE-HANDSHAKE-002]

- name: proof-without-a-role
  file: impl/substrate/handshake/tuple.go
  find: '"substrate/1 proof", role, th[:]'
  replace: '"substrate/1 proof", "dialer"+role[:0], th[:]'
  breaks: [SUBSTRATE-AUTH-005, SUBSTRATE-AUTH-006]

- name: proof-without-the-challenges
  file: impl/substrate/handshake/tuple.go
  find: 'th[:], challengeDialer, challengeListener})'
  replace: 'th[:], challengeDialer[:0], challengeListener[:0]})'
  breaks: [SUBSTRATE-AUTH-006, SUBSTRATE-AUTH-007]

- name: proof-is-not-looked-at
  file: impl/substrate/handshake/machine.go
  find: 'return right && m.known'
  replace: 'return m.known || right'
  breaks: [SUBSTRATE-AUTH-004, SUBSTRATE-AUTH-005]

- name: peer-unknown-with-the-decoy
  file: impl/substrate/handshake/machine.go
  find: 'return right && m.known'
  replace: 'return right'
  breaks: [SUBSTRATE-AUTH-007, SUBSTRATE-AUTH-008]

- name: listener-takes-its-own-nonce
  file: impl/substrate/handshake/listener.go
  find: 'if bytes.Equal(m.Nonce, l.nonce[:]) {'
  replace: 'if bytes.Equal(m.Nonce, nil) {'
  breaks: [SUBSTRATE-HANDSHAKE-004]

- name: dialer-takes-its-own-nonce
  file: impl/substrate/handshake/dialer.go
  find: 'if bytes.Equal(m.Nonce, d.nonce[:]) {'
  replace: 'if bytes.Equal(m.Nonce, nil) {'
  breaks: [SUBSTRATE-HANDSHAKE-004]

- name: choice-by-the-listener
  file: impl/substrate/handshake/tuple.go
  find: 'at := slices.IndexFunc(s.ours, func(name string) bool { return slices.Contains(s.theirs, name) })'
  replace: |-
    s.ours, s.theirs = s.theirs, s.ours
    		at := slices.IndexFunc(s.ours, func(name string) bool { return slices.Contains(s.theirs, name) })
  breaks: [SUBSTRATE-HANDSHAKE-006]

- name: choice-without-a-scope
  file: impl/substrate/handshake/tuple.go
  find: 'if scopes != 1 {'
  replace: 'if scopes > 1 {'
  breaks: [SUBSTRATE-HANDSHAKE-006, SUBSTRATE-HANDSHAKE-007]

- name: choice-of-version-0
  file: impl/substrate/handshake/tuple.go
  find: 'if t.Version == 0 {'
  replace: 'if len(dialer.versions) == 0 {'
  breaks: [SUBSTRATE-HANDSHAKE-006]

- name: dialer-takes-features-it-did-not-offer
  file: impl/substrate/handshake/dialer.go
  find: 'if !slices.Equal(t.Features, m.Features) {'
  replace: 'if !slices.Equal(t.Features, m.Features) && len(m.Features) == 0 {'
  breaks: [SUBSTRATE-HANDSHAKE-006]

- name: deadline-at-5000-ms
  file: impl/substrate/handshake/machine.go
  find: 'now.Sub(m.opened) > Deadline {'
  replace: 'now.Sub(m.opened) >= Deadline {'
  breaks: [SUBSTRATE-HANDSHAKE-008]

- name: deadline-of-6-seconds
  file: impl/substrate/handshake/limits.go
  find: 'Deadline = 5 * time.Second'
  replace: 'Deadline = 6 * time.Second'
  breaks: [SUBSTRATE-HANDSHAKE-008]

- name: budget-of-an-octet-more
  file: impl/substrate/handshake/limits.go
  find: 'MaxOctets = 65536'
  replace: 'MaxOctets = 65537'
  breaks: [SUBSTRATE-HANDSHAKE-008]

- name: budget-of-one-message
  file: impl/substrate/handshake/machine.go
  find: 'm.octets += len(b)'
  replace: 'm.octets = len(b)'
  breaks: [SUBSTRATE-HANDSHAKE-008]

- name: peer-with-a-slash
  file: impl/substrate/handshake/config.go
  find: '&& !strings.Contains(s, "/") &&'
  replace: '&& !strings.Contains(s, "//") &&'
  breaks: [SUBSTRATE-HANDSHAKE-005]

- name: peer-of-65
  file: impl/substrate/handshake/limits.go
  find: 'MaxPeer = 64'
  replace: 'MaxPeer = 65'
  breaks: [SUBSTRATE-HANDSHAKE-005]

- name: epoch-of-7
  file: impl/substrate/handshake/messages.go
  find: 'len(epoch) == 8'
  replace: 'len(epoch) >= 7'
  breaks: [SUBSTRATE-HANDSHAKE-005]

- name: features-in-any-order
  file: impl/substrate/handshake/messages.go
  find: 'features[i-1] >= token'
  replace: 'features[i-1] == token'
  breaks: [SUBSTRATE-HANDSHAKE-005]

- name: features-twice
  file: impl/substrate/handshake/messages.go
  find: 'features[i-1] >= token'
  replace: 'features[i-1] > token'
  breaks: [SUBSTRATE-HANDSHAKE-005]

- name: unknown-keys-are-ignored
  file: impl/substrate/handshake/messages.go
  find: '&& bytes.Equal(detCBOR(m), b)'
  replace: '&& (len(b) > 0 || bytes.Equal(detCBOR(m), b))'
  breaks: [SUBSTRATE-HANDSHAKE-005]

- name: frame-is-a-malformed-message
  file: impl/substrate/handshake/messages.go
  find: 'if _, err := wire.Decode(b); err == nil {'
  replace: 'if _, err := wire.Decode(b); err == nil && len(b) == 0 {'
  breaks: [SUBSTRATE-HANDSHAKE-001, SUBSTRATE-WIRE-006]

- name: none-looks-at-no-transcript
  file: impl/substrate/handshake/machine.go
  find: 'if !hmac.Equal(r.TH, m.th[:]) {'
  replace: 'if len(r.TH) != hashSize {'
  breaks: [SUBSTRATE-AUTH-006]

- name: challenge-of-any-size
  file: impl/substrate/handshake/listener.go
  find: 'm.T != typeChallenge || len(m.C) != challengeSize {'
  replace: 'm.T != typeChallenge {'
  breaks: [SUBSTRATE-AUTH-007]

- name: proof-of-another-size-is-wrong-only
  file: impl/substrate/handshake/listener.go
  find: 'm.T != typeProof || len(m.Proof) != hashSize {'
  replace: 'm.T != typeProof {'
  breaks: [SUBSTRATE-AUTH-007]

- name: hmac-goes-with-none
  file: impl/substrate/handshake/config.go
  find: 'Auth: []string{c.Auth.Name()}'
  replace: 'Auth: []string{c.Auth.Name(), nameNone}'
  breaks: [SUBSTRATE-AUTH-003]

- name: listener-is-ready-without-a-proof
  file: impl/substrate/handshake/listener.go
  find: 'if !l.proven(m.Proof, roleDialer, l.theirs, l.challenge[:]) {'
  replace: 'if len(m.Proof) == 0 {'
  breaks: [SUBSTRATE-AUTH-004, SUBSTRATE-AUTH-005]

- name: suites-not-as-advertised
  file: impl/substrate/handshake/suites.go
  find: |-
    names[i] = s.Name
    
  replace: |-
    names[len(r)-1-i] = s.Name
    
  breaks: [SUBSTRATE-E2E-001]

- name: leaves-out-auth
  file: model/substratemodel/handshake.go
  find: 'return proof{role: role, transcript: [2]hello{v.hello, v.reply}, tuple: v.tuple, challenges: challenges}'
  replace: |-
    p := proof{role: role, transcript: [2]hello{v.hello, v.reply}, tuple: v.tuple, challenges: challenges}
    	p.tuple[ElementAuth], p.transcript[0][ElementAuth], p.transcript[1][ElementAuth] = 0, offer{}, offer{}
    	return p

- name: leaves-out-codec
  file: model/substratemodel/handshake.go
  find: 'return proof{role: role, transcript: [2]hello{v.hello, v.reply}, tuple: v.tuple, challenges: challenges}'
  replace: |-
    p := proof{role: role, transcript: [2]hello{v.hello, v.reply}, tuple: v.tuple, challenges: challenges}
    	p.tuple[ElementCodec], p.transcript[0][ElementCodec], p.transcript[1][ElementCodec] = 0, offer{}, offer{}
    	return p

- name: leaves-out-conn-id
  file: model/substratemodel/handshake.go
  find: 'return proof{role: role, transcript: [2]hello{v.hello, v.reply}, tuple: v.tuple, challenges: challenges}'
  replace: |-
    p := proof{role: role, transcript: [2]hello{v.hello, v.reply}, tuple: v.tuple, challenges: challenges}
    	p.tuple[ElementConnID], p.transcript[0][ElementConnID], p.transcript[1][ElementConnID] = 0, offer{}, offer{}
    	return p

- name: leaves-out-features
  file: model/substratemodel/handshake.go
  find: 'return proof{role: role, transcript: [2]hello{v.hello, v.reply}, tuple: v.tuple, challenges: challenges}'
  replace: |-
    p := proof{role: role, transcript: [2]hello{v.hello, v.reply}, tuple: v.tuple, challenges: challenges}
    	p.tuple[ElementFeatures], p.transcript[0][ElementFeatures], p.transcript[1][ElementFeatures] = 0, offer{}, offer{}
    	return p

- name: leaves-out-scope
  file: model/substratemodel/handshake.go
  find: 'return proof{role: role, transcript: [2]hello{v.hello, v.reply}, tuple: v.tuple, challenges: challenges}'
  replace: |-
    p := proof{role: role, transcript: [2]hello{v.hello, v.reply}, tuple: v.tuple, challenges: challenges}
    	p.tuple[ElementScope], p.transcript[0][ElementScope], p.transcript[1][ElementScope] = 0, offer{}, offer{}
    	return p

- name: leaves-out-seal
  file: model/substratemodel/handshake.go
  find: 'return proof{role: role, transcript: [2]hello{v.hello, v.reply}, tuple: v.tuple, challenges: challenges}'
  replace: |-
    p := proof{role: role, transcript: [2]hello{v.hello, v.reply}, tuple: v.tuple, challenges: challenges}
    	p.tuple[ElementSeal], p.transcript[0][ElementSeal], p.transcript[1][ElementSeal] = 0, offer{}, offer{}
    	return p

- name: leaves-out-sign
  file: model/substratemodel/handshake.go
  find: 'return proof{role: role, transcript: [2]hello{v.hello, v.reply}, tuple: v.tuple, challenges: challenges}'
  replace: |-
    p := proof{role: role, transcript: [2]hello{v.hello, v.reply}, tuple: v.tuple, challenges: challenges}
    	p.tuple[ElementSign], p.transcript[0][ElementSign], p.transcript[1][ElementSign] = 0, offer{}, offer{}
    	return p

- name: leaves-out-version
  file: model/substratemodel/handshake.go
  find: 'return proof{role: role, transcript: [2]hello{v.hello, v.reply}, tuple: v.tuple, challenges: challenges}'
  replace: |-
    p := proof{role: role, transcript: [2]hello{v.hello, v.reply}, tuple: v.tuple, challenges: challenges}
    	p.tuple[ElementVersion], p.transcript[0][ElementVersion], p.transcript[1][ElementVersion] = 0, offer{}, offer{}
    	return p

- name: no-proof
  file: model/substratemodel/handshake.go
  find: 'fresh := [2]uint8{challengeD, challengeL}'
  replace: |-
    return true, true
    	fresh := [2]uint8{challengeD, challengeL}

- name: relative-roles
  file: model/substratemodel/handshake.go
  find: 'return proof{role: role, transcript: [2]hello{v.hello, v.reply}, tuple: v.tuple, challenges: challenges}'
  replace: |-
    p := proof{role: role, transcript: [2]hello{v.hello, v.reply}, tuple: v.tuple, challenges: challenges}
    	p.role = 0
    	return p

- name: reusable-proofs
  file: model/substratemodel/handshake.go
  find: 'return proof{role: role, transcript: [2]hello{v.hello, v.reply}, tuple: v.tuple, challenges: challenges}'
  replace: |-
    p := proof{role: role, transcript: [2]hello{v.hello, v.reply}, tuple: v.tuple, challenges: challenges}
    	p.challenges = [2]uint8{}
    	p.tuple[ElementConnID], p.transcript[0][ElementConnID], p.transcript[1][ElementConnID] = 0, offer{}, offer{}
    	return p

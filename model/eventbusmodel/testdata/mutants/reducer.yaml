- name: cursor-goes-back
  file: model/eventbusmodel/reducer.go
  find: 'if f.ID > v.LastEventID {'
  replace: 'if f.ID > v.LastEventID || f.ID != 0 {'

- name: counts-unknown
  file: model/eventbusmodel/reducer.go
  find: |-
    return []View{v}
    	case judgedMalformed:
  replace: |-
    return []View{counted}
    		return []View{v}
    	case judgedMalformed:

- name: ignores-malformed
  file: model/eventbusmodel/reducer.go
  find: 'case judgedMalformed:'
  replace: |-
    case judgedMalformed:
    		return []View{v}

- name: skip-forgets-cursor
  file: model/eventbusmodel/reducer.go
  find: 'if v.Awaiting && !m.passes(f.Type) {'
  replace: |-
    if v.Awaiting && !m.passes(f.Type) {
    		v.LastEventID = 0

- name: terminals-wait
  file: model/eventbusmodel/reducer.go
  find: 'return true'
  replace: 'return kind == TypeResync'

- name: warnings-pass
  file: model/eventbusmodel/reducer.go
  find: 'return m.cfg.Dialect >= Later'
  replace: |-
    return m.cfg.Dialect >= Later
    	case TypeWarning:
    		return true

- name: resync-ends
  file: model/eventbusmodel/reducer.go
  find: 'v.Awaiting, v.Resyncs, v.LastResync = true, v.Resyncs+1, f.Data'
  replace: |-
    v.Awaiting, v.Resyncs, v.LastResync = true, v.Resyncs+1, f.Data
    		v.Alive = false

- name: resync-toggles
  file: model/eventbusmodel/reducer.go
  find: 'v.Awaiting, v.Resyncs, v.LastResync = true, v.Resyncs+1, f.Data'
  replace: |-
    v.Awaiting, v.Resyncs, v.LastResync = true, v.Resyncs+1, f.Data
    		v.Awaiting = v.Resyncs%2 == 1

- name: warning-ends
  file: model/eventbusmodel/reducer.go
  find: 'v.Warnings, v.LastWarning = v.Warnings+1, f.Data'
  replace: |-
    v.Warnings, v.LastWarning = v.Warnings+1, f.Data
    		v.Alive = false

- name: terminal-keeps-pending
  file: model/eventbusmodel/reducer.go
  find: |-
    v.Alive = false
    		v.Pending = nil
  replace: 'v.Alive = false'

- name: last-terminal
  file: model/eventbusmodel/reducer.go
  find: |-
    if v.Terminal == "" || !ofSession(v.Terminal) && ofSession(f.Type) {
    			v.Terminal, v.TerminalData = f.Type, f.Data
    		}
  replace: 'v.Terminal, v.TerminalData = f.Type, f.Data'

- name: snapshot-clears
  file: model/eventbusmodel/reducer.go
  find: 'case "session_recording_degraded":'
  replace: |-
    // EVENTBUS-REDUCER-004
    		v.Awaiting = false
    	case "session_recording_degraded":

- name: replay-ends
  file: model/eventbusmodel/reducer.go
  find: 'case judgedOpen:'
  replace: |-
    case judgedOpen:
    		if f.Type == TypeReplayComplete {
    			v.Alive = false
    		}

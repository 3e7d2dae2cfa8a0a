target: redis-inbox
version: 8.2.1 on redis 7.0.15 without a store
entries: []
held:
- delivery/no-fault/bursts
- delivery/receiver-crash/{kill,points}
- delivery/receiver-link/{backlog,cut,half-open,held-handshake,long-outage,reset,second-cut,swallow}
- delivery/sender-link/{backlog,cut,half-open,held-handshake,long-outage,reset,second-cut,swallow}

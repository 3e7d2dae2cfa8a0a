target: pg-boss
version: 12.40.0 on postgresql 15
entries: []
held:
- delivery/broker-crash/{kill,pause}
- delivery/no-fault/bursts
- delivery/receiver-link/{backlog,cut,half-open,held-handshake,long-outage,reset,second-cut,swallow}
- delivery/sender-link/{backlog,cut,half-open,held-handshake,long-outage,reset,second-cut,swallow}
- delivery/workers/{cut,kill,no-fault,pause,stop}

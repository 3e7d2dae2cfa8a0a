name: aimock-1.14.5
title: aimock 1.14.5 as a proxy
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 500ms}
baseline: ../baselines/aimock-1.14.5.yaml

name: aimock-1.14.3
title: aimock 1.14.3 as a proxy
deadlines: {reply: 2s, close: 3s, quiet: 300ms, heartbeat: 500ms}
baseline: ../baselines/aimock-1.14.3.yaml

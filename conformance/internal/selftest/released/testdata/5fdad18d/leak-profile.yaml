leak:
  metrics: http://127.0.0.1:18582/metrics
  gauges: [subscriptions]
  release: 2s

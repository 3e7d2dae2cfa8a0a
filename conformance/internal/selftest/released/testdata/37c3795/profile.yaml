# What the probe saw. Every run probes again, so none of this needs to be declared.
#   queues: a message goes to one subscriber, and is kept when there is none
#   topics: a message goes to every subscriber, and is dropped when there is none
#   order: kept in a burst of 500 (0 inversions)
#   redelivery: an unacknowledged message comes back when its consumer leaves
#   limits: a body of 65536 bytes is not refused; a header of 1000 bytes is not refused
#   receipts: none for SUBSCRIBE, UNSUBSCRIBE
name: "stompd"
# A run exits 2 if the broker stops speaking one of these.
versions: [1.1, 1.2]
# The virtual host of CONNECT.
host: "127.0.0.1"
login: "guest"
passcode: {env: ASSAY_PASSCODE}
# How destinations are spelled.
queue: /queue/{name}
topic: /topic/{name}
# Headers for every frame of a command. On RabbitMQ these two make Assay's queues expire.
headers:
  # send: {x-expires: 60000}
  # subscribe: {x-expires: 60000}
# Features that the broker lacks on purpose. Their cases are skipped instead of failed.
unsupported:
  # receipts: say why
  # transactions: say why
  # ack: say why
  # nack: say why

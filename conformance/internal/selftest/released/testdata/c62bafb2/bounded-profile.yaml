name: bounded-bus
versions: [bounded]

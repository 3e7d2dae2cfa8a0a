// Relays from the port of its first argument to that of its second, and runs out of heap at the header fatal:yes.
const net = require("node:net");

/** @type {object[]} */
const kept = [];
net.createServer((client) => {
  const broker = net.connect(Number(process.argv[3]), "127.0.0.1");
  client.on("data", (/** @type {Buffer} */ data) => {
    while (data.includes("\nfatal:yes\n")) kept.push({ at: kept.length });
  });
  client.setNoDelay().on("error", () => broker.destroy()).pipe(broker);
  broker.setNoDelay().on("error", () => client.destroy()).pipe(client);
}).listen(Number(process.argv[2]), "127.0.0.1");

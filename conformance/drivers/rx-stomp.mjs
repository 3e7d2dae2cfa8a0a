// RxStomp on a STOMP broker over WebSocket. It queues messages while it is offline and subscribes again, but never resends, so what is
// in flight when a link breaks may be lost.
//
//   npm install @stomp/rx-stomp ws
//   assay serve stomp --websocket 127.0.0.1:15674 --heart-beat 1s
//   assay test delivery tcp://127.0.0.1:15674 --expect at-most-once,ordered -- node rx-stomp.mjs
import { RxStomp } from "@stomp/rx-stomp";
import { WebSocket } from "ws";
import { serve } from "./serve.mjs";

/** @param {import("./serve.mjs").Side} side */
async function connect({ host, port, onClose }) {
  const client = new RxStomp();
  client.configure({
    webSocketFactory: () => new WebSocket(`ws://${host}:${port}/`, "v12.stomp"),
    reconnectDelay: 50, connectionTimeout: 3000, heartbeatIncoming: 1000, heartbeatOutgoing: 1000, discardWebsocketOnCommFailure: true,
  });
  onClose(() => client.deactivate({ force: true }));
  client.activate();
  await new Promise((resolve) => client.connected$.subscribe(resolve));
  return client;
}

serve({
  async sender(side) {
    const client = await connect(side);
    return (text) => client.publish({ destination: `/queue/${side.run}`, body: text });
  },
  async receiver(side) {
    const client = await connect(side);
    const subscribed = client.asyncReceipt("subscribed");
    client.watch(`/queue/${side.run}`, { receipt: "subscribed" }).subscribe((message) => side.emit("got", message.body));
    await subscribed;
  },
});

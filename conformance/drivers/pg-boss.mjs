// pg-boss: a queue for each run, in the database postgres. PGUSER and PGPASSWORD give the login.
//
//   npm install pg-boss
//   assay test delivery tcp://127.0.0.1:5432 --expect at-least-once --redelivery 15s --parallel 4 --receivers 3 -- node pg-boss.mjs
import { PgBoss } from "pg-boss";
import { serve } from "./serve.mjs";

/**
 * @param {import("./serve.mjs").Side} side
 * @param {boolean} supervise Whether it returns expired jobs to their queue.
 */
async function start({ host, port, run, onClose }, supervise) {
  const pool = { host, port, database: "postgres", max: 2, query_timeout: 3000, connectionTimeoutMillis: 3000 };
  const boss = new PgBoss({ ...pool, schedule: false, supervise, superviseIntervalSeconds: 2, monitorIntervalSeconds: 2 });
  boss.on("error", () => {}); // its pool dials again
  onClose(() => boss.stop({ graceful: false }));
  await boss.start();
  await boss.createQueue(run, { expireInSeconds: 5, retryLimit: 100, retryDelay: 0 });
  return boss;
}

serve({
  async sender(side) {
    const boss = await start(side, false);
    return (text) => boss.send(side.run, { text }).then(() => side.emit("acked", text), () => side.emit("failed", text));
  },
  async receiver(side) {
    const boss = await start(side, true);
    side.onStop(() => boss.stop({ graceful: true }));
    await boss.work(side.run, { pollingIntervalSeconds: 0.5, batchSize: side.worker ? 1 : 200 }, async (jobs) => {
      for (const job of jobs) await side.handle(/** @type {{text: string}} */ (job.data).text, job.signal);
    });
  },
});

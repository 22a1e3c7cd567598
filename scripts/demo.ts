// Runs Tocsin with sample alerts, two on-call teams and mock phones until Ctrl-C: npm run demo
import { setTimeout as sleep } from 'node:timers/promises';
import { seedDemo, startDemo } from './demo/start-demo.ts';

const RESEND_INTERVAL_MS = 60_000;

const shutdown = new AbortController();
const { signal } = shutdown;
for (const name of ['SIGINT', 'SIGTERM']) process.on(name, () => shutdown.abort());

await using cleanup = new AsyncDisposableStack();
const demo = await startDemo(cleanup, ({ to, by, text }) => {
  console.log(`${new Date().toLocaleTimeString()}  ${by} to ${to}: ${text}`);
});
console.log(`Web UI: ${demo.world.server.url}
Phones: ${demo.phones.url}

HighErrorRate pages alice, and calls her after 10 seconds. She does not answer.
bob and frank are on call next, and get a reminder and a test call. Only bob confirms.

  Alerts   Open an alert of HighErrorRate, and select "Escalate now" to call the backup.
  Phones   Press 1 on alice's call to acknowledge, or on frank's to confirm his shift.
  On call  Page a team, cover or swap a shift, or subscribe to a calendar feed.
           Covering the current shift sends a handover message.

Press Ctrl-C to stop.
`);
try {
  await seedDemo(demo);
  // Like Prometheus, resend the alerts before `resolve_timeout` resolves them.
  for (;;) {
    await sleep(RESEND_INTERVAL_MS, undefined, { signal });
    await demo.world.post(demo.alerts);
  }
} catch (error) {
  if (!signal.aborted) throw error;
}

import { once } from 'node:events';
import type { Clock } from '../../src/kernel/time.ts';
import { loadService } from './internals.ts';
import type { TimeOrder } from './moved-time.ts';
import type { PauseOrder } from './step-pauses.ts';

const { CertificatesSource, createApp, instant, Loops, readConfig, StepWatch, WatchRenewals } = await loadService();

/*
 * The built service on a clock that is moved over its channel. Its timers keep real time, so the periodic scan of the hosts and
 * the renewal check are done as soon as the clock was moved, and then reported: `{ followed: aheadMs }`. It can also hold a step back.
 */
let aheadMs = 0;
const clock: Clock = { now: () => instant(Date.now() + aheadMs) };

const read = readConfig(process.env);
if (!read.ok) throw new Error(read.problems.join('\n'));
const umpire = await createApp(read.config, { clock });
const watch = umpire.app.get(WatchRenewals);
// Not every five minutes: that would be right after each jump, when the views are too old to say who is connected.
Object.assign(umpire.app.get(CertificatesSource), { everyMs: 0 });
// For tests of certificates that automatic renewal has failed to replace.
if (process.env['WITHOUT_RENEWALS']) Object.assign(watch, { pass: () => Promise.resolve() });

const follow = async (order: TimeOrder): Promise<void> => {
  ({ aheadMs } = order);
  await umpire.app.get(Loops).run('scan-certificates');
  // The first one may already have been running.
  await watch.pass();
  await watch.pass();
  process.send?.({ followed: order.aheadMs });
};
let pauseBefore: string | null = null;
umpire.app.get(StepWatch).observe(async (moment, { name }, direction) => {
  if (moment !== 'intended' || direction !== 'do' || name !== pauseBefore) return;
  process.send?.('paused');
  await once(process, 'message');
});

process.on('message', (order: TimeOrder | PauseOrder) => {
  if ('pauseBefore' in order) ({ pauseBefore } = order);
  else void follow(order);
});
process.once('SIGTERM', () => void umpire.close().then(() => process.exit(0)));
process.stdout.write(`listening on ${await umpire.listen()}\n`);

import { loadService } from '../../e2e/internals.ts';

/* The built service, which does its periodic work on request, so that nobody has to wait for the next minute. */
const { createApp, readConfig, Loops, PruneHistory, SystemClock, WatchRenewals } = await loadService();
// As in `timed-service.ts`.
SystemClock.prototype.isSteady = (): boolean => true;

const read = readConfig(process.env);
if (!read.ok) throw new Error(read.problems.join('\n'));
const umpire = await createApp(read.config);

const doDueWork = async (): Promise<void> => {
  for (const name of ['test-arbiters', 'scan-certificates', 'check-conformance'] as const)
    await umpire.app.get(Loops).run(name);
  await umpire.app.get(WatchRenewals).pass();
  await umpire.app.get(PruneHistory).run();
  process.send?.('done');
};

process.on('message', () => void doDueWork());
process.once('SIGTERM', () => void umpire.close().then(() => process.exit(0)));
process.stdout.write(`listening on ${await umpire.listen()}\n`);

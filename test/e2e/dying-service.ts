import { loadService } from './internals.ts';

const { createApp, readConfig, StepWatch } = await loadService();

/*
 * The built service, but one that dies by kill -9 at the moment that DIE_AT names: `MOMENT STEP SUBJECT-OR-* [do|undo]`.
 * Steps that must fail, so that their job is undone, are named by FAIL_AT: `STEP SUBJECT-OR-*`, separated by commas.
 */
const [moment, stepName, subject, direction = 'do'] = (process.env['DIE_AT'] ?? '').split(' ');
const failing = (process.env['FAIL_AT'] ?? '').split(',').map((step) => step.split(' '));

const read = readConfig(process.env);
if (!read.ok) throw new Error(read.problems.join('\n'));
const umpire = await createApp(read.config);
umpire.app.get(StepWatch).observe((at, step, way) => {
  const isSubject = (wanted: string | undefined): boolean => wanted === '*' || wanted === step.subject;
  if (at === moment && step.name === stepName && isSubject(subject) && way === direction)
    process.kill(process.pid, 'SIGKILL');
  const fails =
    way === 'do' && at === 'effected' && failing.some(([name, wanted]) => name === step.name && isSubject(wanted));
  return fails ? Promise.reject(new Error('made to fail by a test')) : Promise.resolve();
});
const address = await umpire.listen();
process.once('SIGTERM', () => void umpire.close().then(() => process.exit(0)));
process.stdout.write(`listening on ${address}\n`);

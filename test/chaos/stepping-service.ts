import { loadService } from '../e2e/internals.ts';
import type { Reached } from './moment.ts';

const { createApp, readConfig, Ssh2Connection, StepWatch } = await loadService();

/*
 * The built service, which reports each moment (moment.ts) and waits there for an answer. It waits after the lease was checked, so a
 * pause of the process makes a command arrive late.
 */
const waiting = new Map<number, () => void>();
let count = 0;
let currentStep = '';

const reach = (detail: string): Promise<void> =>
  new Promise((resolve) => {
    const number = (count += 1);
    waiting.set(number, resolve);
    process.send?.({ number, step: currentStep, detail } satisfies Reached);
  });

process.on('message', ({ number }: Pick<Reached, 'number'>) => {
  waiting.get(number)?.();
  waiting.delete(number);
});

/** Scripts that change a host begin with change.sh, which defines this function. */
const CHANGES = 'refuse() {';

const { prototype } = Ssh2Connection;
const runScript = Reflect.get(prototype, 'script');
prototype.script = async function (script, args, options) {
  if (!script.text.includes(CHANGES)) return runScript.call(this, script, args, options);
  await reach(`before ${script.name} ${this.host}`);
  const finished = await runScript.call(this, script, args, options);
  await reach(`after ${script.name} ${this.host}`);
  return finished;
};

const read = readConfig(process.env);
if (!read.ok) throw new Error(read.problems.join('\n'));
const umpire = await createApp(read.config);
umpire.app.get(StepWatch).observe(async (moment, { name, subject }, direction) => {
  // Nothing happens on a host between this moment and the next step's intent.
  if (moment === 'recorded') return;
  currentStep = direction === 'do' ? name : `undo ${name}`;
  await reach(`${moment} ${subject}`);
});
const address = await umpire.listen();
process.once('SIGTERM', () => void umpire.close().then(() => process.exit(0)));
process.once('disconnect', () => process.exit(1));
process.stdout.write(`listening on ${address}\n`);

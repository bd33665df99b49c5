import 'reflect-metadata';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Reached } from './moment.ts';

/** The modules of the build that CHAOS_DIST names, with the types of their sources. */
const built = <T>(path: string): Promise<T> =>
  import(pathToFileURL(join(process.env['CHAOS_DIST'] ?? '', 'src', path)).href) as Promise<T>;
const { createApp } = await built<typeof import('../../src/create-app.ts')>('create-app.js');
const { StepWatch } = await built<typeof import('../../src/changes/engine/run/step-watch.ts')>(
  'changes/engine/run/step-watch.js',
);
const { readConfig } = await built<typeof import('../../src/platform/config/config.ts')>('platform/config/config.js');
const { Ssh2Connection } = await built<typeof import('../../src/platform/ssh/ssh2-connection.ts')>(
  'platform/ssh/ssh2-connection.js',
);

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

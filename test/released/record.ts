import { join, resolve } from 'node:path';
import { runnerImport } from 'vite';
import { buildWhenStale, PROJECT } from '../machine/build.ts';
import { observe } from './behaviour.ts';
import { makeOutputs } from './outputs.ts';
import { record } from './recorder.ts';
import { saveBehaviour, saveCommandFiles, saveOutputs } from './release.ts';

const USAGE = `usage: npm run release:record -- v1.2.3 DATA-DIRECTORY BACKUP FLEET-FILE
       npm run release:record -- v1.2.3 BUILT-TREE     (only its behaviour and its files, on the data that is recorded)
`;
const MAIN = 'dist/src/main.js';

const recordToday = async (
  release: string,
  dataDirectory: string,
  backup: string,
  fleetFile: string,
): Promise<void> => {
  if ((await buildWhenStale()) !== 0) process.exit(1);
  const count = await record(release, join(PROJECT, MAIN), dataDirectory);
  // The command's source has syntax that Node cannot run without a compiler.
  const file = join(import.meta.dirname, 'todays-interfaces.ts');
  const { module } = await runnerImport<typeof import('./todays-interfaces.ts')>(file);
  saveCommandFiles(release, module.INTERFACES, backup, fleetFile);
  process.stdout.write(`Recorded ${count} answers in test/released/${release}.\n`);
};

const recordBehaviour = async (release: string, tree: string): Promise<void> => {
  const behaviour = await observe(release, join(tree, MAIN));
  saveBehaviour(release, behaviour);
  process.stdout.write(
    `Recorded ${Object.keys(behaviour.exitCodes).length} exit codes and ${behaviour.events.length} events.\n`,
  );
};

const recordOutputs = async (release: string, tree: string): Promise<void> => {
  const { lists, reports } = await makeOutputs(release, join(tree, MAIN));
  saveOutputs(release, { lists, reports });
  process.stdout.write(`Recorded ${Object.keys(lists).length} lists and ${Object.keys(reports).length} reports.\n`);
};

const [release = '', directory, backup, fleetFile] = process.argv.slice(2);
if (!/^v\d+\.\d+\.\d+$/.test(release) || !directory || (backup && !fleetFile)) {
  process.stderr.write(USAGE);
  process.exit(64);
}
if (backup && fleetFile) await recordToday(release, directory, backup, fleetFile);
const tree = resolve(backup ? PROJECT : directory);
await recordBehaviour(release, tree);
await recordOutputs(release, tree);

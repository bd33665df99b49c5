import { join } from 'node:path';
import { runnerImport } from 'vite';
import { buildWhenStale, PROJECT } from '../machine/build.ts';
import { record } from './recorder.ts';
import { saveCommandFiles } from './release.ts';

const [release = '', dataDirectory, backup, fleetFile] = process.argv.slice(2);
if (!/^v\d+\.\d+\.\d+$/.test(release) || !dataDirectory || !backup || !fleetFile) {
  process.stderr.write('usage: npm run release:record -- v1.2.3 DATA-DIRECTORY BACKUP FLEET-FILE\n');
  process.exit(64);
}
if ((await buildWhenStale()) !== 0) process.exit(1);
const count = await record(release, join(PROJECT, 'dist/src/main.js'), dataDirectory);
// The command's source has syntax that Node cannot run without a compiler.
const { module } = await runnerImport<typeof import('./interfaces.ts')>(join(import.meta.dirname, 'interfaces.ts'));
saveCommandFiles(release, await module.interfacesToday(), backup, fleetFile);
process.stdout.write(`Recorded ${count} answers in test/released/${release}.\n`);

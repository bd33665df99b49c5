import { installTools } from './packages.ts';

/* `npm run test:tools`: installs the programs that some tests run, as root on Debian. */
const obstacle = await installTools();
if (obstacle !== null) {
  process.stderr.write(`${obstacle}\n`);
  process.exitCode = 1;
}

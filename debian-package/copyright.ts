import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { shippedPackages } from '../scripts/dependencies.ts';
import { noticeOf, noticesOf } from '../scripts/licences.ts';

/* Prints the licences of Umpire and of everything that the package bundles. In the project's root: copyright.ts RELEASE LICENSE-OF-NODE */

const [release = '', licenceOfNode = ''] = process.argv.slice(2);

const textOf = (path: string): string => readFileSync(path, 'utf8');

const PARTS: Readonly<Record<string, string>> = {
  Umpire: `${textOf(join(release, 'LICENSE'))}
The parts below belong to others. The whole texts of the Apache License 2.0 and
of the GPL 3 are in /usr/share/common-licenses/Apache-2.0 and
/usr/share/common-licenses/GPL-3.
`,
  'Node.js and its libraries': noticeOf('Node.js', [licenceOfNode]),
  'Inside the command, umpire.cjs': textOf(join(release, 'dist/licenses.md')),
  'Inside the dashboard and the manual': textOf(join(release, 'dist/web/licenses.md')).replace(/^[^]*?(?=^## )/m, ''),
  // From the clone: the release has no README files, and a few packages state their licence only there.
  'The packages of Umpire': noticesOf(shippedPackages('.')),
};

for (const [title, text] of Object.entries(PARTS)) process.stdout.write(`# ${title}\n\n${text}\n`);

import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { manualSite } from './site.ts';

/* Writes the manual as HTML into dist/manual. Run it in the project's root. */

const TARGET = 'dist/manual';

const site = manualSite('.');
rmSync(TARGET, { recursive: true, force: true });
for (const [path, content] of site) {
  mkdirSync(dirname(join(TARGET, path)), { recursive: true });
  writeFileSync(join(TARGET, path), content);
}

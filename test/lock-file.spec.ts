import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { PROJECT } from './machine/build.ts';

interface Entry {
  readonly resolved?: string;
  readonly gypfile?: boolean;
  readonly hasInstallScript?: boolean;
  readonly optional?: boolean;
}

const { packages } = JSON.parse(readFileSync(join(PROJECT, 'package-lock.json'), 'utf8')) as {
  packages: Record<string, Entry>;
};
const namesWhere = (holds: (entry: Entry) => boolean): string[] =>
  Object.entries(packages).flatMap(([path, entry]) => (holds(entry) ? [path.replace('node_modules/', '')] : []));

describe('package-lock.json', () => {
  it('names no registry, so that it works with any', () => {
    expect(namesWhere(({ resolved }) => resolved !== undefined)).toEqual([]);
  });

  // The package says so itself. But `npm ci` goes by the lock file, and npm drops the line whenever it writes that file.
  it('tells npm ci that better-sqlite3 has nothing to compile', () => {
    const advice = 'put "gypfile": false back into its entry: git checkout --patch package-lock.json';
    expect(packages['node_modules/better-sqlite3']?.gypfile, advice).toBe(false);
  });

  it('has no other install script whose failure would stop npm ci', () => {
    // Both always succeed. `scarfSettings` in package.json switches the first one off.
    const harmless = ['@scarf/scarf', 'ssh2'];
    const required = namesWhere(({ hasInstallScript = false, optional }) => hasInstallScript && !optional);
    expect(required.filter((name) => !harmless.includes(name))).toEqual([]);
  });
});

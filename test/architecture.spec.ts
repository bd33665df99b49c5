import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { houseFile, pathsIn, ROOT, theHouse } from './architecture/house.ts';
import { JOB_RULES } from './architecture/job-rules.ts';
import { VOTE_RULES } from './architecture/vote-rules.ts';
import { HOUSE_RULES, LET_OFF } from './architecture/rules.ts';

const house = theHouse();
const RULES = [...HOUSE_RULES, ...JOB_RULES, ...VOTE_RULES];

describe('the source tree', () => {
  it('is read completely, and every internal import resolves', () => {
    const paths = new Set(house.map(({ path }) => path));
    const imports = house.flatMap(({ path, imports }) => imports.map((name) => ({ path, name })));
    const inside = imports.filter(({ name }) => name.startsWith('src/') || name.startsWith('migrations/'));
    expect(paths.size).toBeGreaterThan(200);
    expect(inside.length).toBeGreaterThan(800);
    expect(inside.filter(({ name }) => !paths.has(name))).toEqual([]);
  });

  it.each(RULES)('$says', ({ breaches }) => {
    expect(house.flatMap(breaches)).toEqual([]);
  });

  it.each(RULES.flatMap(({ says, breaches, wouldBreak }) => wouldBreak.map((file) => ({ says, breaches, ...file }))))(
    'would be rejected with $text in $path, because: $says',
    ({ breaches, path, text }) => {
      expect(breaches(houseFile(path, text)).length).toBeGreaterThan(0);
    },
  );

  it('is used by the dashboard only for translations', () => {
    const texts = globSync('web/**/*.{ts,tsx}', { cwd: ROOT }).map((path) => readFileSync(join(ROOT, path), 'utf8'));
    const imported = texts.flatMap((text) => text.match(/(?<=from '[./]+)src\/[^']+/g) ?? []);
    expect(imported).not.toEqual([]);
    expect(imported.filter((path) => !/^src\/(reports|diagnosis)\/rules\/words\//.test(path))).toEqual([]);
  });

  it('has no stale exemptions, and none without a reason', () => {
    const letOff = LET_OFF.flatMap((reasons) => Object.entries(reasons));
    expect(letOff.filter(([path, reason]) => !existsSync(join(ROOT, path)) || reason.length < 20)).toEqual([]);
  });

  it('has no import cycles, not even of types', () => {
    const byPath = new Map(house.map((file) => [file.path, file.imports]));
    const done = new Set<string>();
    const circles: string[] = [];
    const visit = (path: string, way: readonly string[]): void => {
      if (way.includes(path)) circles.push([...way.slice(way.indexOf(path)), path].join(' → '));
      if (done.has(path) || way.includes(path)) return;
      for (const next of byPath.get(path) ?? []) if (byPath.has(next)) visit(next, [...way, path]);
      done.add(path);
    };
    for (const path of byPath.keys()) visit(path, []);
    expect(circles).toEqual([]);
  });
});

describe('every shell script', () => {
  // The `shell` part of `npm test` runs shellcheck on each, for the shell that it declares.
  it.each(pathsIn('src', '.sh'))('%s runs on a host, and so targets the plain POSIX shell', (path) => {
    expect(readFileSync(join(ROOT, path), 'utf8')).toMatch(/^(?:#!\/bin\/sh\n|# shellcheck shell=sh\b)/);
  });
});

describe('the name of an exported type', () => {
  it('stands for at most two types', () => {
    const declared = house
      .filter(({ path }) => path.startsWith('src/'))
      .flatMap(
        ({ path }) => readFileSync(join(ROOT, path), 'utf8').match(/(?<=^export (?:type|interface|class) )\w+/gm) ?? [],
      );
    const overused = [...Map.groupBy(declared, String)].filter(([, types]) => types.length > 2);
    expect(overused.map(([name]) => name)).toEqual([]);
  });
});

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { PROJECT } from '../machine/build.ts';
import { allParts, choose, type Part } from './parts.ts';

const namesOf = (parts: readonly Part[]): string[] => parts.map(({ name }) => name);

const chosen = (...names: string[]): string[] => {
  const choice = choose(allParts(), names);
  return 'parts' in choice ? namesOf(choice.parts) : [];
};

describe('The parts', () => {
  it.each(allParts())('$name is an existing program', ({ argv: [program, file] }) => {
    expect(program === process.execPath ? existsSync(file ?? '') : program).toBeTruthy();
  });

  it('that run aside need no lab, because two labs would compete for the machine', () => {
    const aside = allParts().filter((part) => part.aside);
    expect(aside.flatMap(({ needs }) => needs)).not.toContain('lab');
  });

  it('check every shell file, including the CI script', () => {
    const files =
      allParts()
        .find(({ name }) => name === 'shell')
        ?.argv.slice(1) ?? [];
    expect(files).toEqual(expect.arrayContaining(['.ci/run', 'test/machine/install.sh', 'test/lab/host/init.sh']));
    expect(files.some((file) => file.startsWith('src/'))).toBe(true);
    expect(files.filter((file) => !existsSync(join(PROJECT, file)))).toEqual([]);
  });
});

describe('Choosing parts', () => {
  it('selects all if none is named', () => {
    expect(chosen()).toEqual(namesOf(allParts()));
  });

  it('selects the named ones, in the order in which they run', () => {
    expect(chosen('unit', 'lint')).toEqual(['lint', 'unit']);
  });

  it('adds the build if a part needs it', () => {
    expect(chosen('demo')).toEqual(['build', 'demo']);
  });

  it('selects none if a name is unknown, so that a typo cannot pass', () => {
    expect(choose(allParts(), ['unit', 'untit', 'features', 'al'])).toEqual({ unknown: ['untit', 'al'] });
  });
});

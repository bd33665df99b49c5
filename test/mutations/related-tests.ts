import { globSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { PROJECT } from '../machine/build.ts';

const SCRIPT_TESTS = 'test/unit/corosync/scripts/';

const texts = new Map<string, string>();

const filesWhere = (matches: (file: string, text: string) => boolean): string[] => {
  if (texts.size === 0)
    for (const file of globSync('{src,test/unit,test/features}/**/*.ts', { cwd: PROJECT }))
      texts.set(file, readFileSync(join(PROJECT, file), 'utf8'));
  return [...texts].filter(([file, text]) => matches(file, text)).map(([file]) => file);
};

const importersOf = (files: readonly string[]): string[] =>
  filesWhere((file, text) =>
    [...text.matchAll(/^(?!import type).*\bfrom '(\.[^']+)';$/gm)].some(([, path = '']) =>
      files.includes(join(dirname(file), path)),
    ),
  );

const isUnitSpec = (file: string): boolean => file.startsWith('test/unit/') && file.endsWith('.spec.ts');

/** No test imports a script, and many run it as a part of another one. */
const testsOfScript = (script: string): string[][] => {
  const name = new RegExp(`\\b${basename(script, '.sh').replaceAll('-', '[-_]?')}\\b`, 'i');
  const naming = filesWhere((file, text) => file.startsWith(SCRIPT_TESTS) && name.test(text));
  const nearest = [...new Set([...naming, ...importersOf(naming)])].filter(isUnitSpec);
  const others = filesWhere((file) => file.startsWith(SCRIPT_TESTS) && isUnitSpec(file) && !nearest.includes(file));
  return [nearest, others];
};

/**
 * The tests that may notice a change of this file, in groups from the nearest to the farthest: unit tests that import it through any
 * number of files, and feature tests that import it themselves.
 */
export const relatedTests = (source: string): string[][] => {
  if (source.endsWith('.sh')) return testsOfScript(source);
  const groups: string[][] = [];
  for (let next = [source]; next.length > 0; groups.push(next))
    next = importersOf(next).filter((file) => !groups.flat().includes(file));
  const features = groups[0]?.filter((file) => /^test\/features\/.*\.spec\.ts$/.test(file)) ?? [];
  return [...groups.map((files) => files.filter(isUnitSpec)), features];
};

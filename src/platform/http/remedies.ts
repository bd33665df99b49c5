import { readFileSync } from 'node:fs';
import { packageFile } from '../files/package-file.ts';

/** The manual is the one table of codes and remedies. */
const PAGE = packageFile('docs/troubleshooting.md');

const ROW = /^\|(?: \d\w\w \|)? (?<codes>`.*?) \| (?<remedy>.*) \|$/gm;
/** Meant for developers. */
const NOTE_ON_TESTS = / \*Not testable:.*\*$/;
const LINK = /\[([^\]]+)\]\(([^)]+)\)/g;

const plainLink = (_: string, text: string, target: string): string => {
  const page = `docs/${target.startsWith('#') ? 'troubleshooting.md' : ''}${target}`;
  return text.endsWith('.md') ? page : `${text} (${page})`;
};

const read = (): Map<string, string> => {
  const table = new Map<string, string>();
  for (const { groups = {} } of readFileSync(PAGE, 'utf8').matchAll(ROW)) {
    const remedy = (groups['remedy'] ?? '')
      .replace(NOTE_ON_TESTS, '')
      .replace(LINK, plainLink)
      .replaceAll('\\|', '|')
      .replaceAll('**', '');
    // A few codes occur in two situations, and have a row for each.
    for (const [, code = ''] of (groups['codes'] ?? '').matchAll(/`(\w+)`/g))
      table.set(code, table.has(code) ? `${table.get(code) ?? ''} ${remedy}` : remedy);
  }
  return table;
};

let remedies: ReadonlyMap<string, string> | undefined;

/** What to do about a finding or a problem with this code. null only for a code that an older version stored. */
export const remedyFor = (code: string): string | null => (remedies ??= read()).get(code) ?? null;

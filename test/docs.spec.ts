import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { describe, expect, it } from 'vitest';
import { ALERT_RULES } from '../src/alerts/rules/rule.ts';
import { anchorOf } from './reference/findings-page.ts';

const ROOT = join(import.meta.dirname, '..');

const filesIn = (directory: string): string[] =>
  readdirSync(join(ROOT, directory), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(ROOT, join(entry.parentPath, entry.name)));

const textOf = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const all = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map((match) => match[1] ?? '');

const PAGES = ['README.md', 'CHANGELOG.md', 'src/README.md', 'test/lab/README.md', ...filesIn('docs')].filter((path) =>
  path.endsWith('.md'),
);

const anchorsOf = (path: string): string[] => all(textOf(path), /^#+ (.+)$/gm).map(anchorOf);
const linksOf = (path: string): string[] =>
  all(textOf(path), /\]\(([^)\s]+)\)/g).filter((link) => !/^[a-z]+:/.test(link));

describe('the documents', () => {
  it.each(PAGES)('%s has no broken links', (page) => {
    const broken = linksOf(page).filter((link) => {
      const [path = '', anchor] = link.split('#');
      const target = path === '' ? page : relative(ROOT, join(ROOT, dirname(page), path));
      return !existsSync(join(ROOT, target)) || (anchor !== undefined && !anchorsOf(target).includes(anchor));
    });
    expect(broken).toEqual([]);
  });

  it.each(PAGES)('%s names only source files that exist', (page) => {
    const named = all(textOf(page), /`((?:src|test|docker|migrations)\/[\w./-]+)`/g);
    expect(named.filter((path) => !existsSync(join(ROOT, path)))).toEqual([]);
  });

  it('the map of src names only files that exist', () => {
    const named = all(textOf('src/README.md'), /([\w-][\w./-]*\.(?:ts|sh))\b/g);
    expect(named.length).toBeGreaterThan(20);
    expect(named.filter((name) => !filesIn('src').some((path) => path.endsWith(`/${name}`)))).toEqual([]);
  });

  it('the configuration table has every variable that is read, and no other', () => {
    const read = all(textOf('src/platform/config/config.ts'), /^ {2}([A-Z_]+): (?:z|url)\b/gm);
    const table = all(textOf('docs/configuration.md'), /^\| `([A-Z_]+)` \|/gm);
    expect(read.length).toBeGreaterThan(5);
    expect(table.toSorted()).toEqual(read.toSorted());
  });

  it('the alerts page has every rule, with its defaults', () => {
    const seconds = (of: number): string => (of === 0 ? 'at once' : `${of} s`);
    const lines = ALERT_RULES.map(({ name, severity, afterSeconds, resolveAfterSeconds, quietInMaintenance: quiet }) =>
      [`| \`${name}\``, severity, seconds(afterSeconds), seconds(resolveAfterSeconds), quiet ? 'yes' : 'no', ''].join(
        ' | ',
      ),
    );
    const page = textOf('docs/alerts.md');
    expect(lines.filter((line) => !page.includes(line))).toEqual([]);
    expect(all(page, /^\| `([a-z_]+)` \|/gm)).toEqual(ALERT_RULES.map(({ name }) => name));
  });

  it.each([
    [
      ['onboarding', 'reconcile'],
      ['onboard/onboard', 'reconcile/reconcile', 'reconcile/device-stages'],
    ],
    [['offboarding'], ['offboard/offboard']],
  ])('the pages %j have every step of their jobs', (pages, planners) => {
    const kind = planners.map((planner) => textOf(`src/changes/${planner}.ts`)).join('');
    const manual = pages.map((page) => textOf(`docs/${page}.md`)).join('');
    const names = filesIn('src/changes').flatMap((path) => all(textOf(path), /planned\(\s*'([a-z-]+)'/g));
    const makers = new Map(
      names.map((name) => [name.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase()), name]),
    );
    const used = [...makers].filter(([maker]) => kind.includes(`${maker}(`)).map(([, name]) => name);
    expect(used.length).toBeGreaterThan(8);
    expect(used.filter((name) => !manual.includes(`| \`${name}\` |`))).toEqual([]);
  });
});

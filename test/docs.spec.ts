import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { describe, expect, it } from 'vitest';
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
});

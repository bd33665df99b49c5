import { existsSync, globSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { describe, expect, it } from 'vitest';
import { anchorOf } from '../scripts/manual/render.ts';
import { commandsIn, PAGES_OF_SUITE, pathOfPage } from './e2e/manual/pages.ts';
import { WORLDS } from './e2e/worlds/all.ts';

const ROOT = join(import.meta.dirname, '..');

const filesIn = (directory: string): string[] =>
  readdirSync(join(ROOT, directory), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(ROOT, join(entry.parentPath, entry.name)));

const textOf = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const all = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map((match) => match[1] ?? '');

const PAGES = [
  'README.md',
  'CHANGELOG.md',
  'SECURITY.md',
  'src/README.md',
  ...globSync('test/*/README.md', { cwd: ROOT }),
  ...filesIn('docs'),
].filter((path) => path.endsWith('.md'));

const anchorsOf = (path: string): string[] => all(textOf(path), /^#+ (.+)$/gm).map(anchorOf);
const linksOf = (path: string): string[] =>
  all(textOf(path), /\]\(([^)\s]+)\)/g).filter((link) => !/^[a-z]+:/.test(link));

const targetOf = (page: string, link: string): string => {
  const [path = ''] = link.split('#');
  return path === '' ? page : relative(ROOT, join(ROOT, dirname(page), path));
};

const isBroken = (page: string, link: string): boolean => {
  const target = targetOf(page, link);
  const [, anchor] = link.split('#');
  return !existsSync(join(ROOT, target)) || (anchor !== undefined && !anchorsOf(target).includes(anchor));
};

/** Without code blocks, and without the bars and dashes of tables and lists. */
const wordsIn = (text: string): number =>
  text
    .replaceAll(/^ *```[^]*?^ *```/gm, '')
    .split(/\s+/)
    .filter((word) => /[\p{L}\p{N}_]/u.test(word)).length;

/** What is written by hand for users. */
const WRITTEN_MANUAL = PAGES.filter(
  (page) => /^(README|docs\/)/.test(page) && !/^docs\/(reference\/|decisions\/|contributing|lab\.md)/.test(page),
);

describe('the length of the documents', () => {
  it('is counted in words, without code and punctuation', () => {
    expect(wordsIn('# A page\n\n```sh\numpire status\n```\n\n| one | `two` |\n|---|---|\n- ■ three')).toBe(5);
  });

  it('is under 28,000 words for the written manual', () => {
    expect(WRITTEN_MANUAL.length).toBeGreaterThan(30);
    expect(wordsIn(WRITTEN_MANUAL.map(textOf).join('\n'))).toBeLessThan(28_000);
  });

  it('is at most 600 words for a release after 1.1.0, or 1,800 for a major one, and begins with what a person must do', () => {
    const [newer = ''] = textOf('CHANGELOG.md').split(/^## 1\.1\.0$/m);
    const releases = newer.split(/^## /m).slice(1);
    expect(releases).not.toEqual([]);
    for (const release of releases) {
      // A major release needs a step for each break.
      const isMajor = /^\d+\.0\.0\n/.test(release);
      expect(wordsIn(release)).toBeLessThanOrEqual(isMajor ? 1_800 : 600);
      expect(release).toMatch(/^.+\n\n### (Before|After) you upgrade\n/);
    }
  });
});

describe('the documents', () => {
  it.each(PAGES)('%s has no broken links', (page) => {
    expect(linksOf(page).filter((link) => isBroken(page, link))).toEqual([]);
  });

  it.each(PAGES)('%s names only source files that exist', (page) => {
    const named = all(textOf(page), /`((?:src|test|docker|migrations|scripts)\/[\w./-]+)`/g);
    expect(named.filter((path) => !existsSync(join(ROOT, path)))).toEqual([]);
  });

  it('are only mentioned where they exist', () => {
    const mentions = ['src', 'web', 'docker', 'scripts', 'migrations', 'client', 'test']
      .flatMap(filesIn)
      .filter((path) => /\.(tsx?|sh|json|ya?ml|sql|py|example)$/.test(path) && !path.startsWith('test/released'))
      .flatMap((path) => all(textOf(path), /(?<![\w/-])(docs\/[\w/-]+\.md(?:#[\w-]+)?)/g));
    expect(mentions.length).toBeGreaterThan(20);
    expect([...new Set(mentions)].filter((link) => isBroken('README.md', link))).toEqual([]);
  });

  it('can all be reached from the README', () => {
    const reached = new Set(['README.md']);
    for (const page of reached)
      for (const link of linksOf(page)) if (link.includes('.md')) reached.add(targetOf(page, link));
    expect(PAGES.filter((page) => !reached.has(page) && !page.startsWith('docs/decisions/'))).toEqual([]);
  });

  it('give every page with commands to a suite that runs them', () => {
    const withCommands = PAGES.filter((page) => /^docs\/(tutorial|how-to)/.test(page) && commandsIn(page).length > 0);
    expect(Object.values(PAGES_OF_SUITE).flat().map(pathOfPage).toSorted()).toEqual(withCommands.toSorted());
    expect(Object.keys(WORLDS)).toEqual(expect.arrayContaining(Object.keys(PAGES_OF_SUITE)));
  });

  it('the map of src names only files that exist', () => {
    const named = all(textOf('src/README.md'), /([\w-][\w./-]*\.(?:ts|sh))\b/g);
    expect(named.length).toBeGreaterThan(20);
    expect(named.filter((name) => !filesIn('src').some((path) => path.endsWith(`/${name}`)))).toEqual([]);
  });
});

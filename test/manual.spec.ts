import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { render } from '../scripts/manual/render.ts';
import { manualSite } from '../scripts/manual/site.ts';
import { remedyFor, SUBJECTS } from '../src/kernel/findings/catalogue.ts';
import { MANUAL_PATH, MANUAL_PATHS, withManualAt } from '../src/kernel/manual.ts';

const ROOT = join(import.meta.dirname, '..');
const SITE = manualSite(ROOT);
const PAGES = [...SITE]
  .filter(([path]) => path.endsWith('.html'))
  .map(([path, html]) => ({ path, html: String(html) }));

const all = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map((match) => match[1] ?? '');

const exists = (link: string): boolean => {
  const [path = '', anchor] = link.slice(MANUAL_PATH.length).split('#');
  const file = SITE.get(path) ?? SITE.get(`${path || 'index'}.html`);
  return file !== undefined && (anchor === undefined || file.includes(` id="${anchor}"`));
};

/** Without comments, which are for those who have the source. */
const PRODUCT = globSync(['{src,web,client,scripts}/**/*.{ts,tsx,json,sh,html}', 'docker/prometheus/*.yml'], {
  cwd: ROOT,
})
  .filter((path) => !path.startsWith('scripts/manual/'))
  .map((path) => ({ path, text: readFileSync(join(ROOT, path), 'utf8').replace(/^\s*(\/\/|\/?\*|#).*$/gm, '') }));

describe('the manual that the service serves', () => {
  it('has no broken link, anchor or picture', () => {
    const broken = PAGES.flatMap(({ path, html }) =>
      all(html, / (?:href|src)="([^"]*)"/g)
        .filter((link) => !/^(https:|data:,$|\/$)/.test(link))
        .filter((link) => !exists(link.startsWith('#') ? `${MANUAL_PATH}${path}${link}` : link))
        .map((link) => `${path}: ${link}`),
    );
    expect(PAGES.length).toBeGreaterThan(30);
    expect(broken).toEqual([]);
  });

  it('loads nothing from elsewhere, and has nothing inline that the policy would block', () => {
    const offenders = PAGES.filter(({ html }) => /<[^>]+ (src="(?!\/manual\/)|style=)|<(style|script)>/.test(html));
    expect(offenders.map(({ path }) => path)).toEqual([]);
    expect(all(String(SITE.get('manual.css')), /url\(([^)]+)\)/g).filter((file) => !SITE.has(file))).toEqual([]);
  });

  it('has each page in its navigation', () => {
    expect(PAGES.filter(({ html }) => !html.includes('aria-current')).map(({ path }) => path)).toEqual([]);
  });

  it('shows a link to source code as text, a placeholder as it is written, and no comment', () => {
    const markdown = '<!-- generated -->\n\n[the map](../src/README.md), [the lab](lab.md#sites), <name>';
    expect(render('docs/api.md', markdown, ['docs/lab.md'])).toBe(
      '<p>the map, <a href="/manual/lab#sites">the lab</a>, &#60;name&#62;</p>\n',
    );
  });
});

describe('the links to the manual', () => {
  it('of remedies lead to a page and an anchor that exist', () => {
    const codes = Object.values(SUBJECTS).flatMap((subject) => Object.keys(subject));
    const links = codes.flatMap((code) => remedyFor(code)?.match(MANUAL_PATHS) ?? []);
    expect(links.length).toBeGreaterThan(100);
    expect(links.filter((link) => !exists(link))).toEqual([]);
  });

  it('of all other texts do too', () => {
    const links = PRODUCT.flatMap(({ text }) => all(text, /(?<![\w.])(\/manual\/[\w/#-]*(?:\.py)?)/g));
    expect(links.length).toBeGreaterThan(15);
    expect(links.filter((link) => !exists(link))).toEqual([]);
  });

  it('never name a file in docs, which an installation does not have', () => {
    const offenders = PRODUCT.filter(({ text }) => /(?<![\w/-])docs\/[\w/-]+\.md/.test(text));
    expect(offenders.map(({ path }) => path)).toEqual([]);
  });

  it('get an address only once', () => {
    const once = withManualAt('https://umpire.example', 'See /manual/api#errors and (/manual/). Not /srv/manual/x.');
    expect(once).toBe(
      'See https://umpire.example/manual/api#errors and (https://umpire.example/manual/). Not /srv/manual/x.',
    );
    expect(withManualAt('https://other.example', once)).toBe(once);
  });
});

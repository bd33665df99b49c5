import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { isFindingCode, remedyFor, SUBJECTS } from '../src/kernel/findings/catalogue.ts';
import { findingsPage } from './reference/findings-page.ts';

const ROOT = join(import.meta.dirname, '..');
const CODES = Object.values(SUBJECTS).flatMap((declarations) => Object.keys(declarations));

/** The text of all source files with this ending, without the catalogue itself. */
const sourceText = (ending: string): string =>
  readdirSync(join(ROOT, 'src'), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith(ending) && !path.startsWith('kernel/findings/'))
    .map((path) => readFileSync(join(ROOT, 'src', path), 'utf8'))
    .join('\n');

const SHELL_CODES = [...sourceText('.sh').matchAll(/\brefuse (\w+)|umpire: (\w+): /g)].map(
  ([, called, printed]) => called ?? printed ?? '',
);

describe('the catalogue of findings', () => {
  it('declares each code once', () => {
    expect(CODES.filter((code, at) => CODES.indexOf(code) !== at)).toEqual([]);
  });

  it('declares every code that a shell script refuses with', () => {
    expect(SHELL_CODES).toEqual(expect.arrayContaining(['votes_missing', 'config_not_running']));
    expect(SHELL_CODES.filter((code) => !isFindingCode(code))).toEqual([]);
  });

  it('declares no code that the service does not use', () => {
    const used = new Set([...(sourceText('.ts').match(/\w+/g) ?? []), ...SHELL_CODES]);
    const ofTools = /^(quorumtool|pvecm|qdevice|qnetd)_(down|unreadable)$/;
    expect(CODES.filter((code) => !used.has(code) && !ofTools.test(code))).toEqual([]);
  });

  it('names the page that says more', () => {
    expect(remedyFor('membership_differs')).toMatch(/^Bring all nodes online\..* See docs\/reconcile\.md\.$/);
  });

  it.each(['code_of_an_older_version', 'constructor'])('has no remedy for %s', (code) => {
    expect(remedyFor(code)).toBeNull();
  });

  it('matches the reference page; `npm run reference` writes it again', async () => {
    await expect(findingsPage()).toMatchFileSnapshot(join(ROOT, 'docs/reference/findings.md'));
  });
});

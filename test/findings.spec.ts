import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { describe, expect, it } from 'vitest';
import { makeProgram } from '../src/cli/program.ts';
import { scriptError } from '../src/kernel/finding.ts';
import { remedyFor, SUBJECTS } from '../src/kernel/findings/catalogue.ts';
import { findingsPage } from './reference/findings-page.ts';

const ROOT = join(import.meta.dirname, '..');
const CODES = Object.values(SUBJECTS).flatMap((declarations) => Object.keys(declarations));

/** The text of all source files with this ending, by default without the catalogue itself. */
const sourceText = (ending: string, except = /^kernel\/findings\//): string =>
  readdirSync(join(ROOT, 'src'), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith(ending) && !except.test(path))
    .map((path) => readFileSync(join(ROOT, 'src', path), 'utf8'))
    .join('\n');

const SHELL_CODES = sourceText('.sh').match(/(?<=\brefuse )\w+|(?<=umpire: |why=')\w+(?=: )/g) ?? [];

const API_WORDS =
  /\/v1\b|`(GET|POST|PATCH|DELETE) |\b(params|options|evidence)[.`]\w|"\w+": |`[a-z]+[A-Z]\w*`|\b(CLUSTER|ARBITER|NODE|PORT|PATH)\b|\ban? `?(reconcile|rotate|onboard|offboard|prepare-arbiter)`? job/;
/** Only a program that builds its own requests can cause these. */
const FOR_PROGRAMS = ['invalid_cursor', 'wrong_target'];

const isCommand = ([word = '', ...rest]: readonly string[], parent: Command = makeProgram()): boolean => {
  const command = parent.commands.find((one) => one.name() === word);
  if (!command) return false;
  if (command.commands.length > 0 && /^[a-z]/.test(rest[0] ?? '')) return isCommand(rest, command);
  return rest.every((flag) => !flag.startsWith('--') || command.options.some(({ long }) => long === flag));
};

describe('the catalogue of findings', () => {
  it('declares each code once', () => {
    expect(CODES.filter((code, at) => CODES.indexOf(code) !== at)).toEqual([]);
  });

  it('has a sentence for scripts for exactly the codes that they refuse with', () => {
    const declared = CODES.filter((code) => scriptError(code, 'host', 'said'));
    expect(SHELL_CODES).toEqual(expect.arrayContaining(['votes_missing', 'config_not_running', 'missing_rights']));
    expect(new Set(declared)).toEqual(new Set(SHELL_CODES));
  });

  it('declares no code that the service does not use', () => {
    const used = new Set([...(sourceText('.ts').match(/\w+/g) ?? []), ...SHELL_CODES]);
    const ofTools = /^(quorumtool|pvecm|qdevice|qnetd)_(down|unreadable)$/;
    expect(CODES.filter((code) => !used.has(code) && !ofTools.test(code))).toEqual([]);
  });

  it('has no words of the API and no placeholders in the remedies that people read', () => {
    expect(CODES.filter((code) => !FOR_PROGRAMS.includes(code) && API_WORDS.test(remedyFor(code) ?? ''))).toEqual([]);
  });

  it.each([
    'POST /v1/jobs',
    '`params.path`',
    '"force": true',
    '`deadNodes`',
    '`umpire retry CLUSTER`',
    'a `rotate` job',
  ])('counts %s as words of the API', (words) => expect(words).toMatch(API_WORDS));

  it('advises only commands and flags that exist', () => {
    const typed = CODES.flatMap((code) => remedyFor(code)?.match(/(?<=`umpire )[^`]+/g) ?? []);
    expect(typed).toContain('keys confirm --from -');
    expect(typed.filter((line) => !isCommand(line.split(' ')))).toEqual([]);
  });

  it('is not bypassed by messages that spell out a request', () => {
    const messages = sourceText('.ts', /^(platform\/http|cli)\/|\.(schema|controller)\.ts$/)
      .split('\n')
      .filter((line) => !/^\s*(\/?\*|\/\/)|\.describe\(/.test(line));
    expect(messages.filter((line) => /\b(GET|POST|PATCH|DELETE) \/v1|with "[a-z]+[A-Z]\w+": /.test(line))).toEqual([]);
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

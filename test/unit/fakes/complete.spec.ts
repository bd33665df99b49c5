import { globSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { SCRIPTS } from '../../../src/corosync/scripts.ts';
import { IMITATED } from '../../features/fake-hosts.ts';
import { ARBITER, NODE, READINGS } from './cases/all.ts';

/** The reading scripts that a sandbox cannot answer. The suites on real daemons run them. */
const WITHOUT_CASE = [
  // They need a network, or a qnetd that answers.
  'look-arbiter.sh',
  'look-lines.sh',
  'prove-membership.sh',
  'try-certificate.sh',
  'try-port.sh',
  'watch-port.sh',
  // A fake has no answer of its own: tests say what it prints.
  'look-conformance-arbiter.sh',
  'look-conformance-instance.sh',
  'look-conformance-node.sh',
  'look-guests.sh',
  'look-journal.sh',
  'look-traces.sh',
];

/** Every changing script can give these, in change.sh. */
const OF_ANY_SCRIPT = new Set(['change_in_progress', 'fenced', 'run_not_written']);

const CHANGES = [...NODE, ...ARBITER];
const FILES = globSync(join(import.meta.dirname, '../../{features,released}/**/*.ts')).map((path) => ({
  name: basename(path),
  text: readFileSync(path, 'utf8'),
}));
const FAKES = FILES.filter(({ name }) => name.startsWith('fake-'));
const TESTS = FILES.filter((file) => !FAKES.includes(file));
const REFUSAL = /refusing\(\s*'(\w+)'/g;

type Cases = readonly { readonly script: { readonly name: string } }[];
const lacking = (scripts: readonly string[], cases: Cases): string[] =>
  scripts.filter((name) => !WITHOUT_CASE.includes(name) && !cases.some(({ script }) => script.name === name));

const successes = <Case extends { readonly refuses?: string }>(cases: readonly Case[]): Case[] =>
  cases.filter(({ refuses }) => !refuses);

describe('the shared cases', () => {
  it('include a success of each script that a fake host answers', () => {
    const own = (cases: typeof CHANGES) => successes(cases).filter(({ injected }) => !injected);
    expect(lacking(IMITATED.node, own([...NODE]))).toEqual([]);
    expect(lacking(IMITATED.arbiter, own([...ARBITER]))).toEqual([]);
    expect(lacking(IMITATED.either, [...own(CHANGES), ...READINGS])).toEqual([]);
  });

  it('include each script that a feature test intercepts', () => {
    const names = TESTS.flatMap(({ text }) => text.match(/(?<=\.before\(\s*')[\w-]+\.sh/g) ?? []);
    expect(names).toContain('put-firewall.sh');
    expect(lacking(names, [...successes(CHANGES), ...READINGS])).toEqual([]);
  });

  it('leave out only scripts that change nothing', () => {
    const left = Object.values(SCRIPTS).filter(({ name }) => WITHOUT_CASE.includes(name));
    expect(left).toHaveLength(WITHOUT_CASE.length);
    expect(left.filter(({ text }) => text.includes('/run/umpire/$1.fence'))).toEqual([]);
  });

  it('include each refusal that a fake host gives', () => {
    const codes = FAKES.flatMap(({ text }) => [...text.matchAll(REFUSAL)].map(([, code]) => code));
    expect(codes).toContain('config_changed');
    expect(codes.filter((code) => !CHANGES.some(({ refuses, injected }) => refuses === code && !injected))).toEqual([]);
  });

  it('include each refusal that a feature test injects, from a script that this test names', () => {
    const injections = TESTS.flatMap(({ name, text }) =>
      text
        .split(/^ *it[.(]/m)
        .flatMap((test) => [...test.matchAll(REFUSAL)].map(([, code = '']) => ({ name, test, code }))),
    );
    expect(injections).not.toEqual([]);
    const isCovered = ({ test, code }: (typeof injections)[number]): boolean =>
      // With this, the demo says that it has no fake of a script.
      code === 'not_simulated' ||
      CHANGES.some(
        ({ script, refuses }) => refuses === code && (OF_ANY_SCRIPT.has(code) || test.includes(`'${script.name}'`)),
      );
    expect(injections.filter((one) => !isCovered(one)).map(({ name, code }) => `${name}: ${code}`)).toEqual([]);
  });
});

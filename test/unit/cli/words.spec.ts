import * as fc from 'fast-check';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { Connection } from '../../../client/connection.ts';
import { configChangesIn } from '../../../src/changes/engine/config/config-diff.ts';
import { milliseconds } from '../../../src/cli/command.ts';
import { Stop } from '../../../src/cli/exit.ts';
import { tally } from '../../../src/cli/terminal/tally.ts';
import { repeats } from '../../runner/selection.ts';
import { readFleet } from './read-fleet.ts';

describe('the picture of a vote', () => {
  const useLocale = (locale: Readonly<Record<string, string>>): void => {
    for (const name of ['LC_ALL', 'LC_CTYPE', 'LANG']) vi.stubEnv(name, locale[name]);
  };
  afterEach(() => void vi.unstubAllEnvs());

  it.each([
    [3, 3, 2, 1, 1, '■■│◆'],
    [3, 2, 2, 1, 1, '■◆│□'],
    [3, 1, 2, 0, 1, '■□│◇'],
    [5, 5, 3, 2, 2, '■■■│◆◆'],
    [33, 32, 17, 1, 1, '31+1 of 33'],
    [null, null, null, null, 1, '?'],
  ])('of %s expected and %s present votes', (expected, total, quorum, qdevice, deviceVotes, picture) => {
    useLocale({ LANG: 'en_US.UTF-8' });
    expect(tally({ votes: { expected, total, quorum, qdevice } }, deviceVotes)).toBe(picture);
  });

  it.each([
    [{}, '■◆□│□◇'],
    [{ LANG: 'de_DE.utf8' }, '■◆□│□◇'],
    [{ LANG: 'C', LC_CTYPE: 'C.UTF-8' }, '■◆□│□◇'],
    [{ LANG: 'C.UTF-8', LC_ALL: '' }, '■◆□│□◇'],
    [{ LANG: 'de_DE.ISO-8859-1' }, '#@-|-.'],
    [{ LANG: 'C.UTF-8', LC_CTYPE: 'C.UTF-8', LC_ALL: 'C' }, '#@-|-.'],
  ])('in the locale %j is %s', (locale, picture) => {
    useLocale(locale);
    expect(tally({ votes: { expected: 5, total: 2, quorum: 3, qdevice: 1 } }, 2)).toBe(picture);
  });

  it('does not look ok while every vote is there, but the cluster is at risk', () => {
    useLocale({ LANG: 'en_US.UTF-8' });
    expect(tally({ state: 'at-risk', votes: { expected: 3, total: 3, quorum: 2, qdevice: 1 } }, 1)).toBe('■■│◈');
  });
});

describe('a duration', () => {
  it.each([
    ['90s', 90_000],
    ['1h30m', 5_400_000],
    ['2 Days', 172_800_000],
    ['1.5h', 5_400_000],
  ])('can be %s', (text, ms) => expect(milliseconds(text)).toBe(ms));
  it.each(['5', '', '-1h', '1,5h', '2 months', '1h later'])('cannot be "%s"', (text) =>
    expect(() => milliseconds(text)).toThrow('unit'),
  );
});

describe('a plan', () => {
  it('does not show the key of the cluster', () => {
    const text = (version: number) => ({
      base64: Buffer.from(`totem {\n  key: top-secret\n  config_version: ${version}\n}\n`).toString('base64'),
    });
    const [change] = configChangesIn([
      { name: 'guard-config', input: { nodes: [], master: true, before: text(1), after: text(2) } },
    ]);
    expect(change?.diff).toContain('   key: (hidden)\n-  config_version: 1\n+  config_version: 2\n');
  });
});

it('a stream of events is read the same, and resumed from its last id, wherever its chunks end', async () => {
  const bytes = Buffer.from(
    ': hello\r\n\r\nid: 1\r\nevent: vote\r\ndata: ["ä",\r\ndata:"■"]\r\n\r\nid: 2\n\nid: 3\ndata: cut off',
  );
  await fc.assert(
    fc.property(fc.array(fc.nat(bytes.length)), async (cuts) => {
      const ends = [...cuts.toSorted((a, b) => a - b), bytes.length];
      const chunks = ReadableStream.from(ends.map((end, at) => bytes.subarray(ends[at - 1] ?? 0, end)));
      const send = vi
        .fn<typeof fetch>()
        .mockResolvedValueOnce(new Response(chunks))
        .mockResolvedValue(new Response(''));
      const stream = new Connection({ url: '', fetch: send }).events('/v1/events', {}, () => Promise.resolve(true));
      expect(await Array.fromAsync(stream)).toEqual([{ id: '1', event: 'vote', data: ['ä', '■'] }]);
      expect(send.mock.lastCall?.[1]?.headers).toEqual({ 'Last-Event-ID': '2' });
    }),
  );
});

describe('a fleet file that was copied from elsewhere', () => {
  const clean = 'credentials:\n  - name: all hosts\n    user: root\n';

  it.each([
    ['in a code fence', `\`\`\`yaml\n${clean}\`\`\`\n`],
    ['with no-break spaces', clean.replaceAll('  ', '\u00A0\u00A0').replaceAll(': ', ':\u00A0')],
  ])('is read the same %s', (_, copied) => expect(readFleet(copied)).toEqual(readFleet(clean)));

  it.each([
    [clean.replace('  -', '\t-'), 'line 2: is indented with a tab'],
    [clean.replace('root', ''), 'line 3: credentials.0.user is empty'],
    ['customers:\n  - name: "A\\nB"\n', 'line 2: customers.0.name must not contain line breaks'],
  ])('is refused with the cause', (broken, cause) => expect(() => readFleet(broken)).toThrow(cause));
});

it('a damaged fleet file is read or refused with a message, and never crashes', async () => {
  const clean =
    'customers:\n  - name: A\n    clusters:\n      - { name: a, arbiter: n, kind: pve, nodes: [10.0.0.1, 10.0.0.2] }\n';
  expect(readFleet(clean).customers?.[0]?.clusters?.[0]?.nodes).toEqual([
    { address: '10.0.0.1' },
    { address: '10.0.0.2' },
  ]);
  await fc.assert(
    fc.property(
      fc.nat(clean.length),
      fc.nat(8),
      fc.constantFrom('', '\t', '*x', '&x ', '!!int ', '<<: ', '"', '---\n', ': ', '- ', '? '),
      (at, length, text) => {
        try {
          readFleet(clean.slice(0, at) + text + clean.slice(at + length));
        } catch (thrown) {
          expect(thrown).toBeInstanceOf(Stop);
        }
      },
    ),
    { numRuns: repeats(1_000) },
  );
});

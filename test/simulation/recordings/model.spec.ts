import { once } from 'node:events';
import { globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { beforeAll, describe, expect, it } from 'vitest';
import { HOSTS, RECORDING_FILE, type FaultRecording, type RecordedFault } from '../../fixtures/faults/recording.ts';
import { linesOf, type JournalLine } from './journal-lines.ts';
import type { Replays } from './replay.ts';
import { AWAY, changesOf, type Change, type Timelines } from './timelines.ts';

/*
 * A recording is one run of many that could have been, and the model draws its delays. So whatever was recorded must happen at that
 * time with some seed, and no seed may stray further from the recording than a heartbeat explains.
 */

/** The recorder paused for 1.5 s after each reading, and noted when the next one began. A device's tool can hang for 3 s. */
const READ_BEFORE_MS = 2_500;
const readAfterMs = (key: string): number => (/quorum|clients|status/.test(key) ? 1_000 : 3_000);
/** A heartbeat or an attempt to connect, and a reading. A shorter state may also be missing from a real run. */
const STRAY_MS = 10_000;
const LONG_AFTER_MS = 600_000;
const GIST = /^(away|exit \d|Ring ID|Quorate|Total votes|Connected clients|State:\s+Connected).*/gm;

const recording = JSON.parse(readFileSync(RECORDING_FILE, 'utf8')) as FaultRecording;
let replays: Replays;

beforeAll(async () => {
  [replays] = (await once(
    new Worker(new URL('./replay.ts', import.meta.url), { workerData: recording }),
    'message',
  )) as [Replays];
});

const timelinesOf = ({ hosts }: RecordedFault): Timelines => {
  const outputsOf = (indexes: Readonly<Record<string, number>>) =>
    Object.fromEntries(
      Object.entries(indexes).map(([name, index]) => [name, recording.outputs[index] ?? expect.fail()]),
    );
  return changesOf(
    HOSTS.flatMap((host) =>
      hosts[host].map(({ fromMs, sections }) => ({ host, atMs: fromMs, sections: sections && outputsOf(sections) })),
    ),
  );
};

/** Rings, votes and connections: what does not depend on which of the two nodes was quicker. */
const gistsOf = (changes: readonly Change[]): (Change & { readonly endMs: number })[] =>
  changes
    .map(({ atMs, text }) => ({ atMs, text: text.match(GIST)?.join('; ') ?? '' }))
    .filter(({ text }, index, all) => text !== all[index - 1]?.text)
    .map((gist, index, all) => ({ ...gist, endMs: all[index + 1]?.atMs ?? LONG_AFTER_MS }));

describe.each(Object.entries(recording.faults))('When %s, the model', (name, fault) => {
  const real = Object.entries(timelinesOf(fault));
  const playedAs = (key: string): Change[][] => replays.faults.map((faults) => faults[name]?.[key] ?? []);

  it('prints what the real hosts printed, from the same moment on', () => {
    for (const [key, changes] of real)
      for (const [index, { atMs, text }] of changes.entries()) {
        if (text === AWAY) continue;
        const before = changes[index - 1];
        const fromMs = before?.text === AWAY ? -1 : atMs - READ_BEFORE_MS;
        const isInTime = (one: Change): boolean => fromMs <= one.atMs && one.atMs <= atMs + readAfterMs(key);
        const begun = playedAs(key).flatMap((played) => played.filter(isInTime).map((one) => one.text));
        expect.soft([...new Set(begun)], `${key} at ${atMs} ms`).toContain(text);
      }
  });

  it('stays in no state that the real hosts did not have at about that time', () => {
    for (const [key, changes] of real.filter(([one]) => /(quorum|device|status)$/.test(one))) {
      const realGists = gistsOf(changes);
      const realAround = (ms: number): string[] =>
        realGists.filter(({ atMs, endMs }) => atMs - STRAY_MS <= ms && ms <= endMs + STRAY_MS).map(({ text }) => text);
      const lasting = playedAs(key)
        .flatMap(gistsOf)
        .filter(({ atMs, endMs }) => endMs - atMs > STRAY_MS);
      for (const { atMs, endMs, text } of lasting)
        for (const near of [atMs, endMs].map(realAround))
          if (!near.includes(AWAY)) expect(near, `${key} from ${atMs} to ${endMs} ms`).toContain(text);
    }
  });
});

describe.each(['duo-1', 'duo-2'])('The simulated journal of %s', (node) => {
  /** The wall clock of the recording is so far ahead of the uptime. */
  const OFFSET_SECONDS = 1_798_808_739.056;
  /** The set-up of the cluster, and two daemons that were killed. */
  const NOT_PLAYED = [
    [0, 15_215],
    [15_395, 15_397],
    [15_519, 15_527],
  ] as const;
  const isPlayed = ({ second }: JournalLine): boolean =>
    !NOT_PLAYED.some(([from, to]) => from <= second && second < to);
  const isOfUnit = ({ words }: JournalLine): boolean => !words.endsWith('failure');
  const journal = readFileSync(new URL(`../../fixtures/journals/${node}.txt`, import.meta.url), 'utf8');
  const real = linesOf(journal, OFFSET_SECONDS).filter(isPlayed);
  const played = (): JournalLine[][] => replays.journals.map((journals) => journals[node]?.filter(isPlayed) ?? []);

  it('has exactly the real lines of corosync and the units, with some seed', () => {
    const wordsOf = (lines: readonly JournalLine[]): string[] => lines.filter(isOfUnit).map(({ words }) => words);
    expect(played().map(wordsOf)).toContainEqual(wordsOf(real));
  });

  // Whether the vote returns before the peer or after it is a matter of chance.
  it('has the real rings, starts and stops at about their time, with every seed', () => {
    const isCertain = ({ words }: JournalLine): boolean => /^(ring|silence|stop|device_)/.test(words);
    const isNear = (second: number) => expect.toSatisfy((other: number) => Math.abs(other - second) < STRAY_MS / 1_000);
    const expected = real.filter(isCertain).map(({ words, second }) => ({ words, second: isNear(second) }));
    expect(expected.length).toBeGreaterThan(10);
    for (const lines of played()) expect(lines.filter(isCertain)).toEqual(expected);
  });

  it('has each real line at its time, with some seed', () => {
    for (const { second, words } of real) {
      const errors = played().flatMap((lines) =>
        lines.filter((one) => one.words === words).map((one) => Math.abs(one.second - second)),
      );
      expect.soft(Math.min(...errors), `${words} at ${second}`).toBeLessThan(/^(ring|silence)/.test(words) ? 0.5 : 1);
    }
  });
});

it('The model and this test import nothing but types from the service, so none of its rules decides a vote', () => {
  const files = new Set(globSync(join(import.meta.dirname, '../{model,recordings}/*.ts')));
  // The set grows while it is read.
  for (const file of files)
    for (const [, path = ''] of readFileSync(file, 'utf8').matchAll(/^(?:import|export) (?!type )[^;]*?'(\.[^']+)';/gm))
      files.add(join(dirname(file), path));
  const tests = join(import.meta.dirname, '../../');
  expect(files).toContain(join(tests, 'faults/chance.ts'));
  expect([...files].filter((file) => !file.startsWith(tests))).toEqual([]);
});

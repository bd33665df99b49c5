import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { haState } from '../../../../src/corosync/facts/node-facts.ts';
import { readSections } from '../../../../src/corosync/facts/sections.ts';
import { NONCE, report, told } from '../facts/frames.ts';

const FOLDER = new URL('../../../../src/corosync/scripts/', import.meta.url);
const lines = readdirSync(FOLDER).flatMap((name) => readFileSync(new URL(name, FOLDER), 'utf8').split('\n'));

/* Measured with uutils 0.0.30, which Debian 13 packages. Ubuntu has uutils in place of GNU's coreutils since 25.10. */
describe('a host with the date of uutils', () => {
  it.each([
    ['a width for %N, which it refuses', /\bdate .*%\d+N/, 'date +%s%3N'],
    [
      'seconds since 1970 outside UTC, which it takes for local time',
      /(?<!TZ=UTC )\bdate [^)]*-d "?@/,
      'date -u -d "@1"',
    ],
  ])('is never given %s', (_, form, example) => {
    expect([...lines, example].filter((line) => form.test(line))).toEqual([example]);
  });

  it.each([
    ['1700000045123', 'armed'],
    ['1700000045123456789', 'armed'],
    ['170000004594933752', 'armed'],
    ['1700000145123456789', null],
    ['', 'armed'],
  ])('judges the age of the status of HA by the clock "%s"', (clock, state) => {
    const printed = { clock: told(`${clock}\n`), haManager: told('{"timestamp":1700000040}'), haNode: told('{}') };
    expect(haState(readSections(report(printed), NONCE))).toBe(state);
  });
});

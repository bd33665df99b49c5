import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { PROJECT } from '../machine/build.ts';
import { differences } from './answer-differences.ts';
import { inTodaysWords, withoutCorrections } from './corrections.ts';
import { canRunOffline } from './offline-service.ts';
import { makeOutputs, type Outputs } from './outputs.ts';
import { outputsOf, RELEASES_WITH_INTERFACES } from './release.ts';

// A developer's machine may forbid network namespaces. In CI the tests then fail.
const isSkipped = !canRunOffline() && !process.env['CI'];

describe.each(RELEASES_WITH_INTERFACES)('a program that reads the CSV and JSON of %s', (release) => {
  it.skipIf(isSkipped)('gets the same in every row of every list and report', { tags: 'iproute' }, async () => {
    const today = await makeOutputs(release, join(PROJECT, 'dist/src/main.js'));
    expect(withoutCorrections(release, differences(inTodaysWords(outputsOf(release)), today, ''))).toEqual([]);
    // It has more rows now, so the comparison above stops at their number.
    const changesIn = ({ reports }: Outputs) =>
      (reports['changes.en.json'] as { tables: { configuration: object[] } }).tables.configuration;
    for (const row of changesIn(inTodaysWords(outputsOf(release))))
      expect(changesIn(today)).toContainEqual(expect.objectContaining(row));
    for (const [kind, table] of Object.entries({ certificates: 'certificates', rotations: 'issued' })) {
      const rowsIn = ({ reports }: Outputs) =>
        (reports[`${kind}.en.json`] as { tables: Record<string, { purpose: string; host: string }[]> }).tables[table] ??
        [];
      for (const row of rowsIn(inTodaysWords(outputsOf(release)))) {
        // The inventory names the customer of an own qnetd now. Only the third arbiter has a shared one.
        const isOwn = kind === 'certificates' && row.purpose === 'server' && row.host !== 'third.msp.example';
        const owner = isOwn ? { customer: expect.stringMatching(/^(ACME|Dental)$/) } : {};
        expect(rowsIn(today)).toContainEqual(expect.objectContaining({ ...row, ...owner }));
      }
    }
  });
});

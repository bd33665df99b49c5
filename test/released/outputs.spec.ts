import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { wordsForPrograms } from '../../src/reports/rules/words/words.ts';
import { PROJECT } from '../machine/build.ts';
import { differences } from './answer-differences.ts';
import { withoutCorrections } from './corrections.ts';
import { labelsOf } from './labels.ts';
import { canRunOffline } from './offline-service.ts';
import { makeOutputs } from './outputs.ts';
import { outputsOf, RELEASES_WITH_INTERFACES } from './release.ts';

// A developer's machine may forbid network namespaces. In CI the tests then fail.
const isSkipped = !canRunOffline() && !process.env['CI'];

describe.each(RELEASES_WITH_INTERFACES)('a program that reads the CSV and JSON of %s', (release) => {
  const { labels, ...recorded } = outputsOf(release);

  it('finds each label of the reports', () => expect(labelsOf(wordsForPrograms)).toMatchObject(labels));

  it.skipIf(isSkipped)('gets the same in every row of every list and report', { tags: 'iproute' }, async () => {
    const today = await makeOutputs(release, join(PROJECT, 'dist/src/main.js'));
    expect(withoutCorrections(release, differences(recorded, today, ''))).toEqual([]);
  });
});

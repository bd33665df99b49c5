import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { PROJECT } from '../machine/build.ts';
import { differences } from './answer-differences.ts';
import { withoutCorrections } from './corrections.ts';
import { canRunOffline } from './offline-service.ts';
import { makeOutputs } from './outputs.ts';
import { outputsOf, RELEASES_WITH_INTERFACES } from './release.ts';

// A developer's machine may forbid network namespaces. In CI the tests then fail.
const isSkipped = !canRunOffline() && !process.env['CI'];

describe.each(RELEASES_WITH_INTERFACES)('a program that reads the CSV and JSON of %s', (release) => {
  it.skipIf(isSkipped)('gets the same in every row of every list and report', { tags: 'iproute' }, async () => {
    const today = await makeOutputs(release, join(PROJECT, 'dist/src/main.js'));
    expect(withoutCorrections(release, differences(outputsOf(release), today, ''))).toEqual([]);
  });
});

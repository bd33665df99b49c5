import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { PROJECT } from '../machine/build.ts';
import { behaviourDifferences } from './behaviour-differences.ts';
import { observe } from './behaviour.ts';
import { withoutCorrections } from './corrections.ts';
import { canRunOffline } from './offline-service.ts';
import { behaviourOf, LATEST_RELEASE, RELEASES_WITH_INTERFACES } from './release.ts';

// A developer's machine may forbid network namespaces. In CI the tests then fail.
const isSkipped = !canRunOffline() && !process.env['CI'];

describe.skipIf(isSkipped)('with a worker running, a script or a receiver that was written for', () => {
  for (const release of RELEASES_WITH_INTERFACES) {
    const options = { tags: release === LATEST_RELEASE ? ['iproute'] : ['iproute', 'thorough'], timeout: 600_000 };
    it(`${release} gets the same exit codes, columns, metrics, causes and events`, options, async () => {
      const today = await observe(release, join(PROJECT, 'dist/src/main.js'));
      expect(withoutCorrections(release, behaviourDifferences(behaviourOf(release), today))).toEqual([]);
    });
  }
});

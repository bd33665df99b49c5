import { expect, it } from 'vitest';
import type { Freeze, Umpire } from '../../../client/umpire.ts';
import { releaseFreeze } from '../../../src/cli/commands/freeze.ts';
import type { Session } from '../../../src/cli/session.ts';

const AT = '2026-11-22T10:00:00.000Z';

it('asks before it ends the freeze of a restore on a service of version 1.1, which sends no summary', async () => {
  const steps: string[] = [];
  const restore = { restoredAt: AT, comparedAt: AT, adopted: [], unresolved: [] };
  const umpire = {
    restore: { get: () => Promise.resolve(restore) },
    freeze: { release: () => Promise.resolve(steps.push('release')) },
  } as unknown as Umpire;
  const session = {
    flags: {},
    terminal: { say: () => undefined },
    confirm: () => Promise.resolve(steps.push('confirm')),
  } as unknown as Session;
  await releaseFreeze(session, umpire, { frozen: true, since: AT } as Freeze);
  expect(steps).toEqual(['confirm', 'release']);
});

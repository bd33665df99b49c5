import { expect, it } from 'vitest';
import type { Freeze, Umpire } from '../../../client/umpire.ts';
import { releaseFreeze } from '../../../src/cli/commands/freeze.ts';
import type { Session } from '../../../src/cli/session.ts';

const AT = '2026-11-22T10:00:00.000Z';

it('waits for the summary of a restore, and asks before it ends the freeze', async () => {
  const steps: string[] = [];
  const begun = { restoredAt: AT, comparedAt: null, summary: null, adopted: [], unresolved: [] };
  const summary = { paragraphs: ['Nothing has changed.'], findings: [], recommendation: 'Say yes.' };
  const answers = [begun];
  const umpire = {
    restore: { get: () => Promise.resolve(answers.pop() ?? { ...begun, comparedAt: AT, summary }) },
    freeze: { release: () => Promise.resolve(steps.push('release')) },
  } as unknown as Umpire;
  const session = {
    flags: {},
    terminal: { say: (text: string) => steps.push(text.trim()) },
    confirm: () => Promise.resolve(steps.push('confirm')),
  } as unknown as Session;
  await releaseFreeze(session, umpire, { frozen: true, since: AT } as Freeze);
  expect(steps).toEqual([expect.stringMatching(/^Waiting/), 'Nothing has changed.', 'Say yes.', 'confirm', 'release']);
});

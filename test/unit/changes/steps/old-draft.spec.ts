import { expect, it } from 'vitest';
import { isOwnDraft } from '../../../../src/changes/engine/config/old-draft.ts';
import { sha256 } from '../../../../src/platform/crypto/digest.ts';

const change = { after: { sha256: 'after' }, restored: { sha256: 'restored' } };
const undone = { input: change, state: 'undone' } as const;

it.each([
  ['the text of an undone job', 'after', [undone], true],
  ['the text of a failed write', 'after', [{ input: { change }, state: 'failed' }], true],
  ['the text of a failed hand-back', 'restored', [{ input: { reload: { change } }, state: 'undo-failed' }], true],
  ['nothing, after an undone job', sha256(''), [undone], true],
  ['nothing, and no write was interrupted', sha256(''), [{ input: { reload: null }, state: 'undone' }], false],
  ['an older text that a job has written successfully', 'after', [{ ...undone, state: 'done' }], false],
  ['any other text', 'edited', [undone], false],
] as const)('whether a corosync.conf.new is ours if it has %s', (_, draft, steps, expected) => {
  expect(isOwnDraft({ draft, master: 'before' }, steps)).toBe(expected);
});

it('a copy of the present corosync.conf is a person’s, even if a job has written that text', () => {
  expect(isOwnDraft({ draft: 'restored', master: 'restored' }, [undone])).toBe(false);
});

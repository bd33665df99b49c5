import type { ConfigChange } from './config-change.ts';
import type { ConfigState } from './running-config.ts';
import { hostStep } from '../declare-step.ts';
import type { JobStep } from '../records/job.entity.ts';
import type { HostStepWork } from '../step.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { sha256 } from '../../../platform/crypto/digest.ts';

/*
 * Versions up to 1.0.0 wrote the next corosync.conf of Proxmox VE under the name that people use for their own edits, and left it there
 * if the write was interrupted.
 */

/** The steps whose input has a change of corosync.conf. */
export const WRITING_STEPS: readonly string[] = ['guard-config', 'write-config', 'hand-over-devices'];

interface WritingInput extends Partial<ConfigChange> {
  readonly change?: ConfigChange;
  readonly reload?: { readonly change: ConfigChange } | null;
}

const textsOf = ({ input }: Pick<JobStep, 'input'>): string[] => {
  const writing: WritingInput = input;
  const { after, restored } = writing.change ?? writing.reload?.change ?? writing;
  return after && restored ? [after.sha256, restored.sha256] : [];
};

/** Whether the draft has exactly what a step was writing that did not last, or nothing. A copy of the present file begins a person's edit. */
export const isOwnDraft = (
  { draft, master }: Pick<ConfigState, 'draft' | 'master'>,
  steps: readonly Pick<JobStep, 'input' | 'state'>[],
): boolean => {
  const unfinished = steps.filter(({ state }) => state !== 'done' && state !== 'pending').flatMap(textsOf);
  return draft !== null && draft !== master && unfinished.length > 0 && [...unfinished, sha256('')].includes(draft);
};

export const removeDraft = hostStep({
  name: 'remove-draft',
  title: 'Remove the corosync.conf.new of an earlier job',

  async do({ host, input }: HostStepWork<{ readonly sha256: string }>): Promise<void> {
    await host().change(SCRIPTS.removeDraft, { args: [input.sha256] });
  },

  /** It would only block the next job again. */
  undo: null,
});

import { hostStep, StepFailure, type HostStepWork } from '../../engine/step.ts';
import { RestrictKey } from './restrict-key.ts';
import { error } from '../../../kernel/finding.ts';

interface Input {
  /** If not, the node was restricted before, and an undo must not lift that. */
  readonly isFirst: boolean;
}

const uses = { key: RestrictKey };

/**
 * sshd restricts only new logins, so the job's own can undo this without a window. After a restart of the service it has none, and an undo
 * then needs a window. The node is watched meanwhile.
 */
export const restrictKey = hostStep({
  name: 'restrict-key',
  title: 'Restrict Umpire’s SSH key',
  undoTitle: 'Lift the restriction of Umpire’s SSH key',
  uses,

  do: (work: HostStepWork<Input>, { key }): Promise<void> => key.change(work, 'restrict'),

  async undo(work: HostStepWork<Input>, { key }): Promise<void> {
    if (work.input.isFirst) await key.change(work, 'lift');
  },
});

export const proveRestriction = hostStep({
  name: 'prove-restriction',
  title: 'Check that a new login goes through the gate',
  needsNoWindow: true,
  uses,

  async do(work: HostStepWork<object>, { key }): Promise<void> {
    if (!(await key.isRestricted(work))) throw new StepFailure(error('restriction_not_proven', work.subject));
  },

  undo: null,
});

/** The job goes on with a new login, because its old one ends with the gate. */
export const liftRestriction = hostStep({
  name: 'lift-restriction',
  title: 'Lift the restriction of Umpire’s SSH key',
  undoTitle: 'Restrict Umpire’s SSH key',
  uses,

  async do(work: HostStepWork<object>, { key }): Promise<void> {
    await key.change(work, 'lift');
    if (await key.passesGate(work.host())) throw new StepFailure(error('restriction_not_lifted', work.subject));
  },

  undo: (work: HostStepWork<object>, { key }): Promise<void> => key.change(work, 'restrict'),
});

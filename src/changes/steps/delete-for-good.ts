import { passedOn, type PassedOn } from '../engine/step.ts';
import { HostRefusal } from '../../inventory/hosts/host-session.ts';
import type { Finding } from '../../kernel/finding.ts';
import { SshFailure } from '../../platform/ssh/ssh-failure.ts';

/**
 * Deletes something on a host in a lasting step. The job cannot turn back any more, so a failure is reported as a warning and the job
 * continues.
 * @param toWarning makes the warning from the cause of the failure
 */
export const deleteForGood = async (
  deletion: () => Promise<unknown>,
  toWarning: (cause: Finding) => Finding,
): Promise<PassedOn> => {
  try {
    await deletion();
    return {};
  } catch (thrown) {
    if (thrown instanceof HostRefusal || thrown instanceof SshFailure) return passedOn(toWarning(thrown.finding));
    throw thrown;
  }
};

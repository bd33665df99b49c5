import { passedOn, type PassedOn } from '../engine/step.ts';
import { hostFailure } from '../../inventory/hosts/host-session.ts';
import type { Finding } from '../../kernel/finding.ts';

/**
 * Deletes something on a host in a lasting step. The job cannot turn back any more, so a failure is reported as a warning and the job
 * continues.
 * @param toWarning makes the warning from the code and the message of the failure
 */
export const deleteForGood = async (
  deletion: () => Promise<unknown>,
  toWarning: (params: { readonly cause: string; readonly detail: string }) => Finding,
): Promise<PassedOn> => {
  try {
    await deletion();
    return {};
  } catch (thrown) {
    const { code, message } = hostFailure(thrown);
    return passedOn(toWarning({ cause: code, detail: message }));
  }
};

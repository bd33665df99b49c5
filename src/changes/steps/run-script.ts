import { passedOn, type HostStepWork, type PassedOn } from '../engine/step.ts';
import type { Script } from '../../platform/ssh/script.ts';
import { hostFailure } from '../../inventory/hosts/host-session.ts';
import type { Finding } from '../../kernel/finding.ts';

type ScriptWork<Input> = Pick<HostStepWork<unknown>, 'host' | 'qnetd'> & { readonly input: Input };

/** The `do` or `undo` of a step that runs one script on its host, and has no use for what that prints. */
export const runScript =
  <Input = object>(script: Script, argsOf?: (work: ScriptWork<Input>) => readonly string[]) =>
  async (work: ScriptWork<Input>): Promise<void> => {
    await work.host().change(script, { args: argsOf?.(work) });
  };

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

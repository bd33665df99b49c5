import type { HostStepWork } from '../engine/step.ts';
import type { Script } from '../../platform/ssh/script.ts';

type ScriptWork<Input> = Pick<HostStepWork<unknown>, 'host' | 'qnetd'> & { readonly input: Input };

/** The `do` or `undo` of a step that runs one script on its host, and has no use for what that prints. */
export const runScript =
  <Input = object>(script: Script, argsOf?: (work: ScriptWork<Input>) => readonly string[]) =>
  async (work: ScriptWork<Input>): Promise<void> => {
    await work.host().change(script, { args: argsOf?.(work) });
  };

import { SCRIPTS } from '../../corosync/scripts.ts';
import { error, type Finding } from '../../kernel/finding.ts';
import type { Script } from '../../platform/ssh/script.ts';
import { hostFailure, type HostSession } from '../hosts/host-session.ts';

/** It changes nothing, but a gate runs it only in a window. */
export const WINDOW_PROBE: Script = { ...SCRIPTS.lookLogin, routine: undefined };

/** Asks a node whether it accepts the open window. Its owner, its clock or its signers may not. Other failures are not reported. */
export const refusalOfWindow = async (session: HostSession): Promise<Finding[]> => {
  try {
    await session.read(WINDOW_PROBE);
    return [];
  } catch (thrown) {
    const { code, subject, params } = hostFailure(thrown);
    return code === 'window_needed' ? [error('window_refused', subject, { reason: String(params['reason']) })] : [];
  }
};

/** The gate's sentence may contain its time. */
const withoutTime = (refusal: unknown): string => String(refusal).replaceAll(/\d/g, '');

/** Whether a node that has refused a window now accepts it, or has another reason. @throws if the node cannot be asked */
export const answersDifferently = async (session: HostSession, refusal: string): Promise<boolean> => {
  await session.open();
  const [now] = await refusalOfWindow(session);
  return withoutTime(now?.params['reason']) !== withoutTime(refusal);
};

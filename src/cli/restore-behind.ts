import type { Freeze, Restore, Umpire } from '../../client/umpire.ts';
import { EXIT, Stop } from './exit.ts';

/** The restore that this freeze is waiting for; null if the service is not frozen, or for another reason. */
export const restoreBehind = async (umpire: Umpire, { frozen, since }: Freeze): Promise<Restore | null> => {
  const restore = frozen ? await umpire.restore.get().catch(() => null) : null;
  return restore && Date.parse(restore.comparedAt ?? since ?? '') >= Date.parse(since ?? '') ? restore : null;
};

export const requireNoFreeze = async (
  umpire: Umpire,
  advice = 'This continues after "umpire unfreeze".',
): Promise<void> => {
  if ((await umpire.freeze.get()).frozen)
    throw new Stop(EXIT.person, 'service_frozen', `A change freeze is in force. ${advice}`);
};

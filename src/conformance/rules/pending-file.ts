import { restorationOf } from '../../corosync/conf/reverted.ts';
import type { Action } from '../../kernel/action.ts';
import { describeDifferences, DEVICE_NOT_IN_FILE } from '../../kernel/findings/node-obstacles.ts';
import type { CheckedNow } from './check.ts';
import type { NodeProbe } from './node-probe.ts';

export const CORRECT_FIRST =
  'corosync.conf differs between the nodes, or from what corosync runs, so no job can change this cluster. First give all nodes the same file, with the device in it, and reload it with corosync-cfgtool -R.';

const isPending = (probes: readonly NodeProbe[]): boolean => {
  const known = probes.filter(({ config, file }) => config !== null && file.runningVersion !== null);
  return known.some(
    ({ config, file }) =>
      String(config?.configVersion) !== file.runningVersion || file.config !== (file.master ?? known[0]?.file.config),
  );
};

/** @returns null if corosync.conf keeps no job from running */
const fixOfFile = (probes: readonly NodeProbe[], repair: Action): Pick<CheckedNow, 'mend' | 'action'> | null => {
  const restoration = restorationOf(probes.map(({ file }) => file));
  if (!restoration) return isPending(probes) ? { mend: CORRECT_FIRST, action: null } : null;
  if ('differences' in restoration) return { mend: describeDifferences(restoration.differences), action: null };
  return { mend: `${DEVICE_NOT_IN_FILE} Run "${repair.command}".`, action: repair };
};

/**
 * A job is not offered as a fix while the gates would refuse it because of corosync.conf. The fix of the file takes its place.
 * @param repair reconciles the cluster
 */
export const withoutRefusedJobs = (
  checks: readonly CheckedNow[],
  probes: readonly NodeProbe[],
  repair: Action,
): readonly CheckedNow[] => {
  const fix = fixOfFile(probes, repair);
  return checks.map((check) => (fix && check.action?.request ? { ...check, ...fix } : check));
};

/** Which of the fixes above a stored check has, if any. */
export const fileObstacleOf = ({ mend, action }: CheckedNow): 'file' | 'replaced' | 'altered' | null => {
  if (mend?.startsWith(DEVICE_NOT_IN_FILE)) return action ? 'replaced' : 'altered';
  return mend === CORRECT_FIRST ? 'file' : null;
};

import { restoredConfig } from '../../corosync/conf/reverted.ts';
import type { CheckedNow } from './check.ts';
import type { NodeProbe } from './node-probe.ts';

export const CORRECT_FIRST =
  'corosync.conf differs between the nodes, or from what corosync runs, so no job can change this cluster. First give all nodes the same file, with the device in it, and reload it with corosync-cfgtool -R.';

const blocksJobs = (probes: readonly NodeProbe[]): boolean => {
  const known = probes.filter(({ config, file }) => config !== null && file.runningVersion !== null);
  const isPending = known.some(
    ({ config, file }) =>
      String(config?.configVersion) !== file.runningVersion || file.config !== (file.master ?? known[0]?.file.config),
  );
  return isPending && restoredConfig(probes.map(({ file }) => file)) === null;
};

/** A job is not offered as a fix while the gates would refuse it because of corosync.conf. */
export const withoutRefusedJobs = (
  checks: readonly CheckedNow[],
  probes: readonly NodeProbe[],
): readonly CheckedNow[] =>
  blocksJobs(probes)
    ? checks.map((check) => (check.action?.request ? { ...check, mend: CORRECT_FIRST, action: null } : check))
    : checks;

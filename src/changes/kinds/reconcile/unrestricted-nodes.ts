import type { ReachedNode } from './node-records.ts';
import { answer } from '../../../corosync/facts/sections.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import type { Cluster } from '../../../inventory/clusters/cluster.entity.ts';
import { hostFailure } from '../../../inventory/hosts/host-session.ts';
import { warning, type Finding } from '../../../kernel/finding.ts';

/** Names the new and the reinstalled nodes of a restricted cluster, which have no gate yet. */
export const unrestrictedNodes = async (
  { restriction }: Cluster,
  members: readonly ReachedNode[],
): Promise<Finding[]> => {
  if (!restriction) return [];
  const findings = members.map(({ address, session }) =>
    session.read(SCRIPTS.lookLogin).then(
      (sections) => (answer(sections, 'gate') ? [] : [warning('node_not_restricted', address)]),
      (thrown: unknown): Finding[] => [{ ...hostFailure(thrown), severity: 'warning' }],
    ),
  );
  return (await Promise.all(findings)).flat();
};

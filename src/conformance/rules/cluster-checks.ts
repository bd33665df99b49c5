import { failed, met, unknown, unreached, type Check, type CheckVerdict, type Probed } from './check.ts';
import type { NodeProbe } from './node-probe.ts';

/** The nodes of a cluster, by their names in findings. */
export type ClusterSeen = ReadonlyMap<string, Probed<{ readonly probe: NodeProbe }>>;

type Values = readonly (readonly [node: string, value: string | null])[];

const valuesOf = (nodes: ClusterSeen, read: (probe: NodeProbe) => string | null): Values =>
  [...nodes].map(([node, probed]) => [node, 'seen' in probed ? read(probed.seen.probe) : null]);

const alike = (nodes: ClusterSeen, values: Values, fix: string, evidence: CheckVerdict['evidence']): CheckVerdict => {
  const known = values.flatMap(([, value]) => value ?? []);
  if (new Set(known).size > 1) return failed(fix, evidence);
  const absent = nodes.values().find((probed) => 'unreachable' in probed);
  if (absent) return unreached(absent.unreachable);
  return known.length > 0 && known.length === values.length
    ? met(evidence)
    : unknown({ ...evidence, why: 'it could not be read on every node' });
};

const UPGRADE = 'Upgrade corosync-qdevice on the nodes with older versions, one after another.';
const COPY_KEY =
  'The nodes have different keys, so the next one that restarts corosync could not join. Restart and reload nothing. Find the node whose /etc/corosync/authkey is unchanged since corosync started, and copy that file to the others.';

/** The checks of a whole cluster. */
export const CLUSTER_CHECKS: readonly Check<ClusterSeen>[] = [
  {
    code: 'qdevice_versions_alike',
    // Different versions may behave differently in a failure.
    check: (nodes) => {
      const versions = valuesOf(nodes, ({ packages }) => packages.get('corosync-qdevice') ?? null);
      const listed = versions.map(([node, version]) => `${node} ${version ?? 'unknown'}`);
      return alike(nodes, versions, UPGRADE, { versions: listed });
    },
  },
  {
    code: 'corosync_keys_alike',
    // corosync reads its key only when it starts or reloads (invariant 52).
    check: (nodes) => {
      const digests = valuesOf(nodes, ({ keyDigest }) => keyDigest);
      return alike(nodes, digests, COPY_KEY, { nodes: [...nodes.keys()] });
    },
  },
];

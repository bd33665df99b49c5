import type { QnetdCluster } from '../../corosync/tools/qnetd-tool.ts';
import { foldClusterName, type ClusterName } from '../../kernel/names.ts';
import { arbiterEvidence } from './evidence.ts';
import { clustersIn, type ArbiterView } from './views.ts';

type Content = Omit<ArbiterView, 'at'>;

/** The form in which `nameIsUnique` compares names: a cluster that appears or disappears affects others of the same folded name. */
export const foldedName = (name: string): string => foldClusterName(name as ClusterName);

/** An arbiter that dies lets a command time out first, and then each login. To its clusters that is the same. */
const TIMEOUTS: readonly string[] = ['ssh_command_timeout', 'ssh_connect_timeout'];

/** The state of qnetd itself, which affects every cluster. */
const qnetdStateOf = (content: Content): string => {
  const evidence = arbiterEvidence(content);
  if ('finding' in evidence && TIMEOUTS.includes(evidence.finding.code)) return 'silent';
  const tls = content.status?.kind === 'known' ? content.status.value.tls : null;
  return JSON.stringify(evidence.kind === 'known' ? [tls] : evidence);
};

const byName = ({ reading }: Content): ReadonlyMap<string, QnetdCluster> =>
  new Map(clustersIn(reading).map((cluster) => [cluster.name, cluster]));

/** Views share the objects of unchanged clusters, so few have to be compared. */
const differs = (one?: QnetdCluster, other?: QnetdCluster): boolean =>
  one !== other && JSON.stringify(one) !== JSON.stringify(other);

/**
 * The folded names of the clusters whose data differs between two views of an arbiter.
 * @returns `all` if the state of qnetd itself changed, for example because it is down, or if there was no view before
 */
export const changedClusters = (before: Content | null, now: Content): ReadonlySet<string> | 'all' => {
  if (before === null || qnetdStateOf(before) !== qnetdStateOf(now)) return 'all';
  const was = byName(before);
  const is = byName(now);
  const names = new Set([...was.keys(), ...is.keys()]);
  return new Set([...names].filter((name) => differs(was.get(name), is.get(name))).map(foldedName));
};

import type { RefusedClient } from '../certificates/rules/refusal.ts';
import type { ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { umpireCommand } from '../kernel/action.ts';
import { error, type Finding } from '../kernel/finding.ts';
import type { ArbiterImpact, InstanceImpact } from '../votes/serve/risk/arbiter-risk.ts';
import type { StoredCheck } from './rules/judge.ts';

/** The stored checks, by the id of their cluster or arbiter. */
type Results = ReadonlyMap<string, readonly StoredCheck[]>;

const findingOf = (name: string, id: string, { code, subject, mend: advice }: StoredCheck): Finding => {
  const { command } = umpireCommand(['conformance', id, '--now']);
  return error('restart_loses_vote', name, { check: code, checked: subject, detail: advice ?? '', command });
};

/** The findings about nodes that qnetd would refuse, by the id of their cluster. */
type Refusals = ReadonlyMap<string, readonly Finding[]>;

export const refusalsIn = (clusters: readonly ClusterWithNodes[], refused: readonly RefusedClient[]): Refusals => {
  const causes = new Map(refused.map(({ hostId, cause }) => [hostId, cause]));
  const findingsOf = ({ id, name, nodes }: ClusterWithNodes): Finding[] =>
    nodes.flatMap((node) => {
      const cause = causes.get(node.id);
      const { command } = umpireCommand(['rotate', id]);
      return cause ? error('restart_loses_vote', name, { node: node.name ?? node.address, cause, command }) : [];
    });
  return new Map(clusters.map((cluster) => [cluster.id, findingsOf(cluster)]));
};

const obstaclesOf = ({ instance, clusters }: InstanceImpact, results: Results, refusals: Refusals): Finding[] => {
  const failed = (id: string, code: StoredCheck['code']): StoredCheck[] =>
    (results.get(id) ?? []).filter((check) => check.code === code && check.result === 'failed');
  const { arbiterId, port, name } = instance;
  const ofQnetd = failed(arbiterId, 'qnetd_starts_at_boot').filter(({ subject }) => subject.endsWith(`:${port}`));
  return [
    ...(clusters.length > 0 ? ofQnetd.map((check) => findingOf(name, arbiterId, check)) : []),
    ...clusters.flatMap(({ clusterId }) => refusals.get(clusterId ?? '') ?? []),
    ...clusters.flatMap(({ clusterId: id, name: cluster }) =>
      id === null ? [] : failed(id, 'can_reconnect').map((check) => findingOf(cluster, id, check)),
    ),
  ];
};

/** A restart is unsafe if qnetd would not start, or a node could not connect again (invariant 52). */
export const withObstacles = (impact: ArbiterImpact, results: Results, refusals: Refusals): ArbiterImpact => {
  const instances = impact.instances.map((one) => {
    const obstacles = obstaclesOf(one, results, refusals);
    return obstacles.length > 0 ? { ...one, safe: false, findings: [...obstacles, ...one.findings] } : one;
  });
  const isUnchanged = instances.every((one, at) => one === impact.instances[at]);
  return isUnchanged ? impact : { ...impact, instances, safe: false, verdict: 'unsafe' };
};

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

const obstaclesOf = ({ instance, clusters }: InstanceImpact, results: Results): Finding[] => {
  const failed = (id: string, code: StoredCheck['code']): StoredCheck[] =>
    (results.get(id) ?? []).filter((check) => check.code === code && check.result === 'failed');
  const { arbiterId, port, name } = instance;
  const ofQnetd = failed(arbiterId, 'qnetd_starts_at_boot').filter(({ subject }) => subject.endsWith(`:${port}`));
  return [
    ...(clusters.length > 0 ? ofQnetd.map((check) => findingOf(name, arbiterId, check)) : []),
    ...clusters.flatMap(({ clusterId: id, name: cluster }) =>
      id === null ? [] : failed(id, 'can_reconnect').map((check) => findingOf(cluster, id, check)),
    ),
  ];
};

/** A restart is unsafe if qnetd would not start, or a node could not connect again (invariant 52). */
export const withFailedChecks = (impact: ArbiterImpact, results: Results): ArbiterImpact => {
  const instances = impact.instances.map((one) => {
    const obstacles = obstaclesOf(one, results);
    return obstacles.length > 0 ? { ...one, safe: false, findings: [...obstacles, ...one.findings] } : one;
  });
  const isUnchanged = instances.every((one, at) => one === impact.instances[at]);
  return isUnchanged ? impact : { ...impact, instances, safe: false, verdict: 'unsafe' };
};

import {
  failuresToOpen,
  proveOneCluster,
  type Claimant,
  type HostFailure,
} from '../../../inventory/clusters/prove-one-cluster.ts';
import type { JobKind, PlanRequest } from '../job-kind.ts';
import { notOneCluster, notProven } from '../../rules/gates/one-cluster.ts';
import { isAllowed, refusal, type Plan } from '../../rules/jobs/plan.ts';

interface Host extends Claimant {
  readonly id: string;
}

/** Plans a job of any kind. One that changes a cluster is refused unless the nodes prove to be one running cluster (invariant 33). */
export const planWithProof = async (kind: JobKind, request: PlanRequest<unknown>): Promise<Plan> => {
  const { target, options, openHost } = request;
  const { cluster } = target;
  if (!cluster || !kind.changes) return kind.plan(request);
  const nodes = kind.nodesToProve?.(cluster, options) ?? cluster.nodes;
  const hosts: Host[] = nodes.map(({ id, address, nodeId }) => ({
    id,
    address,
    nodeId,
    session: openHost(id, address),
  }));

  // The logins begin together with those of the plan, so that a dead node is waited for only once.
  let logins: Promise<HostFailure<Host>[]> | undefined;
  const openAll: typeof openHost = (hostId, subject) => {
    logins ??= failuresToOpen(hosts);
    // If the plan throws, nobody waits for them.
    logins.catch(() => undefined);
    return openHost(hostId, subject);
  };
  const plan = await kind.plan({ ...request, openHost: openAll });
  // It was refused for the request or the records alone.
  if (!logins && !isAllowed(plan)) return plan;

  const unreachable = await (logins ?? failuresToOpen(hosts));
  const reached = hosts.filter((host) => !unreachable.some((failure) => failure.host === host));
  const { conflicts, apart, failures } = await proveOneCluster(reached, cluster.nodes.length);
  // The plan's other findings assume one cluster, so their advice would change a host of somebody else.
  if (conflicts.length > 0) return refusal(conflicts.map(notOneCluster));
  if (!isAllowed(plan) || kind.skipsFailingNodes) return plan;
  // The jobs that forecast the quorum are those that need a whole cluster.
  if (plan.quorum !== null && apart.length > 0) return refusal(apart.map(notProven));
  const unproven = [...unreachable, ...failures].filter(({ host }) =>
    plan.steps.some(({ hostId }) => hostId === host.id),
  );
  return unproven.length > 0 ? refusal(unproven.map(({ finding }) => finding)) : plan;
};

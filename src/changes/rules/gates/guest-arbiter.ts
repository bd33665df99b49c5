import { arbiterAmong } from '../../../corosync/facts/guests.ts';
import { error, warning, type Finding } from '../../../kernel/finding.ts';
import { NO_FINDINGS } from './gate.ts';
import { configOf } from './node-config.ts';
import { seenArbiter, seenNodes, type ClusterSituation } from './situation.ts';

/** Reports an arbiter that is a guest of the cluster. If the cluster already uses it, only as a warning, so that it can still renew or leave. */
export const guestArbiterFindings = (situation: ClusterSituation): readonly Finding[] => {
  const { nodes, arbiter } = situation;
  const guests = seenNodes(nodes).flatMap(({ facts }) => facts.guests ?? []);
  const guest = arbiterAmong(guests, seenArbiter(arbiter)?.hardwareIds ?? []);
  if (guest === null) return NO_FINDINGS;
  const report = usesArbiter(situation) ? warning : error;
  return [report('arbiter_is_a_guest', arbiter.name, { guest })];
};

const usesArbiter = ({ cluster, nodes, arbiter }: ClusterSituation): boolean => {
  const own = [arbiter.address, ...(seenArbiter(arbiter)?.addresses ?? [])];
  const hosts = seenNodes(nodes)
    .map(configOf)
    .map((config) => config?.ok && config.value.view.quorum.device?.net?.host);
  return (cluster.onboarded && !arbiter.isNext) || hosts.some((host) => host && own.includes(host.toLowerCase()));
};

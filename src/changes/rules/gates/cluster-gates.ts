import { signOf } from '../../../corosync/facts/signs.ts';
import { error, warning, type Finding } from '../../../kernel/finding.ts';
import { SECOND_MS } from '../../../kernel/time.ts';
import { routerFindings } from '../../../votes/rules/guest-routers.ts';
import { arbiterAmong } from '../../../corosync/facts/guests.ts';
import { NO_FINDINGS, type Gate } from './gate.ts';
import { seenArbiter, seenNodes, type ClusterSituation } from './situation.ts';
import { configOf } from './node-config.ts';

/** Conditions for changing a cluster, about the cluster as a whole and its arbiter. */
export type ClusterGate = Gate<[situation: ClusterSituation]>;

/** systemd's states of a unit that is changing (systemd(1), UNITS). */
const CHANGING = ['activating', 'deactivating', 'reloading'];

/** Reports an arbiter that is a guest of the cluster. If the cluster already uses it, only as a warning, so that it can still renew or leave. */
const guestArbiterFindings = (situation: ClusterSituation): readonly Finding[] => {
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

/** The values that more than one host reports, with those hosts. */
const shared = <T>(pairs: readonly (readonly [T, string])[]): readonly (readonly [T, readonly string[]])[] =>
  [...new Set(pairs.map(([value]) => value))]
    .map((value) => [value, pairs.filter(([other]) => other === value).map(([, who]) => who)] as const)
    .filter(([, who]) => who.length > 1);

const guestRouterFindings = ({ cluster, nodes }: ClusterSituation): Finding[] =>
  routerFindings(
    cluster.name,
    seenNodes(nodes).flatMap(({ facts }) => facts.routers ?? []),
  );

export const viewsDiffer = (subject: string): Finding => error('views_differ', subject);

export const CLUSTER_GATES: readonly ClusterGate[] = [
  {
    because: 'the view of a single node may be out of date',
    check: ({ cluster, nodes }) => {
      const views = seenNodes(nodes).flatMap(({ facts: { quorum } }) =>
        quorum.kind === 'known' ? [[quorum.value.ringId, quorum.value.members.map(({ nodeId }) => nodeId)]] : [],
      );
      return new Set(views.map((view) => JSON.stringify(view))).size > 1 ? [viewsDiffer(cluster.name)] : NO_FINDINGS;
    },
  },
  {
    because: 'a reload reads the file on every node, so different files would split the cluster',
    check: ({ cluster, nodes }) => {
      if (new Set(seenNodes(nodes).map(({ facts }) => facts.config)).size <= 1) return NO_FINDINGS;
      return [error('configs_differ', cluster.name, { duringJob: false })];
    },
  },
  {
    because: 'a node may refuse a version that it does not run yet',
    check: ({ cluster, nodes }) => {
      const versions = [...new Set(seenNodes(nodes).map(({ facts }) => facts.runningVersion ?? '?'))];
      if (versions.length <= 1) return NO_FINDINGS;
      return [error('versions_differ', cluster.name, { versions })];
    },
  },
  {
    because: 'a node with two addresses would be counted and changed twice',
    check: ({ nodes }) =>
      shared(seenNodes(nodes).map(({ facts, address }) => [facts.machineId, address] as const))
        .filter(([machineId]) => machineId !== null)
        .map(([, who]) => error('same_machine', who[0] ?? '', { addresses: who })),
  },
  {
    because: 'qnetd identifies nodes by their id and locks out the second one with the same id (error 17)',
    check: ({ nodes }) => {
      const ids = seenNodes(nodes).flatMap(({ facts: { quorum }, address }) =>
        quorum.kind === 'known' ? [[quorum.value.nodeId, address] as const] : [],
      );
      return shared(ids).map(([nodeId, who]) => error('same_node_id', who[0] ?? '', { nodeId, addresses: who }));
    },
  },
  {
    because: 'an arbiter that fails together with a node cannot decide between the nodes',
    check: ({ nodes, arbiter }) => {
      const facts = seenArbiter(arbiter);
      const own = new Set([arbiter.address, ...(facts?.addresses ?? [])]);
      // The network behind a route may use the same private addresses as the arbiter's.
      const direct = seenNodes(nodes.filter(({ isRouted }) => !isRouted));
      const inside =
        direct.find((node) => [node.address, ...node.facts.addresses].some((address) => own.has(address))) ??
        seenNodes(nodes).find((node) => facts?.machineId && node.facts.machineId === facts.machineId);
      if (!inside) return NO_FINDINGS;
      return [error('arbiter_is_a_node', arbiter.name, { node: inside.address })];
    },
  },
  {
    because: 'a guest fails together with its node, just when its vote is needed',
    check: (situation) => [...guestArbiterFindings(situation), ...guestRouterFindings(situation)],
  },
  {
    because: 'while qnetd keeps restarting, votes are not confirmed, and the job would be undone',
    check: ({ arbiter }) => {
      const facts = seenArbiter(arbiter);
      const young = signOf(facts?.signs ?? null, 'young-qnetd');
      const { unit } = arbiter.place;
      const active = facts?.units.get(unit)?.active ?? '';
      if (young) return [error('qnetd_restarting', arbiter.name, { unit, ageMs: Number(young.detail) * SECOND_MS })];
      return CHANGING.includes(active)
        ? [error('qnetd_restarting', arbiter.name, { unit, unitState: active })]
        : NO_FINDINGS;
    },
  },
  {
    because: 'a qnetd that hangs gives no votes',
    check: ({ arbiter }) =>
      signOf(seenArbiter(arbiter)?.signs ?? null, 'hung') ? [error('qnetd_hung', arbiter.name)] : NO_FINDINGS,
  },
];

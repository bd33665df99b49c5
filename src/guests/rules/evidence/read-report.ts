import { instant, SECOND_MS, type Instant } from '../../../kernel/time.ts';
import {
  thingOf,
  type GuestEvidence,
  type Figures,
  type NodeFacts,
  type NodeReport,
  type Replica,
  type StorageSource,
} from './evidence.ts';
import { byId, factsIn, NO_FACT, type Fact, type Facts, type ReportProblem } from './facts.ts';
import { NODE_NAME, setupIn } from './read-setup.ts';

/** HA's managers and pvestatd write their status this often. */
const ROUND_S = 10;
const SILENT_S = 90;
/** In a round, pvestatd measures the guests up to this long after their node. */
const MEASURING_S = 5;
const MIB = 1024 * 1024;

/** The node's clock may be wrong, so only the ages of its times count. */
const ageOf = (fact: Fact, node: Fact): number => (node.number('time') ?? Infinity) - (fact.number('time') ?? 0);
const isRecent = (fact: Fact, node: Fact): boolean => ageOf(fact, node) <= SILENT_S;
const before = (at: Instant, seconds: number): Instant => instant(Math.max(0, at - Math.max(0, seconds) * SECOND_MS));

const idsOf = (facts: readonly Fact[]): string[] => facts.map(({ id }) => id).toSorted();

const thingsIn = (facts: Facts): string[] => {
  const paths = byId(facts('path'));
  const exists = (fact: Fact): boolean => fact.isOn('found') || paths.has(fact.text('path') ?? '');
  const needs = facts('need').filter(exists);
  return [...idsOf(facts('program').filter(exists)), ...needs.map((need) => thingOf(need.id, need.text('key') ?? ''))];
};

const sourceOf = (fact: Fact): StorageSource => ({
  id: fact.id,
  kind: (['local', 'server', 'disks'] as const).find((kind) => kind === fact.text('kind')) ?? 'other',
  servers: fact.list('servers'),
  disks: fact.text('disks'),
});

const nodeFactsIn = (facts: Facts, node: Fact): NodeFacts => {
  const servers = facts('server').toSorted((a, b) => a.id.localeCompare(b.id, 'en'));
  return {
    name: node.id,
    processors: facts('capacity')[0]?.number('processors') ?? null,
    cpuModel: node.text('cpu'),
    cpuFeatures: node.list('features'),
    qemu: node.text('qemu'),
    qemuServer: node.text('qemu_server'),
    sources: facts('source').map(sourceOf),
    has: thingsIn(facts),
    activeStorages: [...new Set(idsOf(facts('active')))],
    ownServers: idsOf(servers.filter((server) => server.isOn('own'))),
    guestServers: servers.flatMap((server) => {
      const guestId = server.number('guest');
      return guestId === null ? [] : [{ server: server.id, guestId }];
    }),
    unresolvedServers: idsOf(servers.filter((server) => server.isOn('unresolved'))),
    addresses: (facts('addresses')[0]?.list('own') ?? []).toSorted(),
    serverAddresses: servers.flatMap((one) =>
      one
        .list('at')
        .toSorted()
        .map((address) => ({ server: one.id, address })),
    ),
    seesHaManager: facts('manager').some((manager) => isRecent(manager, node)),
    runsLocalHaManager: facts('lrm').some((manager) => isRecent(manager, node)),
    isInHaMaintenance: facts('manager').some((manager) => manager.text('node') === 'maintenance'),
  };
};

const freeMemoryIn = ([capacity = NO_FACT]: readonly Fact[], node: string): Figures['freeMemory'] => {
  const [total, used] = [capacity.number('total'), capacity.number('used')];
  const free = capacity.number('available') ?? (total === null || used === null ? null : total - used);
  const cache = Math.max(0, (capacity.number('cache') ?? 0) - (capacity.number('least_cache') ?? 0));
  return free === null ? [] : [{ node, mib: Math.max(0, Math.floor((free + cache) / MIB)) }];
};

const replicaOf = (fact: Fact, node: Fact, at: Instant): Replica => ({
  guestId: Number(fact.id),
  node: fact.text('target') ?? '',
  at: before(at, ageOf(fact, node)),
  failures: fact.number('failures') ?? 0,
});

/**
 * After a guest has been moved here, the last status from its failed node remains for a moment, and says that it runs. That status is
 * from the last round of pvestatd there.
 */
const ownStatusesIn = (facts: Facts, node: Fact): Fact[] => {
  const ages = facts('peer').map((peer) => ageOf(peer, node));
  const lastRound = Math.min(...ages.filter((age) => age > ROUND_S + MEASURING_S));
  return facts('status').filter((status) => isRecent(status, node) && ageOf(status, node) < lastRound - MEASURING_S);
};

/**
 * Reads the output of `look-guests.sh`.
 * @param at when the node has printed it
 */
export const reportIn = (text: string, at: Instant): NodeReport | ReportProblem => {
  const facts = factsIn(text);
  if (typeof facts === 'string') return facts;
  const [node = NO_FACT] = facts('node');
  if (!NODE_NAME.test(node.id) || node.number('time') === null) return 'unreadable';
  const setup = setupIn(facts);
  const ownIds = new Set(setup.guests.filter((guest) => guest.node === node.id).map(({ id }) => String(id)));
  const isOwn = ({ id }: Fact): boolean => ownIds.has(id);
  const running = ownStatusesIn(facts, node).filter((one) => isOwn(one) && one.text('state') === 'running');
  const startOf = (status: Fact): Instant => before(at, ageOf(status, node) + (status.number('uptime') ?? 0));
  const synced = facts('replica').filter((one) => isOwn(one) && (one.number('time') ?? 0) > 0);
  return {
    isQuorate: node.isOn('quorate'),
    isComplete: facts('tested').length > 0,
    isOutdated: facts('format').length === 0,
    setup,
    node: nodeFactsIn(facts, node),
    freeMemory: freeMemoryIn(facts('capacity'), node.id),
    replicas: synced.map((fact) => replicaOf(fact, node, at)),
    startedAt: new Map(running.map((status) => [Number(status.id), startOf(status)])),
  };
};

/** @returns null unless every node of the cluster has reported in full, with quorum */
export const evidenceFrom = (
  reports: readonly NodeReport[],
  nodeCount: number,
): { evidence: GuestEvidence; figures: Figures } | null => {
  const [first] = reports;
  const names = new Set(
    reports
      .filter(({ isQuorate, isComplete, isOutdated }) => isQuorate && isComplete && !isOutdated)
      .map(({ node }) => node.name),
  );
  if (!first || names.size < nodeCount) return null;
  return {
    evidence: { setup: first.setup, nodes: reports.map(({ node }) => node) },
    figures: {
      freeMemory: reports.flatMap(({ freeMemory }) => freeMemory),
      replicas: reports.flatMap(({ replicas }) => replicas),
    },
  };
};

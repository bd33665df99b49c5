import { ARBITER_ADDRESS, linkOf, type FakeNode } from '../../features/fake-cluster.ts';
import type { FakeHosts } from '../../features/fake-hosts.ts';
import type { ArbiterState, NodeState } from './case.ts';

const keysOf = (hosts: FakeHosts, address: string): string[] => [...(hosts.authorizedKeys.get(address) ?? [])];

export const fakeNodeState = (hosts: FakeHosts, node: FakeNode): NodeState => {
  const { config, runningVersion, restarts, startsAtBoot, held, hasSupport, agent } = node;
  const isAdopted = linkOf(node) !== node.database && node.databaseBefore !== null;
  return {
    authorizedKeys: keysOf(hosts, node.address),
    database: node.hasCertificates ? linkOf(node) : null,
    databaseBefore: isAdopted ? null : node.databaseBefore,
    adopted: isAdopted ? node.database : null,
    restarts,
    config,
    runningVersion,
    packages: [...node.packages].toSorted(),
    records: [...node.brought.keys()].toSorted(),
    device: node.runsDevice ? node.instance : null,
    startsAtBoot,
    held,
    hasSupport,
    handOver: { ...node.handOver },
    agent,
  };
};

export const fakeArbiterState = (hosts: FakeHosts): ArbiterState => {
  const { qnetd, distrusted, revocations } = hosts.cluster;
  return {
    authorizedKeys: keysOf(hosts, ARBITER_ADDRESS),
    database: qnetd.database,
    databaseBefore: qnetd.before,
    restarts: qnetd.restarts,
    distrusted: [...distrusted],
    revocations: revocations && {
      number: revocations.number,
      serials: revocations.entries.map(({ serial }) => serial),
    },
  };
};

import { ARBITER_ADDRESS, linkOf, type FakeNode } from '../../features/fake-cluster.ts';
import type { FakeHosts } from '../../features/fake-hosts.ts';
import { GATED } from '../corosync/scripts/refusals/gate.ts';
import type { ArbiterState, NodeState } from './case.ts';

const keysOf = (hosts: FakeHosts, address: string): string[] =>
  [...(hosts.authorizedKeys.get(address) ?? [])].map((key) =>
    hosts.access.isGated(address, key) ? `${GATED} ${key}` : key,
  );

const gateOf = ({ access }: FakeHosts, address: string): string | null => {
  const { installation, customer, signers } = access.installedOn(address)?.settings ?? {};
  return signers ? `${installation}\n${customer}\n${signers.map((signer) => `umpire ${signer}\n`).join('')}` : null;
};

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
    lockMark: node.lockMark,
    lastPveCommand: node.pveCommands.at(-1) ?? null,
    gate: gateOf(hosts, node.address),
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

import type { QnetdCluster } from '../../../../corosync/tools/qnetd-tool.ts';
import type { ToolReading } from '../../../../corosync/tools/tool.ts';
import { error, info, type Finding } from '../../../../kernel/finding.ts';
import { isWithin, standardRanges } from '../../../../kernel/ip-range.ts';
import { sourceAddresses } from '../../../../votes/rules/firewall/source-addresses.ts';
import { numericAddresses } from '../../../../votes/rules/addresses.ts';
import { unauthorisedClients, type RegisteredCluster } from '../../../../votes/rules/imposters.ts';

export interface FirewallSituation {
  readonly arbiter: string;
  readonly port: number;
  /** All clusters that are registered for this instance, with all known addresses of their nodes. */
  readonly clusters: readonly RegisteredCluster[];
  readonly connected: ToolReading<readonly QnetdCluster[]>;
  /** The addresses from which the nodes of onboarded clusters last connected; null for a node that was never seen connected. */
  readonly waysIn: readonly (string | null)[];
  /** Further addresses and ranges from the request. */
  readonly further: readonly string[];
}

export interface FirewallDecision {
  /** Sorted, in the form in which qnetd prints its peers. */
  readonly admitted: readonly string[];
  /** Whether addresses that are already admitted stay. An unexplained address may be the only way in for a node that is offline. */
  readonly keepsOthers: boolean;
  readonly findings: readonly Finding[];
}

/**
 * Decides whom a qnetd port admits: the registered nodes, and the addresses from which they are or were last connected, which may belong to
 * a NAT gateway. A person has to deal with unexpected clients first, because the firewall would hide them.
 */
export const decideFirewall = (situation: FirewallSituation): FirewallDecision => {
  const { arbiter, port, clusters, connected, waysIn, further } = situation;
  const listed = connected.kind === 'known' ? connected.value : [];
  const inUse = listed.flatMap(({ clients }) => clients.map(({ address }) => address));
  const nodes = clusters.flatMap(({ nodes: all }) =>
    all.flatMap(({ addresses, isRouted }) => sourceAddresses(addresses, isRouted)),
  );
  const admitted = standardRanges([...nodes, ...inUse, ...waysIn.filter((way) => way !== null), ...further]);
  const strangers = unauthorisedClients(listed, clusters).filter((found) => !isSettled(found, further));
  const errors = [
    ...(connected.kind === 'known' ? [] : [connected.finding]),
    ...(strangers.length > 0 ? [shutsOut(arbiter, strangers)] : []),
    ...(further.length > 0 ? [] : clusters.flatMap(withoutAddress)),
  ];
  const keepsOthers = waysIn.includes(null);
  const admits = info('firewall_admits', arbiter, { port, admitted, keepsOthers });
  return { admitted, keepsOthers, findings: errors.length > 0 ? errors : [admits] };
};

/** Only informative, or a client at an address that a person has admitted. */
const isSettled = ({ code, severity, params }: Finding, named: readonly string[]): boolean =>
  severity === 'info' || (code === 'client_from_elsewhere' && isWithin(String(params['address']), named));

const shutsOut = (arbiter: string, strangers: readonly Finding[]): Finding =>
  error('firewall_shuts_out', arbiter, {
    strangers: strangers.slice(0, 20).map(({ code, message }) => `${code}: ${message}`),
    detail: strangers[0]?.message ?? '',
  });

/** A packet filter needs addresses, not names. */
const withoutAddress = ({ name, nodes }: RegisteredCluster): Finding[] =>
  nodes
    .filter(({ addresses }) => numericAddresses(addresses).length === 0)
    .map(({ addresses: [address = ''] }) => error('node_address_unknown', name, { address }));

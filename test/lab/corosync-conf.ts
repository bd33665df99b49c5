import type { PlannedCluster } from './plan.ts';
import { hostsOf, SITE_CLUSTER_NAME } from './plan.ts';

/**
 * The corosync.conf of a cluster without a device, in the layout in which Proxmox VE writes it (sections sorted, two-space indent).
 * A plain cluster of two has `two_node: 1` as votequorum(5) recommends; Proxmox VE does not set it.
 * `pvecm create` writes `token_coefficient`.
 */
export function corosyncConf(cluster: PlannedCluster): string {
  const nodes = hostsOf(cluster).map(
    ({ name, nodeId, address }) => `  node {
    name: ${name}
    nodeid: ${nodeId ?? 0}
    quorum_votes: 1
    ring0_addr: ${address}
  }
`,
  );
  const twoNode = cluster.nodes === 2 && !cluster.pve ? '  two_node: 1\n' : '';
  const coefficient = cluster.pve ? '  token_coefficient: 125\n' : '';
  return `logging {
  debug: off
  to_syslog: yes
}

nodelist {
${nodes.join('')}}

quorum {
  provider: corosync_votequorum
${twoNode}}

totem {
  cluster_name: ${cluster.corosyncName ?? (cluster.site ? SITE_CLUSTER_NAME : cluster.name)}
  config_version: ${cluster.nodes}
  interface {
    linknumber: 0
  }
  ip_version: ipv4-6
  link_mode: passive
  secauth: on
${coefficient}  version: 2
}

`;
}

/** The device of a configuration. */
export interface Device {
  host: string;
  /** The cluster's node count, which determines the algorithm. */
  nodes: number;
}

/**
 * Puts a net device into a corosync.conf written by `corosyncConf`, raises config_version and removes `two_node`.
 * corosync-qdevice(8): ffsplit is for an even number of nodes and has one vote; lms for an odd one, its votes left to corosync.
 */
export function withDevice(conf: string, device: Device): string {
  const even = device.nodes % 2 === 0;
  const section = `quorum {
  device {
    model: net
    net {
      algorithm: ${even ? 'ffsplit' : 'lms'}
      host: ${device.host}
      tls: on
    }
${even ? '    votes: 1\n' : ''}  }
`;
  return conf
    .replace('quorum {\n', section)
    .replace(/^ {2}two_node: 1\n/m, '')
    .replace(/config_version: (\d+)/, (_, version: string) => `config_version: ${Number(version) + 1}`);
}

/** Removes the device that `withDevice` added and raises config_version. Like the vendor's tools, it does not restore `two_node`. */
export function withoutDevice(conf: string): string {
  return conf
    .replace(/^ {2}device \{\n[^]*?^ {2}\}\n/m, '')
    .replace(/config_version: (\d+)/, (_, version: string) => `config_version: ${Number(version) + 1}`);
}

import { quoted } from './shell-word.ts';

/*
 * A printed command may be run days later, or on another host than the one that was meant. So one that could harm a member of a cluster
 * first checks the host itself (invariant 40). None of them uses `exit`, which would close the shell that it is pasted into.
 */

const unless = (condition: string, why: string, command: string): string =>
  `if ${condition}; then echo ${quoted(`Nothing was changed: ${why}.`)} >&2; false; else ${command}; fi`;

const HAS_QUORUM = "corosync-quorumtool -s 2>/dev/null | grep -q '^Quorate: *Yes'";

/**
 * For a machine that has left its cluster. Its successor may have its name and address, and the members of Proxmox VE share their
 * authorized_keys.
 * @param machineId null if it was never read
 */
export const onFormerNode = (machineId: string | null, command: string): string =>
  unless(
    machineId === null ? HAS_QUORUM : `! grep -qxF ${quoted(machineId)} /etc/machine-id || ${HAS_QUORUM}`,
    'this host is in a cluster, or is not the one that has left',
    command,
  );

/** For the host that has this tunnel, and not for a successor with its name. */
export const onHostOfTunnel = (tunnelId: string, command: string): string =>
  unless(`! grep -qsxF ${quoted(tunnelId)} /etc/umpire-tunnel/id`, 'this host does not have that tunnel', command);

export const leftOnHost = ({ id, hostname }: { readonly id: string; readonly hostname: string }): string =>
  `${hostname} keeps trying to connect, and Umpire's key stays on it. Run this there, and do what it says: ${onHostOfTunnel(id, 'sh /etc/umpire-tunnel/remove')}`;

const HAS_PEER = "corosync-quorumtool -s 2>/dev/null | grep -Eq '^Nodes: *([2-9]|1[0-9])'";

/**
 * A clone has every file of its node, so only their place in the cluster tells them apart. The units are masked, because Proxmox VE starts
 * a corosync that is only disabled. The tunnel goes last, because its end also ends the incident.
 */
export const DISABLE_CLONE: string = unless(
  `[ ! -e /etc/umpire-tunnel ] || ${HAS_QUORUM} || ${HAS_PEER}`,
  'this host is in a cluster, or has no tunnel',
  'systemctl mask --now corosync-qdevice corosync && sh /etc/umpire-tunnel/remove',
);

/** For a restart of a node's device. */
export const unlessDeviceIsNeeded = (command: string): string =>
  unless(
    "corosync-quorumtool -s | awk '/^Nodes:/ {n=$2} /^Quorum:/ {q=$2} /^Quorate: *Yes/ {y=1} END {exit !(y && n<q)}'",
    'this node needs the device for its quorum',
    command,
  );

/** For a restart of the qnetd with this socket. Each node in a list is one field, after the three words of its label. */
export const unlessQnetdIsNeeded = (socket: string, command: string): string =>
  unless(
    `timeout 5 corosync-qnetd-tool -p ${quoted(socket)} -l 2>/dev/null | awk '/Configured node list:/ {n=NF} /Membership node list:/ && (NF<n || NF==4) {y=1} END {exit !y}'`,
    'a cluster of this qnetd has a node away',
    command,
  );

/** For stopping a process that may serve clusters of which Umpire does not know. */
export const unlessConnected = (pid: number, command: string): string =>
  unless(`ss -Htnp state established | grep -qF pid=${pid},`, 'this qnetd has clients', command);

/** Best first. `restarts_from_copy`: it starts by itself, from a replica of its disks. */
export const OUTCOMES = ['restarts', 'restarts_from_copy', 'by_hand', 'unknown', 'stays_down'] as const;
export type GuestOutcome = (typeof OUTCOMES)[number];

interface ReasonEntry {
  readonly outcome: GuestOutcome;
  readonly why: string;
  readonly fix: string;
}

const leadsTo =
  (outcome: GuestOutcome) =>
  (why: string, fix: string): ReasonEntry => ({ outcome, why, fix });
const [down, unknown] = [leadsTo('stays_down'), leadsTo('unknown')];

/** Everything that keeps a guest from being protected. Never reuse a code for another meaning. */
export const REASONS = {
  no_quorum: down('The cluster would lose its quorum.', 'Bring back the missing node or vote first.'),
  not_under_ha: leadsTo('by_hand')('It is not under HA.', 'Add it under Datacenter > HA.'),
  ha_error: down(
    'HA has already failed to run it.',
    'Fix the cause, set its HA state to "disabled", and then to "started".',
  ),
  ha_disarmed: down('HA is disarmed.', 'Run "ha-manager crm-command arm-ha" on a node.'),
  ha_frozen: down('It is in HA’s state "freeze".', 'See why pve-ha-lrm has not come back on its node.'),
  ha_not_running: down('The services of HA do not run.', 'Enable and start pve-ha-crm and pve-ha-lrm on all nodes.'),
  node_in_maintenance: down(
    'The remaining node is in maintenance mode.',
    'Run "ha-manager crm-command node-maintenance disable" for that node.',
  ),
  restricted_to_node: down(
    'An HA rule or group allows it on none of the remaining nodes.',
    'Add the other node to the rule, or make the rule non-strict.',
  ),
  kept_apart: down(
    'An HA rule keeps it apart from a guest on the remaining node.',
    'Replace the rule with non-strict node affinity rules, or mark the guest as not needed.',
  ),
  local_disk: down(
    'A disk is on local storage, and is not replicated.',
    'Move the disk to shared storage, or to ZFS with a replication job.',
  ),
  no_replica_yet: down('Its replication has not succeeded yet.', 'Run "pvesr status" on its node.'),
  replica_outdated: leadsTo('restarts_from_copy')(
    'Its replication is late, failing or disabled, so it would start with outdated data.',
    'Run "pvesr status" on its node.',
  ),
  local_file: down(
    'An ISO image or a snippet is missing on the remaining node.',
    'Eject the image, or put the file on all nodes or on shared storage.',
  ),
  local_path: down(
    'A folder or device of its node is missing on the remaining node.',
    'Move the data to shared storage, or remove the device.',
  ),
  storage_unavailable: down(
    'A storage is not enabled or not active on the remaining node.',
    'Check the storage under Datacenter > Storage, and run "pvesm status" on that node.',
  ),
  only_marked_shared: down(
    'A storage is marked as shared, but each node has its own, and the remaining one lacks the disk.',
    'Clear the box "Shared" of that storage, and move the disk to shared storage, or to ZFS with a replication job.',
  ),
  storage_needs_node: down(
    'A storage is served by the failed node, so it is not really shared.',
    'Serve the storage from another machine, or replicate the disks with ZFS.',
  ),
  ceph_without_majority: down(
    'Ceph would lose the majority of its monitors.',
    'Ceph needs at least three monitors on different machines.',
  ),
  bridge_missing: down('A bridge is missing on the remaining node.', 'Create a bridge of that name on all nodes.'),
  mtu_too_small: down(
    'A bridge of the remaining node has a smaller MTU than the guest asks for.',
    'Give the bridge the same MTU on all nodes, or remove the MTU from the guest.',
  ),
  ids_not_allowed: down(
    'The remaining node does not allow the ids that the container maps.',
    'Add the lines for root from /etc/subuid and /etc/subgid of its node to those files on the other nodes.',
  ),
  mapped_device_missing: down(
    'A mapped device or folder is not there on the remaining node.',
    'Plug such a device into that node, or create the folder there.',
  ),
  device_passed_through: down(
    'It uses a device or folder that is not mapped on the remaining node.',
    'Map one on all nodes under Datacenter > Resource Mappings, and use that mapping.',
  ),
  too_few_processors: down(
    'It has more processors than the remaining node.',
    'Lower its sockets or cores to the number of that node.',
  ),
  cpu_unsupported: down(
    'The remaining node cannot provide its type of processor.',
    'Choose an older type, or turn on virtualisation in the firmware of that node.',
  ),
  qemu_too_old: down(
    'Its machine version is newer than QEMU on the remaining node.',
    'Upgrade the packages of that node.',
  ),
  setting_unknown: unknown(
    'Umpire does not understand one of its settings.',
    'Shut it down, migrate it to the other node, and see whether it starts there. Then confirm it.',
  ),
  storage_unknown: unknown(
    'Umpire cannot tell whether a storage works without the failed node.',
    'Test it while that node is switched off. Then confirm the guest.',
  ),
  path_not_shared: unknown(
    'It uses a folder or device that may hold other data on the remaining node.',
    'If it is the same on all nodes, add "shared=1" to that setting.',
  ),
  path_may_differ: unknown(
    'It uses a folder or device that may be another one on the remaining node.',
    'Check that it is the same on all nodes. Then confirm the guest.',
  ),
  qemu_server_older: unknown(
    'The remaining node has an older qemu-server, which may not know its machine version.',
    'Upgrade the packages of that node.',
  ),
  device_in_use: unknown('Other guests may occupy its mapped device on the remaining node.', 'Map more devices there.'),
  ha_unknown: unknown('Umpire does not understand its HA state or rules.', 'Look for errors under Datacenter > HA.'),
  target_decides: unknown(
    'It would start on only some of the nodes that HA may choose.',
    'Restrict it to those nodes with an HA rule.',
  ),
  node_unmeasured: unknown('The remaining node has not reported its capacity.', 'Check pvestatd on that node.'),
  quorum_unknown: unknown('It is unknown whether the cluster would keep its quorum.', 'Look at the vote first.'),
  evidence_outdated: unknown(
    'The nodes have not been read in the last 15 minutes.',
    'Make sure that Umpire reaches all nodes.',
  ),
} as const satisfies Record<string, ReasonEntry>;

export type ReasonCode = keyof typeof REASONS;
export const REASON_CODES = Object.keys(REASONS) as [ReasonCode, ...ReasonCode[]];

/** What a person can find out, although Umpire cannot. */
export const CONFIRMABLE: readonly ReasonCode[] = [
  'setting_unknown',
  'storage_unknown',
  'path_not_shared',
  'path_may_differ',
];

export interface GuestReason {
  readonly code: ReasonCode;
  /** The setting, storage, rule or node that it is about. */
  readonly subject: string | null;
}

export const because = (code: ReasonCode, subject: string | null = null): GuestReason => ({ code, subject });

export const rankOf = (outcome: GuestOutcome): number => OUTCOMES.indexOf(outcome);

export const worstOf = (outcomes: readonly GuestOutcome[]): GuestOutcome =>
  OUTCOMES.findLast((outcome) => outcomes.includes(outcome)) ?? 'restarts';

export const isRestart = (outcome: GuestOutcome): boolean => outcome === 'restarts' || outcome === 'restarts_from_copy';

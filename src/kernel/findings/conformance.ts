import { sharing, type Declarations } from './declaration.ts';

export const CONFORMANCE = {
  tls_demanded: {
    title: 'The running qnetd refuses clients without TLS',
    remedy:
      'The fix restores options and unit, and restarts qnetd. Clients without TLS had the vote: see `clients_verified`.',
  },
  client_certificates_demanded: {
    title: 'qnetd requires a certificate from each client',
    remedy: 'Somebody started qnetd with `-c off`. The fix reverts that.',
  },
  process_unprivileged: {
    title: 'qnetd runs without privileges',
    remedy: 'Somebody changed `User=` or started qnetd by hand. The fix restores the unit.',
  },
  trust_restorable: {
    title: 'qnetd accepts a certificate again after its trust is restored',
    remedy:
      'Run `umpire rotate` as the fix gives it. Until then, undoing an off-boarding or a revocation can leave nodes without their vote (`certificate_still_refused`).',
  },
  room_left: {
    title: 'qnetd has room for more nodes',
    remedy: 'The qnetd is nearly full. Raise its `LimitNOFILE`, or move clusters to another.',
    see: ['how-to/arbiters.md#move-to-another-one'],
  },
  qnetd_starts_at_boot: {
    title: 'qnetd would start after a reboot',
    remedy:
      'The vote would be gone after a reboot of the arbiter. Run `umpire prepare` as the fix gives it. Its step `enable-qnetd` unmasks and enables the unit, and restarts nothing. Remove a failed condition by hand.',
  },
  runs_steadily: {
    title: 'qnetd does not keep crashing',
    remedy:
      'The qnetd keeps crashing. Find the cause in its journal, then run the `systemctl reset-failed` that is given as the fix.',
  },
  old_hosts_harmless: {
    title: 'No former host with the same address could vote again',
    remedy:
      'Keep the host whose address was taken over off. Make the named clusters reachable over SSH, or run the CA rollover that the fix names.',
    see: ['how-to/lost-arbiter.md#if-the-new-host-takes-the-old-address'],
  },
  ...sharing(
    {
      remedy:
        'The latest test failed, and the fix says why. Correct that, then run `umpire test-arbiter`, or `umpire test-standby` for the standby.',
    },
    {
      split_decided: { title: 'qnetd has voted for exactly one half of a split stand-in cluster' },
      standby_ready: { title: 'The standby can take over this qnetd' },
    },
  ),
  clients_verified: {
    title: 'Each connected client has authenticated with a certificate',
    remedy:
      'These clients connected before TLS was demanded. A restart of qnetd with `-s req` disconnects them. Find out first who they are.',
  },
  clients_known: {
    title: 'Each connected client is a registered node and uses its own address',
    remedy: 'The evidence lists each client with the code of a vote finding. Look that code up.',
    see: ['reference/findings.md#vote-states'],
  },
  database_ours: {
    title: 'qnetd’s NSS database contains no foreign certificates',
    remedy:
      'This CA admits anybody to whom it has issued a certificate. Find out who added it, then delete it as described.',
  },
  no_stock_certificate: {
    title: 'qnetd’s NSS database contains no certificates from the vendor’s tools',
    remedy:
      "Somebody ran `corosync-qnetd-certutil` or `pvecm qdevice setup` there. Delete the certificate as described; Umpire's clusters do not need it.",
  },
  server_certificate_valid: {
    title: 'qnetd’s own certificate was issued by Umpire and is valid',
    remedy: 'Run `umpire rotate` as the fix gives it.',
  },
  firewall_addresses_fixed: {
    title: 'The firewall depends on no outside address that may change',
    remedy:
      'Nodes connect through an address translation, and would lose their vote if its address changed. Switch the firewall off with `--off`, or declare the address fixed with `--admit`.',
    see: ['how-to/arbiters.md#close-its-ports'],
  },
  port_open_to_nodes_only: {
    title: 'Only the nodes can reach the port',
    remedy:
      'The port has a firewall, but its rules are not as they should be. Run `umpire firewall`. The evidence lists who can reach the port and should not, and the nodes that cannot. If an address is legitimate, for example behind a translation, add it with `--admit`.',
    see: ['how-to/arbiters.md#close-its-ports', 'how-to/monitoring.md#check-how-hosts-are-set-up'],
  },
  no_customer_key: {
    title: 'No customer’s key can log in to the arbiter',
    remedy:
      'Delete the key as described. Anyone who had that node had access to the arbiter, so check what else was left behind. If the result is unknown: keys that no file names.',
    see: ['how-to/monitoring.md#check-how-hosts-are-set-up'],
  },
  no_other_qnetd: {
    title: 'No other qnetd runs on the arbiter',
    remedy: 'Check whom it serves before you stop it: clusters that Umpire does not manage may have their vote there.',
  },
  qnetd_version: {
    title: 'corosync-qnetd is 3.0.1 or newer',
    remedy: 'Upgrade it. The restart takes the vote for seconds.',
  },
  clock_right: {
    title: 'The clock is right',
    remedy:
      'Use NTP. After a jump of hours, certificates may not be valid yet: restart nothing until the clock is right.',
  },
  tls_in_config: {
    title: 'corosync.conf requires TLS for the device',
    remedy: 'Somebody edited `corosync.conf`. Run `umpire reconcile`.',
  },
  tls_in_corosync: {
    title: 'The running corosync requires TLS for the device',
    remedy: 'The file was changed but not reloaded, or somebody set a value with `corosync-cmapctl`.',
  },
  device_points_at_instance: {
    title: 'The device uses the cluster’s own qnetd',
    remedy: 'The vote, if any, comes from another qnetd. Run `umpire reconcile`.',
  },
  client_certificate_valid: {
    title: 'The node’s certificate was issued by Umpire and is valid',
    remedy: 'Run `umpire rotate` as the fix gives it, while the node is connected.',
  },
  key_file_private: {
    title: 'Only owner and group can read the private key',
    remedy: "Correct the file's permissions, then rotate the cluster: others may have read the key.",
  },
  no_foreign_ca: {
    title: 'The node’s NSS database contains no other CA',
    remedy: "Anyone who has this CA's key can pretend to be the arbiter. Delete it as described.",
  },
  device_starts_at_boot: {
    title: 'The device would start after a reboot',
    remedy:
      'The node would be without the vote after its reboot. Run `umpire reconcile`. Its step `enable-qdevice` unmasks and enables the unit, and restarts nothing. Remove a failed condition, or a mask of corosync, by hand.',
  },
  ...sharing(
    {
      remedy:
        'The node lacks the current support files, for example because an earlier version onboarded it. Run `umpire reconcile`, or `umpire campaign reconcile --all` for every cluster. The device keeps running.',
      see: ['explanation/last-node.md#support-files'],
    },
    {
      device_restarts: { title: 'The device would start again after an upgrade or a restart of corosync' },
      vote_without_dns: { title: 'The node would get its vote without a name server' },
      can_run_alone: { title: 'The node has the command to run alone' },
      support_files_current: { title: 'The support files are those of this version of Umpire' },
    },
  ),
  device_as_counted: {
    title: 'Algorithm and votes of the device match the number of nodes',
    remedy: 'The number of nodes has changed, or somebody edited the device. Run `umpire reconcile`.',
  },
  qdevice_version: {
    title: 'corosync-qdevice is 3.0.1 or newer',
    remedy: 'Upgrade it as for `qdevice_versions_alike`.',
  },
  qdevice_versions_alike: {
    title: 'All nodes have the same version of corosync-qdevice',
    remedy:
      'Upgrade the nodes with the older version, one after another. The upgrade stops the device: run `systemctl start corosync-qdevice` after each.',
  },
  arbiter_apart: {
    title: 'The arbiter is neither a node nor a guest of the cluster',
    remedy: 'The arbiter would fail together with the node. Use another machine.',
  },
  router_apart: {
    title: 'The router on the way to the arbiter is not a guest of the cluster',
    remedy: 'The vote would fail together with the node of that guest. Route it through a device outside the cluster.',
    see: ['how-to/routers.md#the-router-is-a-guest'],
  },
  sbd_outlasts_device: {
    title: 'sbd’s watchdog timeout is not shorter than the device’s sync_timeout',
    remedy:
      'Correct the timeout as for `sbd_timeout_too_short`. If sbd has already reset the nodes and Pacemaker does not start: off-board the cluster, then on each node `systemctl reset-failed; systemctl start pacemaker`.',
  },
} satisfies Declarations;

export type CheckCode = keyof typeof CONFORMANCE;

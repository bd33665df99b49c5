import { each, type Declarations } from './declaration.ts';

/** These codes have no `message`: the sentence of a check is its `title`, which stays with the check in `conformance/rules/`. */
export const CONFORMANCE = {
  tls_demanded: {
    remedy:
      'The fix restores options and unit, and restarts qnetd. Clients without TLS had the vote: see `clients_verified`.',
  },
  client_certificates_demanded: { remedy: 'Somebody started qnetd with `-c off`. The fix reverts that.' },
  process_unprivileged: { remedy: 'Somebody changed `User=` or started qnetd by hand. The fix restores the unit.' },
  trust_restorable: {
    remedy:
      'Run `umpire rotate` as the fix gives it. Until then, undoing an off-boarding or a revocation can leave nodes without their vote (`certificate_still_refused`).',
  },
  room_left: {
    remedy: 'The qnetd is nearly full. Raise its `LimitNOFILE`, or move clusters to another.',
    see: ['failover.md#move-it'],
  },
  qnetd_starts_at_boot: {
    remedy:
      'The vote would be gone after a reboot of the arbiter. Run `umpire prepare` as the fix gives it. Its step `enable-qnetd` unmasks and enables the unit, and restarts nothing. Remove a failed condition by hand.',
  },
  runs_steadily: {
    remedy:
      'The qnetd keeps crashing. Find the cause in its journal, then run the `systemctl reset-failed` that is given as the fix.',
  },
  old_hosts_harmless: {
    remedy:
      'Keep the host whose address was taken over off. Make the named clusters reachable over SSH, or run the CA rollover that the fix names.',
    see: ['failover.md#to-the-same-address'],
  },
  ...each(['split_decided', 'standby_ready'], {
    remedy:
      'The latest test failed, and the fix says why. Correct that, then test the arbiter again, or its standby with `umpire test-standby`.',
  }),
  clients_verified: {
    remedy:
      'These clients connected before TLS was demanded. A restart of qnetd with `-s req` disconnects them. Find out first who they are.',
  },
  clients_known: {
    remedy: 'The evidence lists each client with the code of a vote finding. Look that code up.',
    see: ['reference/findings.md#vote-states'],
  },
  database_ours: {
    remedy:
      'This CA admits anybody to whom it has issued a certificate. Find out who added it, then delete it as described.',
  },
  no_stock_certificate: {
    remedy:
      "Somebody ran `corosync-qnetd-certutil` or `pvecm qdevice setup` there. Delete the certificate as described; Umpire's clusters do not need it.",
  },
  server_certificate_valid: { remedy: 'Run `umpire rotate` as the fix gives it.' },
  firewall_addresses_fixed: {
    remedy:
      'Nodes connect through an address translation, and would lose their vote if its address changed. Switch the firewall off with `--off`, or declare the address fixed with `--admit`.',
    see: ['arbiter.md#a-firewall-for-its-port'],
  },
  port_open_to_nodes_only: {
    remedy:
      'The port has a firewall, but its rules are not as they should be. Run `umpire firewall`. The evidence lists who can reach the port and should not, and the nodes that cannot. If an address is legitimate, for example behind a translation, add it with `--admit`.',
    see: ['arbiter.md#a-firewall-for-its-port', 'conformance.md#who-reaches-the-port'],
  },
  no_customer_key: {
    remedy:
      'Delete the key as described. Anyone who had that node had access to the arbiter, so check what else was left behind. If the result is unknown: keys that no file names.',
    see: ['conformance.md#keys-that-no-file-names'],
  },
  no_other_qnetd: {
    remedy: 'Check whom it serves before you stop it: clusters that Umpire does not manage may have their vote there.',
  },
  qnetd_version: { remedy: 'Upgrade it. The restart takes the vote for seconds.' },
  clock_right: {
    remedy:
      'Use NTP. After a jump of hours, certificates may not be valid yet: restart nothing until the clock is right.',
  },
  tls_in_config: { remedy: 'Somebody edited `corosync.conf`. Run `umpire reconcile`.' },
  tls_in_corosync: {
    remedy: 'The file was changed but not reloaded, or somebody set a value with `corosync-cmapctl`.',
  },
  device_points_at_instance: { remedy: 'The vote, if any, comes from another qnetd. Run `umpire reconcile`.' },
  client_certificate_valid: { remedy: 'Run `umpire rotate` as the fix gives it, while the node is connected.' },
  key_file_private: {
    remedy: "Correct the file's permissions, then rotate the cluster: others may have read the key.",
  },
  no_foreign_ca: { remedy: "Anyone who has this CA's key can pretend to be the arbiter. Delete it as described." },
  device_starts_at_boot: {
    remedy:
      'The node would be without the vote after its reboot. Run `umpire reconcile`. Its step `enable-qdevice` unmasks and enables the unit, and restarts nothing. Remove a failed condition, or a mask of corosync, by hand.',
  },
  device_as_counted: {
    remedy: 'The number of nodes has changed, or somebody edited the device. Run `umpire reconcile`.',
  },
  qdevice_version: { remedy: 'Upgrade it as for `qdevice_versions_alike`.' },
  qdevice_versions_alike: {
    remedy:
      'Upgrade the nodes with the older version, one after another. The upgrade stops the device: run `systemctl start corosync-qdevice` after each.',
  },
  arbiter_apart: { remedy: 'The arbiter would fail together with the node. Use another machine.' },
  sbd_outlasts_device: {
    remedy:
      'Correct the timeout as for `sbd_timeout_too_short`. If sbd has already reset the nodes and Pacemaker does not start: off-board the cluster, then on each node `systemctl reset-failed; systemctl start pacemaker`.',
  },
} satisfies Declarations;

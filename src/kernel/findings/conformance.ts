import { sharing, type Declarations } from './declaration.ts';

export const CONFORMANCE = {
  tls_demanded: {
    title: 'The running qnetd refuses clients without TLS',
    remedy:
      'qnetd gives its vote to clients without TLS. `umpire conformance` prints the commands that restore its options and restart it. Check first with `umpire restart-safe`.',
  },
  client_certificates_demanded: {
    title: 'qnetd requires a certificate from each client',
    remedy:
      'Somebody started qnetd with `-c off`. `umpire conformance` prints the commands that restore its options and restart it. Check first with `umpire restart-safe`.',
  },
  process_unprivileged: {
    title: 'qnetd runs without privileges',
    remedy:
      'Somebody changed `User=` or started qnetd by hand. `umpire conformance` prints the commands that restore its unit and restart it. Check first with `umpire restart-safe`.',
  },
  trust_restorable: {
    title: 'qnetd accepts a certificate again after its trust is restored',
    remedy:
      'Run `umpire rotate` for that qnetd, which restarts it. Until then, undoing an off-boarding or a revocation can leave nodes without their vote.',
  },
  room_left: {
    title: 'qnetd has room for more nodes',
    remedy: 'The qnetd is nearly full. Raise its `LimitNOFILE`, or move clusters to another.',
    see: ['how-to/arbiters.md#move-to-another-one'],
  },
  qnetd_starts_at_boot: {
    title: 'qnetd would start after a reboot',
    remedy:
      'The vote would be gone after a reboot of the arbiter. Run `umpire prepare` for that qnetd. It unmasks and enables the unit, and restarts nothing. For a failed condition, a missing file, changed options or its database, do what the check says.',
  },
  runs_steadily: {
    title: 'qnetd does not keep crashing',
    remedy:
      'The qnetd keeps crashing. Find the cause in its journal and fix it. Then run `systemctl reset-failed` with its unit on the arbiter.',
  },
  old_hosts_harmless: {
    title: 'No former host with the same address could vote again',
    remedy:
      'Keep the former host switched off. Make the clusters that still trust it reachable over SSH, or replace the CA with `umpire campaign ca-rollover`.',
    see: ['how-to/lost-arbiter.md#if-the-new-host-takes-the-old-address'],
  },
  ...sharing(
    {
      remedy:
        'The latest test failed, and `umpire conformance` says why. Correct that, then run `umpire test-arbiter`, or `umpire test-standby` for the standby.',
    },
    {
      split_decided: { title: 'qnetd has voted for exactly one half of a split stand-in cluster' },
      standby_ready: { title: 'The standby can take over this qnetd' },
    },
  ),
  standby_copy_ready: {
    title: 'The standby has a copy of Umpire that it can restore',
    remedy: 'The latest test failed, and `umpire status` says why. Correct that, then run `umpire add standby` again.',
    see: ['how-to/second-server.md'],
  },
  clients_verified: {
    title: 'Each connected client has authenticated with a certificate',
    remedy:
      'These clients connected before TLS was required. A restart of qnetd with `-s req` disconnects them. Find out first who they are.',
  },
  clients_known: {
    title: 'Each connected client is a registered node and uses its own address',
    remedy:
      'Find out who runs each client that `umpire conformance` lists. If it is a new node, run `umpire reconcile`. Otherwise revoke its certificate.',
    see: ['reference/findings.md#vote-states'],
  },
  database_ours: {
    title: 'qnetd’s NSS database contains no foreign certificates',
    remedy:
      'qnetd admits anybody who has a certificate from this CA. Find out who added it, then delete it on the arbiter: `umpire conformance` prints the `certutil -D` command.',
  },
  revocations_in_force: {
    title: 'qnetd refuses every revoked certificate',
    remedy:
      "The arbiter was probably restored from a backup. Umpire revokes the certificates again within a minute. If the check keeps failing, run `umpire unfreeze`, end the open job of that qnetd, or see Umpire's log.",
    see: ['how-to/certificates.md#restore-a-node-or-an-arbiter'],
  },
  no_stock_certificate: {
    title: 'qnetd’s NSS database contains no certificates from the vendor’s tools',
    remedy:
      "Somebody ran `corosync-qnetd-certutil` or `pvecm qdevice setup` on the arbiter. Umpire's clusters do not need that certificate, so delete it: `umpire conformance` prints the `certutil -D` command.",
  },
  server_certificate_valid: {
    title: 'qnetd’s own certificate was issued by Umpire and is valid',
    remedy: 'Give that qnetd a new certificate with `umpire rotate`.',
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
  redirect_loaded: {
    title: 'The redirect is loaded as it is recorded',
    remedy:
      'Nodes that dial the redirected port cannot connect, or others can. Run the `umpire redirect` command that `umpire conformance` prints. It loads the recorded rule again.',
    see: ['how-to/routers.md#only-port-443'],
  },
  ...sharing(
    {
      remedy:
        'The arbiter lacks current files, for example because an earlier version prepared it. Run `umpire test-arbiter` for any of its qnetds, or wait for the nightly test. No qnetd is restarted.',
      see: ['how-to/arbiters.md#what-is-where'],
    },
    {
      boot_guard_current: { title: 'The boot guard is that of this version of Umpire' },
      rules_come_back: { title: 'Firewalls and redirects would come back after a flush of the rule set' },
    },
  ),
  no_customer_key: {
    title: 'No customer’s key can log in to the arbiter',
    remedy:
      "Delete the node's key from `authorized_keys` on the arbiter. Anyone who had that node had access to the arbiter, so check what else was left behind. If the result is unknown, check by hand the keys that sshd gets from elsewhere.",
    see: ['how-to/monitoring.md#check-how-hosts-are-set-up'],
  },
  no_other_qnetd: {
    title: 'No other qnetd runs on the arbiter',
    remedy:
      'Another qnetd runs on the arbiter. Check whom it serves before you stop it: clusters that Umpire does not manage may have their vote there.',
  },
  qnetd_version: {
    title: 'corosync-qnetd is 3.0.1 or newer',
    remedy:
      'Upgrade corosync-qnetd on the arbiter. Its restart takes the vote for seconds, so check first with `umpire restart-safe`.',
  },
  clock_right: {
    title: 'The clock is right',
    remedy:
      'Switch on NTP on that host. After a jump of hours, certificates may not be valid yet: restart nothing until the clock is right.',
  },
  tls_in_config: {
    title: 'corosync.conf requires TLS for the device',
    remedy: 'Somebody edited `corosync.conf`. Run `umpire reconcile`.',
  },
  tls_in_corosync: {
    title: 'The running corosync requires TLS for the device',
    remedy:
      'The file was changed but not reloaded, or somebody set a value with `corosync-cmapctl`. Run `umpire reconcile`.',
  },
  device_points_at_instance: {
    title: 'The device uses the cluster’s own qnetd',
    remedy: 'The vote, if any, comes from another qnetd. Run `umpire reconcile`.',
  },
  client_certificate_valid: {
    title: 'The node’s certificate was issued by Umpire and is valid',
    remedy: 'Run `umpire rotate` for the cluster, while the node is connected.',
  },
  key_file_private: {
    title: 'Only owner and group can read the private key',
    remedy: "Correct the file's permissions, then rotate the cluster: others may have read the key.",
  },
  no_foreign_ca: {
    title: 'The node’s NSS database contains no other CA',
    remedy:
      "Anyone who has this CA's key can pretend to be the arbiter. Find out who added it, then delete it on the node: `umpire conformance` prints the `certutil -D` command.",
  },
  device_starts_at_boot: {
    title: 'The device would start after a reboot',
    remedy:
      'The node would be without the vote after its reboot. Run `umpire reconcile`. Its step `enable-qdevice` unmasks and enables the unit, and restarts nothing. For a failed condition, a mask of corosync, a missing file or a setting that would be refused, do what the check says.',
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
  key_opens_no_shell: {
    title: 'No key that Umpire holds opens a shell on the restricted node',
    remedy:
      'If it is the key with which Umpire logs in, run `umpire restrict`. Delete any other key on the node, or its credential in Umpire.',
  },
  gate_as_recorded: {
    title: 'The gate and its signers are as Umpire has installed them',
    remedy: 'Find out who has changed them. Then open an access window, and run `umpire restrict`.',
  },
  sshd_respects_gate: {
    title: 'No setting of sshd lets a restricted key do more than the gate allows',
    remedy:
      "For Umpire's user, set `PermitTunnel no` and `ForceCommand none`, and limit `AcceptEnv` to `LANG LC_*`. Then reload sshd.",
  },
  tunnel_keys_only: {
    title: 'sshd accepts no password through the tunnel',
    remedy:
      'An attacker who controls Umpire’s server could guess passwords on the node. `umpire conformance` prints the commands that allow only keys from the tunnel.',
    see: ['for-customers.md#the-tunnel-exposes-sshd'],
  },
  device_as_counted: {
    title: 'Algorithm and votes of the device match the number of nodes',
    remedy: 'The number of nodes has changed, or somebody edited the device. Run `umpire reconcile`.',
  },
  qdevice_version: {
    title: 'corosync-qdevice is 3.0.1 or newer',
    remedy:
      'Upgrade corosync-qdevice on one node after another, and check with `umpire vote` after each that its device runs again.',
  },
  qdevice_versions_alike: {
    title: 'All nodes have the same version of corosync-qdevice',
    remedy:
      'Upgrade the nodes with the older version, one after another, and check with `umpire vote` after each that its device runs again.',
  },
  corosync_keys_alike: {
    title: 'All nodes have the same key for corosync',
    remedy: 'A node with another key cannot join after its next start. Copy the key that is in use to it.',
  },
  arbiter_apart: {
    title: 'The arbiter is neither a node nor a guest of the cluster',
    remedy: 'The arbiter would fail together with the node. Use another machine.',
  },
  can_reconnect: {
    title: 'A new connection from the node reaches qnetd',
    remedy: 'The next reboot would take the vote away. Open the port of qnetd in every firewall on the way.',
  },
  router_apart: {
    title: 'The router on the way to the arbiter is not a guest of the cluster',
    remedy: 'The vote would fail together with the node of that guest. Route it through a device outside the cluster.',
    see: ['how-to/routers.md#the-router-is-a-guest'],
  },
  sbd_outlasts_device: {
    title: 'sbd’s watchdog timeout is not shorter than the device’s sync_timeout',
    remedy:
      'Run `umpire reconcile --adjust-sbd`. If sbd has already reset the nodes and Pacemaker does not start, off-board the cluster, then run `systemctl reset-failed; systemctl start pacemaker` on each node.',
  },
  sbd_survives_disk_outage: {
    title: 'sbd keeps the node running while its disk is away',
    remedy: 'Raise the timeouts on the disk of sbd, as the finding says.',
    see: ['how-to/watchdogs.md#sbd-with-a-disk'],
  },
} satisfies Declarations;

export type CheckCode = keyof typeof CONFORMANCE;

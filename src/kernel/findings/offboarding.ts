import { onCluster, onNode, reconcile } from './actions.ts';
import { each, quoteScript, fromScript, type Declarations, type Caused, type Detail } from './declaration.ts';

/** The algorithm of a running device. */
interface OtherAlgorithm {
  readonly seen: string;
  readonly expected: string;
}

/** The device in corosync.conf. */
interface OtherDevice {
  readonly host: string;
  readonly algorithm: string;
  readonly expectedHost: string;
  readonly expectedAlgorithm: string;
}

export const OFFBOARDING = {
  absent_node_online: {
    message: (subject: string) =>
      `${subject} is listed as absent, but it is a member of the cluster. Remove it from the list.`,
    remedy: 'A node that is named as absent is a member of the cluster. Leave it out of `--absent`.',
  },
  absent_node_unknown: {
    message: (_subject: string, { cluster, nodes }: { cluster: string; nodes: readonly string[] }) =>
      `"${cluster}" has no node ${nodes.join(', ')}.`,
    remedy: 'Name only nodes of this cluster as absent. `umpire vote` lists them.',
  },
  device_differs: {
    message: (subject: string, params: OtherAlgorithm | OtherDevice) =>
      'seen' in params
        ? `corosync-qdevice on ${subject} uses the algorithm ${params.seen}, but this cluster was onboarded with ${params.expected}. Its corosync.conf was edited. Run "umpire reconcile".`
        : `Someone has replaced the device in corosync.conf; it should have host ${params.expectedHost} and algorithm ${params.expectedAlgorithm}. Run "umpire reconcile".`,
    remedy:
      'The device in `corosync.conf` has another arbiter, algorithm or option than was written. Run `umpire reconcile`.',
    action: reconcile,
  },
  node_left_behind: {
    message: (subject: string) =>
      `${subject} is absent and keeps its device, key and certificate. The arbiter refuses that certificate from now on, but this could not be tested. If the node comes back, keep corosync stopped on it until "umpire offboard" has cleaned it up.`,
    remedy:
      'The dead node still has its device, key and certificate. Keep corosync stopped on it. When it is back, run `umpire offboard` again.',
  },
  leftovers_kept: {
    message: (subject: string, { detail }: Caused) =>
      `Not everything could be removed from ${subject} (see its leftovers): ${detail} Fix this, then run "umpire offboard" again.`,
    remedy:
      'The cluster is off-boarded, but something remains on this node. Fix what the message names, then run `umpire offboard` again.',
    action: onCluster('offboard'),
  },
  no_whole_node: {
    message: () =>
      'corosync does not run on any of the offboarded nodes, so the current corosync.conf cannot be copied from them. Start the cluster first.',
    remedy: 'No off-boarded node runs corosync, so none has the present `corosync.conf`. Start the cluster.',
  },
  node_apart: {
    message: (subject: string) =>
      `corosync on ${subject} runs a different configuration from the rest of the cluster. Stop it there (systemctl stop corosync-qdevice corosync), then try again.`,
    remedy:
      'The node that came back runs the old configuration, separately from the others. Run `systemctl stop corosync-qdevice corosync` there, then try again.',
  },
  leftover_config_differs: {
    message: (subject: string) =>
      `corosync.conf on ${subject} was edited: it is neither the old one nor that of the other nodes. Copy theirs to it, then try again.`,
    remedy:
      'Somebody edited `corosync.conf` on the node that came back. Copy the file from another node, then try again.',
  },
  corosync_to_be_started: {
    message: (subject: string) =>
      `corosync is stopped on ${subject}. Start it there when this job is done: systemctl start corosync.`,
    remedy: 'When the job is done, run `systemctl start corosync` on that node.',
    action: onNode('systemctl start corosync'),
  },
  certificate_still_accepted: {
    message: (subject: string) =>
      `qnetd still accepts the certificate of ${subject} although it should refuse it. Check whether it uses Umpire's NSS database.`,
    remedy:
      'The arbiter accepted a certificate that it was told to refuse, and the job was undone. Check which NSS database qnetd reads: `-S nss_db_dir` in `/etc/default/corosync-qnetd`.',
  },
  certificate_still_refused: {
    message: (subject: string, { unit, arbiter }: { alert: string; unit: string; arbiter: string }) =>
      `qnetd still refuses the certificate of ${subject}, although it is trusted again. When all nodes of all clusters of that qnetd are online, run "systemctl restart ${unit}" on ${arbiter}.`,
    remedy:
      "The job was undone up to here, and the arbiter's database trusts the node's certificate again, but qnetd still refuses it. Restart that qnetd when all its clusters are whole, then run `umpire retry`.",
    see: ['how-to/arbiters.md#restart-it', 'explanation/security.md#the-arbiter'],
  },
  ...each(['certificate_not_distrusted', 'certificate_still_distrusted'], {
    script: quoteScript,
    remedy:
      "`certutil` failed on the arbiter's database, and `umpire log` has its output. Check whether the file system of `/etc/corosync/qnetd` is full or read-only, then try again.",
  }),
  certificate_not_accepted: {
    message: (subject: string, { alert, database }: { alert: string; database: string }) =>
      `qnetd refuses the new certificate of ${subject} (${alert}). Check which CAs its database trusts: certutil -L -d ${database}.`,
    remedy:
      "qnetd refuses a node's new certificate. The job was undone, and no vote was lost. Check with `certutil -L` whether its database still trusts the qnetd's CA, and see `journalctl -t corosync-qnetd`.",
    see: ['how-to/certificates.md#renew-now'],
  },
  certificate_not_proven: {
    message: (subject: string, { detail }: Detail) => {
      // A proof by restart is no way around this: the device would most likely fail in the same way, and lose its vote.
      const advice = detail.includes('SEC_ERROR_EXPIRED_CERTIFICATE')
        ? 'The certificate of qnetd has expired, so restart nothing. Rotate the arbiter first. If that is refused, move its clusters to another qnetd with "umpire move".'
        : 'Fix this, then try again.';
      return `Testing the new certificate of ${subject} against qnetd did not finish: ${detail}. ${advice}`;
    },
    remedy:
      'Testing the new certificate against qnetd did not finish (no connection, or qnetd hangs), and the job was undone. Fix this, then try again. Do not restart the device meanwhile, because it may not get its vote back.',
  },
  proof_by_restart: {
    message: (subject: string) =>
      `${subject} lacks tstclnt (libnss3-tools) or perl, so its device is restarted to prove its certificate.`,
    remedy:
      'This node lacks the tools for the handshake, so its device will be restarted. To avoid that, install `libnss3-tools` with `tstclnt`.',
  },
  proof_not_possible: {
    message: (subject: string, { target }: { target: 'arbiter' | 'node' }) =>
      target === 'arbiter'
        ? 'qnetd reads its certificate only when it starts, so a new one can be proven only by a restart. Leave "proof" out.'
        : `${subject} lacks tstclnt (libnss3-tools) or perl, which are needed to test its certificate. Install them, or use --option proof=restart.`,
    remedy:
      'The node lacks `tstclnt` or Perl for the handshake. Install them, or do not ask for this kind of proof. For an arbiter, only a restart proves its certificate.',
  },
  nss_database_changed: fromScript(
    'A revocation or a person changed the live NSS database while its copy was being prepared. The job was undone. Try again.',
  ),
  database_not_copied: fromScript(
    'The NSS database could not be copied, or the copy lacks an entry. The transcript says which. If somebody changed the database during the job, try again. Otherwise check the disk.',
  ),
  database_not_swapped: fromScript(
    'A link beside the NSS database could not be created, or the saved copy could not be written back. Check whether that file system is full or read-only, then retry.',
  ),
  old_database_kept: {
    message: (subject: string, { detail }: Caused) =>
      `The old NSS database on ${subject} and its key could not be deleted. The next rotation will try again. ${detail}`,
    remedy:
      'The old NSS database could not be deleted. Leave it to the next rotation, or delete the directories that the live link does not point to.',
  },
  clients_changed: fromScript(
    'Between the check of all clusters and the restart of qnetd, a client connected, disconnected or lost sight of a node. Try again when it is quiet: `corosync-qnetd-tool -l -v`.',
  ),
  client_certificate_ended: {
    message: (
      subject: string,
      { address, since, hasExpired }: { address: string; since: string; hasExpired: boolean },
    ) => {
      const why = hasExpired
        ? `expired at ${since}`
        : `was issued by a CA that the arbiter has not trusted since ${since}`;
      return `The certificate of ${address} of "${subject}" ${why}. After a restart qnetd would refuse it, and the node would lose its vote. Rotate the certificates of "${subject}" first.`;
    },
    remedy:
      "A connected node's certificate has expired, or its CA is no longer trusted, so qnetd would refuse it after a restart. Rotate that cluster first. Its new certificates need no restart.",
  },
  revoked_client_connected: {
    message: (subject: string, { address }: { address: string }) =>
      `${address} of "${subject}" is still connected although its certificate was revoked. The restart of qnetd will end this connection.`,
    remedy:
      'This node is still connected with a revoked certificate, and the restart of qnetd ends its connection. If it should keep its vote, rotate its cluster first.',
  },
  clients_not_back: {
    message: (subject: string, { clients, more }: { clients: readonly string[]; more: number }) => {
      const rest = more > 0 ? ` and ${more} more` : '';
      return `After the restart of qnetd on "${subject}", these nodes are not connected again, or have no vote: ${clients.join(', ')}${rest}. See "journalctl -t corosync-qnetd" there.`;
    },
    remedy:
      'After the restart of qnetd, not everybody is back with the vote they had; the message names them. The job restores the old certificate. See `journalctl -t corosync-qnetd`, and those nodes.',
  },
  refusal_not_proven: {
    message: (subject: string, { before, after, detail }: Detail & { before: string; after: string }) =>
      `The arbiter’s database no longer trusts the certificate of ${subject}, but a test could not confirm that qnetd refuses it. Result before: ${before}; after: ${after}. ${detail}`.trim(),
    remedy:
      'The certificate is distrusted, but the test proved nothing: the node did not reach the arbiter, or was refused before. Check with `certutil -L` on the arbiter.',
  },
  qdevice_not_held: fromScript(
    'systemd did not accept a drop-in for corosync-qdevice. Run `systemctl daemon-reload` on that node to see why. If `systemctl cat corosync-qdevice` shows a drop-in that sets `Restart=`, remove that.',
  ),
  packages_needed: fromScript(
    'Purging would also remove packages that were installed later. Remove those first, or leave the packages: they do no harm.',
  ),
} satisfies Declarations;

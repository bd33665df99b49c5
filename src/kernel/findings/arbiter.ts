import { SECOND_MS } from '../time.ts';
import { portClosed } from './closed-ports.ts';
import {
  messageByReason,
  quoteScript,
  fromScript,
  type Declarations,
  type Caused,
  type Detail,
} from './declaration.ts';
import { MISSING_INSTANCES } from './missing-instances.ts';
import { arbiterInUse, arbiterNotPrepared, describeGuestArbiter, instanceInUse, nameTaken } from './qnetd-obstacles.ts';
import { describeDaemonHung, type FromTool } from './tool-failures.ts';

const REQUIRE_TLS = {
  remedy:
    'qnetd accepts clients without TLS. Put `COROSYNC_QNETD_OPTIONS="-s req"` into `/etc/default/corosync-qnetd`, and check which clusters need their vote before you restart it.',
  see: ['how-to/arbiters.md#restart-it'],
};

const REMOVE_BEFORE_ERASURE = {
  remedy:
    "Remove the customer's clusters with `umpire remove` and its qnetds with `umpire retire`, and let its jobs end. Then erase or delete the customer.",
  see: ['how-to/remove.md#erase-a-customer'],
};

export const ARBITER = {
  arbiter_not_prepared: {
    message: arbiterNotPrepared,
    refusal: ({ name }: { name: string }) =>
      `"${name}" is not prepared, so it has no CA to replace. Prepare the arbiter first.`,
    remedy: 'Run `umpire prepare` first.',
  },
  already_prepared: {
    message: (subject: string) => `"${subject}" is already prepared, so there is nothing to do.`,
    remedy: 'Nothing to do: it has a certificate from Umpire and requires TLS.',
  },
  arbiter_is_a_guest: {
    message: (_subject: string, { guest }: { guest: string }) => describeGuestArbiter(guest),
    remedy:
      'The arbiter is a guest of the cluster. Use an arbiter outside it. If that guest is only an old copy, delete it or change its MAC addresses and UUID.',
    see: ['how-to/add-clusters.md#one-cluster'],
  },
  arbiter_is_a_node: {
    message: (_subject: string, { node }: { node?: string } = {}) =>
      node === undefined
        ? 'corosync runs on this host, so it is a node of some cluster. An arbiter must be independent of the clusters. Use a host of its own.'
        : `The arbiter is ${node}, a node of this cluster. It must be a host of its own.`,
    remedy: 'The arbiter runs corosync, or is a node of this cluster. Use a separate host.',
  },
  arbiter_system_unsupported: {
    message: (subject: string, { lacking }: { lacking: readonly string[] }) =>
      `${subject} has no ${lacking.join(' and no ')}. An arbiter needs apt and a running systemd. Use a host with Debian, or a system based on it.`,
    remedy:
      'Umpire installs qnetd with apt and runs it under systemd. Use a host with Debian, or a system based on it. A small virtual machine or a system container is enough.',
  },
  arbiter_in_use: {
    message: arbiterInUse,
    remedy:
      "Its qnetd has clients with certificates of another CA, and preparing it would lock them out. Prepare a qnetd for each customer instead (`umpire prepare --customer`), and adopt their clusters with `umpire reconcile --option to=own`. If it is a customer's qnetd already, it belongs to another installation: use other ports. If it is this installation's, the records are out of date: `umpire api POST restore`.",
    see: ['how-to/add-clusters.md#adopt-a-device'],
  },
  arbiter_full: {
    message: (subject: string, { connectedClients, most }: { connectedClients: number; most: number }) =>
      `qnetd on "${subject}" already has ${connectedClients} clients and can accept new clusters only up to ${most}. Use another arbiter, or raise the limit on open files of its unit.`,
    remedy:
      "Its qnetd can hardly open more connections, and a full one does not let clients reconnect. Use another arbiter. Debian's own unit allows 1024 files: a drop-in with `LimitNOFILE=4096` makes room after its next restart, so check first with `umpire restart-safe`. The limit is 4,000 clients for each qnetd.",
    see: ['how-to/arbiters.md#restart-it'],
  },
  arbiter_tls_not_required: {
    message: (subject: string, { tls }: { tls?: string } = {}) =>
      tls === undefined
        ? `qnetd on "${subject}" does not require TLS, so anyone can impersonate any cluster. Run it with "-s req". If it has no clients, "umpire prepare" does that.`
        : 'qnetd answers, but does not require TLS.',
    ...REQUIRE_TLS,
  },
  arbiter_accepts_plaintext: {
    message: (_subject: string, _params?: { tls: string }) =>
      'qnetd accepts clients without TLS and without a certificate, under any cluster name. Run it with "-s req".',
    ...REQUIRE_TLS,
  },
  arbiter_asks_no_certificate: {
    message: () => 'qnetd answers, but does not ask clients for a certificate.',
    remedy: "Something added `-c off` to qnetd's options. Remove it.",
  },
  arbiter_certificate_differs: {
    message: () =>
      'qnetd uses a different certificate from the one that was installed. Check whether something else listens on its port.',
    remedy:
      "Another certificate answers on qnetd's port than the one that was installed. `ss -ltnp` on the arbiter shows what listens there.",
  },
  name_taken: {
    message: nameTaken,
    refusal: ({ name }: { name: string }) => `An arbiter named "${name}" already exists.`,
    remedy:
      'This name, in any letter case, is already used on this arbiter. Rename one cluster, or use another arbiter. For an arbiter: choose another name.',
  },
  qnetd_restarting: {
    message: (subject: string, params: { unit: string } & ({ ageMs: number } | { unitState: string })) =>
      'ageMs' in params
        ? `qnetd on "${subject}" was started only ${params.ageMs / SECOND_MS} s ago. Check "journalctl -u ${params.unit}" for the reason, and try again once it has run for a minute.`
        : `The unit of qnetd on "${subject}" is "${params.unitState}". Check "journalctl -u ${params.unit}" for the reason, and try again when it is running.`,
    remedy:
      'qnetd crashed or was restarted a moment ago. See the journal that the message names, and try again after it has run for a minute.',
  },
  qnetd_hung: {
    script: quoteScript,
    message: (subject: string, { detail }: Partial<FromTool> = {}) =>
      detail
        ? describeDaemonHung(detail)
        : `qnetd on "${subject}" runs but does not answer. Check its journal. Restart it only while all nodes of all its clusters are online (see "umpire restart-safe").`,
    remedy:
      'qnetd runs but does not answer. See its journal. A restart takes the vote from every cluster for seconds, so check first.',
    see: ['how-to/arbiters.md#restart-it'],
  },
  qnetd_in_use: fromScript(
    'Clients connected in the meantime, or qnetd does not say whether it has any. So it was not restarted, and the job was undone. `corosync-qnetd-tool -l` shows who they are.',
  ),
  options_not_written: fromScript(
    '`/etc/default/corosync-qnetd` could not be saved or written, and is unchanged. Usually the disk is full: free some space, then try again.',
  ),
  qnetd_not_started: fromScript(
    'The message has the first error of the unit. For more, run `journalctl -u` with that unit on the arbiter, or look for `corosync-qnetd` in its syslog. Fix that, then try again.',
  ),
  qnetd_privileged: fromScript("qnetd runs as root. Restore Debian's unit, which has `User=coroqnetd`."),
  qnetd_timeout: {
    message: (_subject: string, { port }: { port: number; deadlineMs: number }) =>
      `qnetd did not answer in time on port ${port}. Check that all firewalls between Umpire and the arbiter allow the port.`,
    remedy:
      "Umpire cannot reach qnetd's port on the arbiter (5410 and up, or 5403 if shared). Open it in every firewall, for Umpire and for the nodes.",
  },
  qnetd_refused: {
    message: (_subject: string, { port }: { port: number }) =>
      `Nothing listens on port ${port}, or a firewall rejects it. Check that corosync-qnetd is running.`,
    remedy:
      "Nothing listens on qnetd's port. Find the stopped qnetd with `systemctl list-units --all '*qnetd*'` on the arbiter, and start it.",
  },
  qnetd_unreachable: {
    message: (_subject: string, { port }: { port: number; cause: string }) =>
      `qnetd cannot be reached on port ${port}. Check the address of the arbiter and the network.`,
    remedy: "Check that the arbiter's name resolves on Umpire's server, and that there is a route to it.",
  },
  qnetd_closed: {
    message: (_subject: string, { port }: { port: number }) =>
      `qnetd closed the connection to port ${port} without an answer. Check its journal.`,
    remedy: 'qnetd closed the connection. See its journal, and check any firewall or proxy in between.',
  },
  qnetd_error: {
    message: (_subject: string, _params: { errorCode: number | string }) =>
      'qnetd refused the connection test. Check its journal.',
    remedy: 'qnetd refused the test. See its journal and its version; Umpire is tested with 3.0.3.',
  },
  qnetd_tls_failed: {
    message: messageByReason({
      'no-certificate': 'The TLS handshake failed. qnetd sent no certificate.',
      openssl: (_subject, { detail }: Detail) => `The TLS handshake failed. OpenSSL reports ${detail}.`,
    }),
    remedy:
      'The TLS handshake with qnetd failed. Check what listens on its port (`ss -ltnp`), and its certificate: `certutil -L -d /etc/corosync/qnetd/nssdb`.',
  },
  not_qnetd: {
    message: (_subject: string, { detail }: Detail) =>
      `The program on this port is not qnetd: ${detail}. Check the address and the port.`,
    remedy:
      "Find the program that listens on qnetd's port with `ss -ltnp` on the arbiter. Stop it, or correct the arbiter's address.",
  },
  arbiter_port_closed: {
    message: portClosed,
    remedy:
      "A node cannot connect to the qnetd that the job needs. The message has the port and the reason. If it names Umpire's own firewall, run its command. If the port is redirected, `umpire conformance` checks that rule on the arbiter. Otherwise open that port between the nodes and the arbiter: each customer's qnetd has its own. `corosync.conf` was not changed.",
  },
  arbiter_address_loopback: {
    message: (subject: string, { address, port }: { address: string; port: number }) =>
      `On ${subject}, the arbiter's address ${address} is a loopback address, so the node would look for port ${port} on itself. Give the arbiter a vote address at which the nodes reach it.`,
    remedy:
      "The arbiter's vote address is written to the nodes, so it must lead from them to the arbiter. Set it with `umpire vote-address`. If it is a name, also check `/etc/hosts` on the node.",
  },
  arbiter_not_gone: {
    message: (subject: string, { answersNodes }: { answersNodes: boolean }) =>
      `The request says that the arbiter "${subject}" is gone, but it still answers ${answersNodes ? 'the nodes' : 'Umpire'}. Leave --arbiter-gone out.`,
    remedy:
      'The arbiter answers, so the steps on it are needed too: leave `--arbiter-gone` out. If it was cut off a moment ago, try again after half a minute.',
  },
  arbiter_left_behind: {
    message: (subject: string, { database }: { database: string }) =>
      `Nothing was done on "${subject}". If that host ever comes back, its qnetd still accepts the old certificates. Keep it off the network until ${database} is deleted there.`,
    remedy:
      "Nothing to do now. If that host ever comes back, delete qnetd's NSS database there before it is on the network.",
  },
  ...MISSING_INSTANCES,
  name_not_confirmed: {
    message: () => 'This is not the name of the customer. Nothing was erased.',
    remedy: 'To erase a customer, give its name exactly as `umpire customers` shows it.',
  },
  cluster_still_there: {
    message: (subject: string) =>
      `Remove the cluster "${subject}" with "umpire remove". If it no longer exists, use "umpire forget".`,
    ...REMOVE_BEFORE_ERASURE,
  },
  instance_still_there: {
    message: (_subject: string, { instances }: { instances?: number } = {}) =>
      instances === undefined
        ? 'The customer’s own qnetd keeps running without a cluster. "umpire retire" removes it.'
        : 'This customer has its own qnetd. Remove it with "umpire retire".',
    ...REMOVE_BEFORE_ERASURE,
  },
  job_still_there: {
    message: (_subject: string, { jobs }: { jobs: number }) =>
      `Unfinished jobs of this customer: ${jobs}. "umpire jobs" lists them.`,
    ...REMOVE_BEFORE_ERASURE,
  },
  instance_in_use: {
    message: instanceInUse,
    remedy:
      'Off-board and delete its clusters, or move them. `umpire restart-safe` names the clusters that are connected. If the message names clusters that still depend on the qnetd or its host, run `umpire reconcile` for each.',
  },
  database_not_deleted: fromScript(
    'The directory still holds a private key. Check whether the file system on that host is read-only, and what is mounted there.',
  ),
  instance_kept: {
    message: (subject: string, { database, detail }: Caused & { database: string }) =>
      `${database} on ${subject} could not be deleted. It contains the key of a qnetd that no longer runs. ${detail}`,
    remedy:
      'The job is done, but the directory still exists. Delete it by hand: it holds the key of a qnetd that no longer runs.',
  },
  already_there: {
    message: (subject: string) => `"${subject}" is already served by this qnetd, so there is nothing to do.`,
    remedy: 'Nothing to do: that qnetd already serves the cluster.',
  },
  no_port_left: {
    refusal: ({ arbiter, first, last }: { arbiter: string; first: number; last: number }) =>
      `All ports from ${first} to ${last} on "${arbiter}" are in use. Extend UMPIRE_QNETD_PORTS, or use another arbiter.`,
    remedy: 'Widen `UMPIRE_QNETD_PORTS` and restart Umpire, or use another arbiter.',
  },
  unit_not_written: fromScript('Run `df /etc /var` on the arbiter, free some space, and try again.'),
  qnetd_not_stopped: fromScript(
    '`systemctl status` of the unit on the arbiter says why. Try again when it has stopped.',
  ),
} satisfies Declarations;

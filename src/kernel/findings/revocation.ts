import {
  each,
  reportBug,
  sharing,
  quoteScript,
  fromScript,
  messageByReason,
  type Declarations,
  type Detail,
} from './declaration.ts';

export const REVOCATION = {
  revoked_but_connected: {
    message: (subject: string) =>
      `${subject} is connected, but its certificate was revoked: qnetd will refuse it at the next handshake. If the node should keep its vote, rotate the certificates of its cluster. Otherwise shut it down or block its access to the arbiter.`,
    remedy:
      "The node's certificate was revoked, but its connection, and so its vote, continues. Switch the node off, or cut it off from the arbiter. If it should stay, rotate its cluster.",
    see: ['how-to/certificates.md#revoke-one'],
  },
  ...sharing(
    { remedy: "The cluster's page lists which certificates can be revoked, and which already are." },
    {
      certificate_not_of_cluster: { message: (subject: string) => `"${subject}" has no such certificate.` },
      already_revoked: { message: () => 'This certificate is already revoked. There is nothing to do.' },
    },
  ),
  certificate_not_revocable: {
    message: messageByReason({
      'server-certificate':
        'A qnetd certificate cannot be revoked, because nodes do not read revocation lists. Rotate the arbiter’s certificate instead.',
      'not-of-a-cluster':
        'qnetd’s own certificate cannot be revoked, because the nodes do not read revocation lists. Rotate the arbiter’s certificate instead.',
      unusable: (_subject, { state }: { state: string }) => `This certificate is ${state}, so nobody can use it.`,
      expired: (_subject, { notAfter }: { notAfter: string }) => `This certificate expired at ${notAfter}.`,
    }),
    remedy:
      "Only a node's valid certificate can be revoked. Replace a qnetd's own with `umpire rotate`. One that has expired, or was never given out, needs nothing.",
  },
  no_connection_to_end: {
    message: (subject: string) =>
      `No node of "${subject}" uses this certificate, so there is no connection to end. Try again without "now".`,
    remedy: 'Nobody is connected with this certificate. Revoke it without `--now`.',
  },
  certificate_to_revoke: {
    message: (subject: string, { serial, isInUse }: { serial: string; isInUse: boolean }) =>
      isInUse
        ? `${subject} uses the certificate ${serial}. From its next connection until it has a new one, it does not get the arbiter's vote.`
        : `No node of ${subject} is known to use the certificate ${serial}.`,
    remedy:
      'If the reason is that it is replaced (`superseded`), the node gets a new one at once. Otherwise automatic renewals skip it, until you run `umpire rotate`.',
    see: ['how-to/certificates.md#revoke-one'],
  },
  refusal_cannot_be_tried: {
    message: (subject: string) =>
      `The arbiter will refuse this certificate, but that cannot be tested: no reachable node uses it (${subject}).`,
    remedy:
      "No reachable node has this certificate, so the refusal was not tested. The certificate is on the arbiter's list all the same.",
    see: ['how-to/certificates.md#revoke-one'],
  },
  revocation_not_proven: {
    message: (subject: string, { before, after }: { before: string; after: string }) =>
      `The certificate of ${subject} is on the arbiter’s revocation list, but a test could not confirm that it is refused. Result before: ${before}; after: ${after}.`,
    remedy:
      'The certificate is on the list, but the test proved nothing: the node went away, or was refused before. Check on the arbiter that `crlutil -L` lists its serial number, and that `journalctl -t corosync-qnetd` shows a refusal when it next connects.',
    see: ['how-to/certificates.md#revoke-one'],
  },
  revocation_not_effective: {
    message: (subject: string, { seconds }: { seconds: number }) =>
      `qnetd still accepts the revoked certificate of ${subject}, ${seconds} s after the revocation list was published. Check whether it uses Umpire's NSS database.`,
    remedy:
      'qnetd still accepted the certificate 2 minutes after the list was published, and the job was undone. Check whether qnetd was started with another database (`-S nss_db_dir`).',
  },
  connection_not_ended: {
    message: (_subject: string, { detail }: { cause: string; detail: string }) =>
      `The certificate is revoked and qnetd will refuse new connections with it, but the open connection could not be ended: ${detail} Switch the node off, or block its access to the arbiter.`,
    remedy:
      'The revocation with `--now` is done, and new handshakes are refused, but the open connection may continue. Switch the node off, or cut it off from the arbiter.',
    see: ['how-to/certificates.md#revoke-one'],
  },
  connection_still_listed: {
    message: (subject: string, { seconds }: { seconds: number }) =>
      `qdevice on ${subject} was restarted, but qnetd still lists its connection after ${seconds} s.`,
    remedy:
      'qdevice was restarted, but qnetd still lists its connection. Check `corosync-qnetd-tool -l` on the arbiter: qnetd may hang.',
  },
  crl_not_read: {
    script: quoteScript,
    message: (subject: string) => `The revocation list on ${subject} cannot be read.`,
    remedy:
      "`crlutil` could not read the arbiter's list of revoked certificates, and `umpire log` has its output. Nothing was changed. Check that `libnss3-tools` is installed there, and that `certutil -L` can read the database.",
  },
  crl_not_ours: {
    message: (subject: string, { number }: { number: number }) =>
      `The arbiter has revocation list ${number} of "${subject}", but that CA did not sign it. Find out who installed it.`,
    remedy:
      "The arbiter has a list with a higher number than Umpire's, and Umpire's CA did not sign it. Nothing was changed. Find out who put it there, delete it with `crlutil -D`, and revoke again.",
  },
  crl_overtaken: fromScript(
    "Other jobs changed the arbiter's list of revoked certificates five times in a row. Try again. If it persists, a second copy of Umpire is working there.",
  ),
  ...each(['crl_not_published', 'crl_not_withdrawn'], {
    script: quoteScript,
    remedy:
      "`crlutil` failed on the arbiter's database, and `umpire log` has its output. Check that `libnss3-tools` is installed there, and whether the file system is full or read-only.",
  }),
  ...sharing(reportBug('A list of revoked certificates could not be created, and nothing was published.'), {
    revocation_list_refused: { message: (_subject: string, { detail }: Detail & { number: number }) => detail },
    revocation_list_unreadable: {
      message: (_subject: string, { detail }: Detail) => `This is not a valid revocation list: ${detail}.`,
    },
    revocation_list_failed: {
      message: (_subject: string, { detail }: { number: number; detail: string }) =>
        `The revocation list could not be issued. ${detail}`,
    },
  }),
} satisfies Declarations;

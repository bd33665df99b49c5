import { command } from './actions.ts';
import { each, type Declarations } from './declaration.ts';

export const CERTIFICATES = {
  issuer_not_valid: {
    remedy: 'Check the clock of the service. If the CA has really expired.',
    see: ['rollover.md#after-the-ca-has-expired'],
  },
  shortened_to_issuer: {
    message: (_subject: string, _params: { notAfter: string; wanted: string }) =>
      'The certificate expires with its CA, earlier than its profile says. Create the next generation of the CA.',
    remedy: 'A certificate expires together with its CA. Replace the CA.',
    see: ['rollover.md'],
  },
  issuer_unusable: {
    remedy: 'The signing key does not belong to the CA. Restore the right key, or replace the CA.',
    see: ['rollover.md'],
  },
  ca_not_of_instance: {
    message: () => 'This arbiter has no such CA. "umpire api GET authorities" lists its CAs.',
    remedy: 'This CA belongs to another arbiter. `umpire api GET authorities` lists the right one.',
  },
  ca_distrusted: { remedy: 'This CA was taken out of use for good. Start a rollover to the next one.' },
  ca_issues: { remedy: 'This CA is in use. A rollover replaces it first.', see: ['rollover.md'] },
  ca_in_use: {
    remedy:
      'The hosts named still show certificates of this CA. Rotate them; a campaign does that in its phase `clients`.',
  },
  ...each(['ca_not_trusted', 'ca_still_trusted', 'ca_still_there'], {
    remedy:
      "`certutil` failed on that host's live database. The transcript has its output. Is the file system full or read-only?",
  }),
  ca_nickname_taken: {
    remedy: "Somebody added another certificate under this CA's nickname (`certutil -L`). Delete it there, then retry.",
  },
  handshake_failed: {
    remedy:
      'Node and arbiter did not accept each other in a test, and the change was undone. Compare `certutil -L` on both.',
    see: ['rollover.md#the-jobs'],
  },
  old_ca_kept: {
    remedy: 'The old CA is still in that database, but no longer trusted. Harmless; `certutil -D -n` deletes it.',
  },
  ...each(['request_too_large', 'request_unreadable', 'key_unreadable', 'possession_not_proven'], {
    remedy:
      "The host's certificate request is damaged. Request the job again. If it persists, check `certutil` on that host.",
  }),
  pem_unreadable: { remedy: 'A stored certificate or key is not valid PEM.' },
  ...each(
    [
      'key_kind_refused',
      'curve_refused',
      'point_compressed',
      'rsa_key_too_short',
      'rsa_key_too_long',
      'rsa_modulus_even',
      'rsa_exponent_refused',
    ],
    {
      remedy:
        "The host created a key of a kind that is not accepted. Umpire's own script creates P-256 keys. Check which `certutil` is installed there.",
    },
  ),
  certificate_expired: {
    remedy:
      'The host is still connected, but will be refused at its next handshake. Do not restart qnetd or qdevice. First give it a new certificate with `umpire rotate`.',
    see: ['renewal.md'],
  },
  certificate_ends_soon: {
    remedy:
      'This certificate should have been renewed by now. `umpire certificates` says what it waits for, and why the last attempt failed.',
    action: command('certificates'),
    see: ['renewal.md'],
  },
  latent_expiry: {
    remedy:
      'A connected node would be refused at its next handshake, because the arbiter no longer trusts its CA. A rotation is requested automatically. Until then, do not restart qnetd or qdevice.',
  },
  ca_trust_taken: {
    remedy:
      "Somebody removed the trust in the CA from the arbiter's NSS database. A job of the kind `trust-ca` restores it without a restart.",
    see: ['rollover.md#the-jobs'],
  },
  rotation_left_it_due: {
    message: (_subject: string, { state }: { jobId: string; state: string; reason: string }) =>
      `The rotation ended as "${state}", but a certificate still has to be replaced. See the job's steps.`,
    remedy:
      "A rotation has finished, but a certificate is still due. Read the job's steps. The next attempt comes by itself.",
  },
  rotation_not_planned: {
    message: () => 'The rotation could not be planned. See the log of the service for the cause.',
    remedy: 'The service could not plan the rotation. Its log says why.',
  },
  invalid_validity: { remedy: 'Choose a lifetime within the limits that the message names, in whole minutes.' },
  ...each(['renewal_window_too_long', 'renewal_window_too_short'], {
    remedy: 'Choose how early to renew within the limits that the message names, or leave it empty.',
    see: ['renewal.md#how-long-they-live'],
  }),
  policy_of_arbiters: {
    remedy: 'Server certificates do not belong to a customer: name none, and use a token of the MSP.',
  },
  ...each(['invalid_cron', 'unknown_time_zone', 'invalid_duration', 'schedule_never_opens'], {
    remedy: 'The schedule was refused. The message says what the field may contain.',
    see: ['renewal.md#at-which-hours'],
  }),
  ...each(['certificate_unreadable', 'invalid_serial', 'invalid_ca_name'], {
    remedy: 'A bug in the service, or damaged data. Report it.',
  }),
  nss_database_unreadable: {
    message: (subject: string) =>
      `The NSS database on ${subject} could not be read. Check that libnss3-tools is installed there.`,
    remedy:
      'The certificates on a host could not be read, or not all of them. Install `libnss3-tools` there. `certutil -L -d sql:…` shows whether the database can be read. A node with more than 50 certificates is ignored. The next check is in an hour.',
  },
  ...each(
    [
      'order_kind_refused',
      'order_name_refused',
      'order_validity_empty',
      'order_validity_too_long',
      'order_outlives_issuer',
    ],
    { remedy: 'The profile does not allow a requested certificate. Nothing was signed. Report it.' },
  ),
  ...each(
    [
      'lint_version',
      'lint_serial',
      'lint_signature_algorithm',
      'lint_issuer',
      'lint_subject',
      'lint_validity',
      'lint_public_key',
      'lint_key_usage',
      'lint_extended_key_usage',
      'lint_basic_constraints',
      'lint_subject_key_id',
      'lint_authority_key_id',
      'lint_other_extensions',
    ],
    { remedy: 'A certificate did not pass the check after signing, and was discarded. Report it.' },
  ),
} satisfies Declarations;

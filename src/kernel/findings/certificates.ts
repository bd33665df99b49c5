import { MINUTE_MS } from '../time.ts';
import { inUnits } from '../written-span.ts';
import { command } from './actions.ts';
import { each, reportBug, sharing, quoteScript, fromScript, type Declarations, type Detail } from './declaration.ts';

const WILL_BE_REFUSED = 'qnetd will refuse it at the next handshake.';

const inWords = (minutes: number): string =>
  inUnits(minutes * MINUTE_MS, ['day', 'hour', 'minute'], { language: 'en' });

interface RenewalWindow {
  readonly validityMinutes: number;
  readonly renewBeforeMinutes: number;
  readonly min: number;
  readonly max: number;
}

const allowedWindow = ({ validityMinutes, min, max }: RenewalWindow): string =>
  `With a lifetime of ${inWords(validityMinutes)}, renew ${inWords(min)} to ${inWords(max)} before the end. The default is a third of the lifetime.`;

export const CERTIFICATES = {
  issuer_not_valid: {
    message: (_subject: string, _params: { notBefore: string; notAfter: string }) =>
      'The CA is not valid now. If the clock is right, move its clusters to another qnetd with "umpire move", then replace it with "umpire campaign ca-rollover".',
    remedy:
      "Check Umpire's clock. If the CA has really expired, move its clusters to another qnetd with `umpire move`, then replace it with `umpire campaign ca-rollover`.",
    see: ['how-to/certificates.md#replace-a-ca'],
  },
  shortened_to_issuer: {
    message: (_subject: string, _params: { notAfter: string; wanted: string }) =>
      'The certificate expires with its CA, earlier than its profile says. Create the next generation of the CA.',
    remedy: 'A certificate expires together with its CA. Replace the CA.',
    see: ['how-to/certificates.md#replace-a-ca'],
  },
  issuer_unusable: {
    message: (_subject: string, { detail }: Detail) => `The CA cannot sign. ${detail}`,
    remedy: 'The signing key does not belong to the CA. Restore the right key, or replace the CA.',
    see: ['how-to/certificates.md#replace-a-ca'],
  },
  ca_not_of_instance: {
    message: () => 'This arbiter has no such CA. "umpire api GET authorities" lists its CAs.',
    remedy: 'This CA belongs to another arbiter. `umpire api GET authorities` lists the right one.',
  },
  ca_distrusted: {
    message: (_subject: string, { ca }: { ca: string }) =>
      `${ca} was distrusted, which cannot be undone. Create the next generation with a campaign of kind "ca-rollover".`,
    remedy: 'This CA was taken out of use for good. Start a rollover to the next one.',
  },
  ca_issues: {
    message: (_subject: string, { ca }: { ca: string }) =>
      `${ca} is the CA that issues certificates now. Replace it first, with a campaign of kind "ca-rollover".`,
    remedy: 'This CA still issues certificates. Replace it first, with `umpire campaign ca-rollover`.',
    see: ['how-to/certificates.md#replace-a-ca'],
  },
  ca_in_use: {
    message: (_subject: string, { ca, detail }: { ca: string; users: number; detail: { names: readonly string[] } }) =>
      `${detail.names.join(', ')} still use certificates from ${ca}, and would be refused at the next connection. Rotate these certificates first.`,
    remedy:
      'The hosts named still show certificates of this CA. Rotate them; a campaign does that in its phase `clients`.',
  },
  ...each(['ca_not_trusted', 'ca_still_trusted', 'ca_still_there'], {
    script: quoteScript,
    remedy:
      "`certutil` failed on that host's live database, and `umpire log` has its output. Check whether that file system is full or read-only, then try again.",
  }),
  ca_nickname_taken: fromScript(
    "Somebody added another certificate under this CA's nickname (`certutil -L`). Delete it there, then retry.",
  ),
  handshake_failed: {
    message: (subject: string, { why, address, port }: { why: string; address: string; port: number }) =>
      `A test of the TLS handshake between ${subject} and port ${port} of the arbiter (${address}) failed (${why}). No existing connection was affected.`,
    remedy:
      'Node and arbiter did not accept each other in a test, so the job was refused or undone. Compare `certutil -L` and the clocks on both.',
    see: ['how-to/certificates.md#replace-a-ca'],
  },
  old_ca_kept: {
    message: (subject: string, { detail }: { cause: string; detail: string }) =>
      `The old CA could not be deleted from the NSS database of ${subject}. It is no longer trusted there. ${detail}`,
    remedy: 'The old CA is still in that database, but no longer trusted. Harmless; `certutil -D -n` deletes it.',
  },
  pem_unreadable: {
    message: (_subject: string, { label }: { blocks: number; label: string }) =>
      `Provide exactly one PEM block "${label}".`,
    remedy:
      'A certificate or key is not valid PEM. If you sent it, send exactly one whole PEM block. A stored one is damaged: restore a backup.',
  },
  certificate_expired: {
    message: (
      subject: string,
      { notAfter, detail }: { serial: string; notAfter: string; detail: { hasVote: boolean } },
    ) => {
      const effect = detail.hasVote ? 'The vote will be lost at the next reconnect.' : WILL_BE_REFUSED;
      return `The certificate of ${subject} expired at ${notAfter}. ${effect} Rotate it while the host is still connected. Restart nothing before that.`;
    },
    remedy:
      'The host is still connected, but will be refused at its next handshake. Do not restart qnetd or qdevice. First give it a new certificate with `umpire rotate`.',
    see: ['how-to/certificates.md'],
  },
  certificate_ends_soon: {
    message: (
      subject: string,
      { notAfter, detail }: { serial: string; notAfter: string; detail: string | undefined },
    ) => {
      const stuck = detail === undefined ? '"umpire certificates" says why.' : `The last rotation failed: ${detail}`;
      return `The certificate of ${subject} expires at ${notAfter} and has not been renewed. ${stuck}`;
    },
    remedy:
      'This certificate should have been renewed by now. `umpire certificates` says what it waits for, and why the last attempt failed.',
    action: command('certificates'),
    see: ['how-to/certificates.md'],
  },
  latent_expiry: {
    message: (subject: string, { detail }: { detail: { since: string } }) =>
      `${subject} is connected, but the arbiter has not trusted its CA since ${detail.since}: ${WILL_BE_REFUSED} Umpire has requested a new certificate. Restart neither qnetd nor qdevice before it is installed.`,
    remedy:
      'A connected node would be refused at its next handshake, because the arbiter no longer trusts its CA. A rotation is requested automatically. Until then, do not restart qnetd or qdevice.',
  },
  ca_trust_taken: {
    message: (subject: string) =>
      `${subject} is connected, but its CA is no longer trusted in the arbiter's database: ${WILL_BE_REFUSED} Restore the trust with "Trust a CA" on the arbiter's page. Restart neither qnetd nor qdevice before that.`,
    remedy:
      "Somebody removed the trust in the CA from the arbiter's NSS database. “Trust a CA” on the arbiter's page restores it without a restart.",
    see: ['how-to/certificates.md#replace-a-ca'],
  },
  rotation_left_it_due: {
    message: (_subject: string, { state }: { jobId: string; state: string; reason: string }) =>
      `The rotation ended as "${state}", but a certificate still has to be replaced. See the job's steps.`,
    remedy:
      "A rotation has finished, but a certificate is still due. Read the job's steps. The next attempt comes by itself.",
  },
  rotation_not_planned: {
    message: () => "The rotation could not be planned. See Umpire's log for the cause.",
    remedy: 'Umpire could not plan the rotation. Fix the cause that its log names, and run `umpire rotate`.',
  },
  invalid_validity: {
    message: (subject: string, { min, max }: { validityMinutes: number; min: number; max: number }) =>
      `The validity of a ${subject} certificate must be ${inWords(min)} to ${inWords(max)}, in whole minutes.`,
    remedy: 'Choose a lifetime within the limits that the message names, in whole minutes.',
  },
  ...sharing(
    {
      remedy: 'Choose how early to renew within the limits that the message names, or leave it empty.',
      see: ['how-to/certificates.md#choose-lifetimes-and-hours'],
    },
    {
      renewal_window_too_long: {
        message: (_subject: string, window: RenewalWindow) =>
          `A new certificate would soon be due again. ${allowedWindow(window)}`,
      },
      renewal_window_too_short: {
        message: (_subject: string, window: RenewalWindow) =>
          `This leaves no time for another attempt. ${allowedWindow(window)}`,
      },
    },
  ),
  policy_of_arbiters: {
    refusal: () => 'Server certificates belong to the arbiters, not to a customer. Set their policy for all customers.',
    remedy: 'Server certificates do not belong to a customer: name none, and use a token of the MSP.',
  },
  ...sharing(
    {
      remedy: 'Correct that field of the schedule. The message says what it may contain.',
      see: ['how-to/certificates.md#choose-lifetimes-and-hours'],
    },
    {
      invalid_cron: {
        message: (_subject: string, { cron }: { cron: string }) =>
          `${/^\S+( \S+){4}$/.test(cron) ? 'One of the five fields has an impossible value. They are' : 'Enter five fields, separated by single spaces'}: minute (0 to 59), hour (0 to 23), day of the month (1 to 31), month (1 to 12), day of the week (0 to 7). For example, "0 2 * * 6" means Saturdays at 2:00.`,
      },
      unknown_time_zone: {
        message: (_subject: string, _params: { timeZone: string }) =>
          'Enter a time zone from the IANA database, such as Europe/Paris or UTC.',
      },
      invalid_duration: {
        message: (_subject: string, { min, max }: { durationMinutes: number; min: number; max: number }) =>
          `The duration must be a whole number of minutes from ${min} to ${max}.`,
      },
      schedule_never_opens: {
        message: () => 'This schedule never opens within the next year. Check the day and the month.',
      },
    },
  ),
  ...sharing(reportBug('A bug in Umpire, or damaged data.'), {
    certificate_unreadable: {
      message: (_subject: string, { detail }: Detail) => `This is not a valid DER certificate: ${detail}.`,
    },
    invalid_serial: {
      message: (_subject: string, _params: { bytes: number }) =>
        'A serial number must have 16 to 19 bytes, and begin with a byte from 0x01 to 0x7f (RFC 5280, 4.1.2.2).',
    },
    invalid_ca_name: {
      message: (_subject: string, _params: { generation: number }) =>
        'The name of a CA needs the UUID of a qnetd and a generation from 1 to 9999.',
    },
  }),
  nss_database_unreadable: {
    message: (subject: string) =>
      `The NSS database on ${subject} could not be read. Check that libnss3-tools is installed there.`,
    remedy:
      'The certificates on a host could not be read, or not all of them. Install `libnss3-tools` there. `certutil -L -d sql:…` shows whether the database can be read. A node with more than 50 certificates is ignored. The next check is in an hour.',
  },
} satisfies Declarations;

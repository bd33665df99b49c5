import type { Action } from '../../kernel/action.ts';
import type { Finding } from '../../kernel/finding.ts';
import type { FindingCode } from '../../kernel/findings/catalogue.ts';
import { CONFORMANCE, type CheckCode } from '../../kernel/findings/conformance.ts';
import type { InstancePlace } from '../../corosync/qnetd/instance-place.ts';
import { unlessQnetdIsNeeded } from '../../kernel/guarded-commands.ts';

/** `unknown`: the host could not be read, or its output was not understood. That never counts as `met` (invariant 21). */
export const CHECK_RESULTS = ['met', 'failed', 'unknown'] as const;
export type CheckResult = (typeof CHECK_RESULTS)[number];

/** The values on which a result is based: an argument list, a user id, a line. Never a secret. */
export type CheckEvidence = Readonly<Record<string, string | number | boolean | null | readonly string[]>>;

export type CheckVerdict =
  | { readonly result: 'met' | 'unknown'; readonly evidence: CheckEvidence }
  | { readonly result: 'failed'; readonly evidence: CheckEvidence; readonly mend: string; readonly action?: Action };

export const met = (evidence: CheckEvidence): CheckVerdict => ({ result: 'met', evidence });
export const unknown = (evidence: CheckEvidence): CheckVerdict => ({ result: 'unknown', evidence });
/** For a host or daemon that could not be reached, which has an alert of its own. */
export const unreached = ({ code, message }: Finding): CheckVerdict => unknown({ finding: code, message });
export const failed = (fix: Fix, evidence: CheckEvidence): CheckVerdict =>
  typeof fix === 'string' ? { result: 'failed', mend: fix, evidence } : { result: 'failed', ...fix, evidence };
export const metIf = (holds: boolean, fix: Fix, evidence: CheckEvidence): CheckVerdict =>
  holds ? met(evidence) : failed(fix, evidence);

/** A rule that hosts must meet. */
export interface Check<Seen> {
  /** Its title is in the catalogue. */
  readonly code: CheckCode;
  readonly check: (seen: Seen) => CheckVerdict;
}

/** The result of a check. */
export interface CheckedNow {
  readonly code: FindingCode;
  readonly title: string;
  readonly result: CheckResult;
  /** The host or the qnetd instance. */
  readonly subject: string;
  readonly evidence: CheckEvidence;
  /** How to fix it; null unless the check has failed. */
  readonly mend: string | null;
  /** If the fix is one command of Umpire. */
  readonly action: Action | null;
}

/** Whether it is unknown only because the host could not be reached. */
export const isUnreached = ({ result, evidence }: Pick<CheckedNow, 'result' | 'evidence'>): boolean =>
  result === 'unknown' && 'finding' in evidence;

export type Probed<Seen> = { readonly seen: Seen } | { readonly unreachable: Finding };

/** Runs all checks for one host or instance. If it could not be reached, every result is unknown. */
export const runChecks = <Seen>(
  checks: readonly Check<Seen>[],
  subject: string,
  probed: Probed<Seen>,
): readonly CheckedNow[] =>
  checks.map(({ code, check }) => {
    const { title } = CONFORMANCE[code];
    const verdict = 'seen' in probed ? check(probed.seen) : unreached(probed.unreachable);
    const mend = verdict.result === 'failed' ? clipped(verdict.mend, MAX_FIX_LENGTH) : null;
    const action = verdict.result === 'failed' ? (verdict.action ?? null) : null;
    return { code, title, result: verdict.result, subject, evidence: bounded(verdict.evidence), mend, action };
  });

const MAX_TEXT = 300;
const MAX_ITEMS = 20;
/** Enough for a firewall with the addresses of a thousand nodes. */
const MAX_FIX_LENGTH = 40_000;

/** The output of a host cannot be trusted, so this removes control characters and limits the length. */
const bounded = (evidence: CheckEvidence): CheckEvidence =>
  Object.fromEntries(
    Object.entries(evidence).map(([name, value]) => [
      name,
      typeof value === 'string' ? printable(value) : isList(value) ? limited(value) : value,
    ]),
  );

const isList = (value: CheckEvidence[string]): value is readonly string[] => Array.isArray(value);

const limited = (items: readonly string[]): readonly string[] => {
  const more = items.length - MAX_ITEMS;
  const first = items.slice(0, MAX_ITEMS).map(printable);
  return more > 0 ? [...first, `… and ${more} more`] : first;
};

export const clipped = (text: string, most: number): string =>
  text.length > most ? `${text.slice(0, most - 1)}…` : text;
const printable = (text: string): string => clipped(text.replaceAll(/[\p{Cc}\u2028\u2029]/gu, '\uFFFD'), MAX_TEXT);

/** How to fix a failed check. If the text begins with `#`, it can be pasted into a root shell on the host. Otherwise it is for the user. */
export type Fix = string | { readonly mend: string; readonly action: Action };

/** @param why what is wrong, or has to be done first */
export const byRunning = (action: Action, why = ''): Fix => ({
  mend: `${why} Run "${action.command}".`.trimStart(),
  action,
});

/** Commands for root's shell on a host. */
export const commands = (where: string, remark: string, ...lines: readonly string[]): string =>
  [`# On ${asComment(where)}, as root. ${asComment(remark)}`.trimEnd(), ...lines].join('\n');

/** Quotes any text as one word for a POSIX shell. */
export const quoted = (word: string): string => `'${word.replaceAll("'", String.raw`'\''`)}'`;

/** Removes line breaks, so that the text stays within its comment. */
const asComment = (text: string): string => text.replaceAll(/[\p{Cc}\u2028\u2029]/gu, ' ');

const DEFAULTS = '/etc/default/corosync-qnetd';

/**
 * Restores the settings from the preparation of an instance: removes changes to its unit, and sets the options that require TLS. This restarts
 * qnetd, which disconnects unauthorised clients, but also interrupts the vote of every cluster for some seconds.
 */
export const asPrepared = (where: string, { key, unit, socket }: InstancePlace): string =>
  commands(
    where,
    'This restarts qnetd, so check with umpire restart-safe first. If it does not help, run umpire prepare.',
    ...(key === 'stock'
      ? [
          `{ grep -v '^COROSYNC_QNETD_OPTIONS=' ${DEFAULTS}; echo 'COROSYNC_QNETD_OPTIONS="-s req -S listen_backlog=1024"'; } >${DEFAULTS}.new`,
          `mv ${DEFAULTS}.new ${DEFAULTS}`,
        ]
      : []),
    `systemctl revert ${unit}`,
    // After several starts in a row, systemd would stop qnetd and refuse to start it.
    unlessQnetdIsNeeded(socket, `systemctl reset-failed ${unit}; systemctl restart ${unit}`),
  );

/** Deletes certificates from an NSS database. Each command deletes all certificates of that nickname. */
export const removeCertificates = (where: string, database: string, nicknames: readonly string[]): string =>
  commands(
    where,
    'Find out first who installed it.',
    ...nicknames.map((nickname) => `certutil -D -d sql:${database} -n ${quoted(nickname)}`),
  );

import type { InstancePlace } from '../../corosync/qnetd/instance-place.ts';
import type { Action } from '../../kernel/action.ts';
import { unlessQnetdIsNeeded } from '../../kernel/guarded-commands.ts';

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

import { STOCK_INSTANCE } from '../../corosync/qnetd/instance-place.ts';
import { unlessDeviceIsNeeded, unlessQnetdIsNeeded } from '../../kernel/guarded-commands.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { failed, met, metIf, unknown, commands, type CheckVerdict } from './check.ts';

/** The numeric parts of an upstream version, major version first. */
export type Version = readonly number[];

/** The first release of qnetd and qdevice with the TLS support that this service needs. */
const MIN_VERSION: Version = [3, 0, 1];

/** Since this version, NSS keeps refusing a certificate that was distrusted once, unless NSS_DISABLE_PKIX_VERIFY is set. */
export const FIRST_NSS_THAT_REMEMBERS: Version = [3, 102];

const UPSTREAM = /^(?:\d{1,5}:)?(\d{1,6}(?:\.\d{1,6}){0,5})(?:[-+~][A-Za-z0-9.+~:-]*)?$/;

/** The upstream part of a Debian version (deb-version(7)): `1:3.0.3-1+deb12u1` is 3.0.3. Null for anything else. */
export const versionOf = (text: string): Version | null => UPSTREAM.exec(text)?.[1]?.split('.').map(Number) ?? null;

export const isAtLeast = (version: Version, least: Version): boolean => {
  const length = Math.max(version.length, least.length);
  for (let at = 0; at < length; at += 1) {
    const have = version[at] ?? 0;
    const want = least[at] ?? 0;
    if (have !== want) return have > want;
  }
  return true;
};

const RIGHT_MS = 2 * SECOND_MS;
/** With a larger offset, new certificates are refused as not yet valid, and the times in journals are misleading. */
const WRONG_MS = 30 * SECOND_MS;

/** @param marginMs how far the offset may be from the true one */
export const clockVerdict = (host: string, offsetMs: number | null, marginMs: number): CheckVerdict => {
  if (offsetMs === null) return unknown({ why: 'the time of the host could not be read' });
  const evidence = { offsetSeconds: Math.round(offsetMs / 100) / 10 };
  const [leastMs, mostMs] = [Math.abs(offsetMs) - marginMs, Math.abs(offsetMs) + marginMs];
  if (leastMs <= RIGHT_MS)
    return mostMs <= WRONG_MS ? met(evidence) : unknown({ why: 'the host answered too slowly to compare the clocks' });
  return failed(
    leastMs > WRONG_MS
      ? `The clock of ${host} is wrong by more than 30 s, so valid certificates may be refused. Turn on NTP (timedatectl set-ntp true) and check that the clock becomes right. Do not restart any daemon before that.`
      : `Check NTP on ${host} (timedatectl timesync-status, chronyc tracking), because its clock differs from Umpire’s clock.`,
    evidence,
  );
};

/** Of the qnetds, an upgrade restarts only Debian's own. */
const unlessNeeded = (name: string, upgrade: string): string =>
  name === 'corosync-qnetd' ? unlessQnetdIsNeeded(STOCK_INSTANCE.socket, upgrade) : unlessDeviceIsNeeded(upgrade);

export const versionVerdict = (host: string, name: string, installed: string | undefined): CheckVerdict => {
  const version = installed === undefined ? null : versionOf(installed);
  if (installed === undefined || version === null)
    return unknown({ package: name, version: installed ?? null, why: 'dpkg does not know its version' });
  // Debian's package stops the device for an upgrade, and does not start it again.
  const start = name === 'corosync-qdevice' ? ` && systemctl start ${name}` : '';
  return metIf(
    isAtLeast(version, MIN_VERSION),
    commands(
      host,
      'This restarts the daemon, so do it while all nodes are online.',
      unlessNeeded(name, `apt-get update && apt-get install --only-upgrade ${name}${start}`),
    ),
    { package: name, version: installed, least: MIN_VERSION.join('.') },
  );
};

import { STOCK_INSTANCE } from '../../corosync/qnetd/instance-place.ts';
import { unlessDeviceIsNeeded, unlessQnetdIsNeeded } from '../../kernel/guarded-commands.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { failed, met, metIf, unknown, type CheckVerdict } from './check.ts';
import { commands } from './fixes.ts';
import { isAtLeast, MIN_VERSION, versionOf } from './versions.ts';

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

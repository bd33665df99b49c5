import { diskOutageRisk } from '../../corosync/sbd/disk-outage.ts';
import { sbdTimeouts } from '../../corosync/sbd/outlasts-device.ts';
import { failed, met, metIf, unknown, type Check, type CheckVerdict } from './check.ts';
import type { NodeProbe } from './node-probe.ts';

interface SbdSeen {
  readonly address: string;
  readonly probe: NodeProbe;
}

const NO_CONFIG = { why: 'corosync.conf could not be read' };

const outlastsDevice = ({ address, probe: { config, sbd } }: SbdSeen): CheckVerdict => {
  if (sbd === null) return met({ sbd: 'does not depend on the device' });
  if (config === null) return unknown(NO_CONFIG);
  const { watchdog, sync, outlasts, setting } = sbdTimeouts(sbd, config.quorum.device);
  return metIf(
    outlasts,
    `The watchdog timeout of sbd on ${address} is ${watchdog} s, shorter than the device's sync_timeout of ${sync} s. Set ${setting} in /etc/default/sbd before sbd is started again. If sbd has already reset the nodes, off-board the cluster first.`,
    { watchdogSeconds: watchdog, syncSeconds: sync },
  );
};

const survivesDiskOutage = ({ address, probe: { config, sbdDisk } }: SbdSeen): CheckVerdict => {
  if (!sbdDisk) return met({ sbd: 'has no disk, or does not depend on the device' });
  if (config === null) return unknown(NO_CONFIG);
  const { watchdogSeconds } = sbdDisk;
  if (watchdogSeconds === null) return unknown({ why: 'sbd watches no disk' });
  const risk = diskOutageRisk(address, sbdDisk, config.quorum.device);
  return risk ? failed(risk, { watchdogSeconds }) : met({ watchdogSeconds });
};

/** sbd does not trust a quorum that includes a device which may answer later than the watchdog waits. */
export const SBD_CHECKS: readonly Check<SbdSeen>[] = [
  { code: 'sbd_outlasts_device', check: outlastsDevice },
  { code: 'sbd_survives_disk_outage', check: survivesDiskOutage },
];

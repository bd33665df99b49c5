import { DEFAULT_SYNC_TIMEOUT_MS, type ConfDevice } from '../conf/read-device.ts';
import type { SbdFacts } from './sbd-facts.ts';

/** How much longer than the device's timeout the watchdog's should be; crmsh uses the same margin. */
const MARGIN_SECONDS = 5;

/** The two timeouts that sbd compares, in seconds. */
export interface SbdTimeouts {
  readonly watchdog: number;
  readonly sync: number;
  /** If false, sbd does not trust a quorum that includes the device, and resets the node (sbd-cluster.c). */
  readonly outlasts: boolean;
  /** A sufficient timeout, and the setting for it. */
  readonly sufficient: number;
  readonly setting: string;
}

/** @param device as corosync.conf has it; null if it is not added yet and will have the default timeouts */
export const sbdTimeouts = (
  { watchdogSeconds: watchdog }: Pick<SbdFacts, 'watchdogSeconds'>,
  device: Pick<ConfDevice, 'syncTimeoutMs'> | null,
): SbdTimeouts => {
  const sync = Math.floor((device?.syncTimeoutMs ?? DEFAULT_SYNC_TIMEOUT_MS) / 1_000);
  const sufficient = sync + MARGIN_SECONDS;
  return { watchdog, sync, outlasts: watchdog >= sync, sufficient, setting: `SBD_WATCHDOG_TIMEOUT=${sufficient}` };
};

/* What `umpire-device` prints (corosync/scripts/umpire-device.sh). */

export interface DeviceStatus {
  readonly isHeld: boolean;
  /** The target of the link to its NSS database; null if it is no link. */
  readonly database: string | null;
  /** What it was last released for; null if corosync.conf decides. */
  readonly address: { readonly host: string; readonly port: number } | null;
}

const STATUS = /^number \d+\nheld (yes|no)\ndatabase ([^\n]+)\nside (?:-|(\S+) (\d{1,5}) \w+)\n$/;

/** @returns null unless the text is a complete status */
export const readDeviceStatus = (printed: string): DeviceStatus | null => {
  const [, held, database, host, port] = STATUS.exec(printed) ?? [];
  if (database === undefined) return null;
  return {
    isHeld: held === 'yes',
    database: database === '-' ? null : database,
    address: host === undefined ? null : { host, port: Number(port) },
  };
};

/** @returns the number of the later order that the node has followed; null if it has not refused this one for that reason */
export const readSupersedingNumber = (printed: string): number | null => {
  const number = /^superseded (\d{1,15})$/m.exec(printed)?.[1];
  return number === undefined ? null : Number(number);
};

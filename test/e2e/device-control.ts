/** What a hand-over leaves on purpose until the off-boarding, because it refuses orders that arrive late. */
const DEVICE_CONTROL = [
  '/usr/local/sbin/umpire-device',
  '/etc/systemd/system/corosync-qdevice.service.d',
  '/etc/systemd/system/corosync-qdevice.service.d/umpire-device.conf',
  '/etc/corosync/qdevice/umpire-number',
];

export const apartFromDeviceControl = (differences: readonly string[]): string[] =>
  differences.filter((line) => !DEVICE_CONTROL.some((path) => line.includes(`${path}:`)));

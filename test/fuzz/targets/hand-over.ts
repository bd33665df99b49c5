import { readDeviceStatus, type DeviceStatus } from '../../../src/corosync/tools/umpire-device.ts';
import { mutatedText, textSeeds } from '../mutate-text.ts';
import { firstViolation, pick, type Target } from '../target.ts';

const STATUSES = textSeeds(
  [
    'number 1\nheld no\ndatabase -\nside -\n',
    'number 1002\nheld yes\ndatabase nssdb.umpire-0199a7c2-52f1-7000-8000-5f3c2e1d0a9b\nside arbiter.example.net 5410 required\n',
  ],
  ['held no\n', 'held yes\n', 'side -', 'superseded 7\n'],
);

const status: Target<string, DeviceStatus | null> = {
  name: 'device-status',
  weight: 4,
  draw: (chance) => mutatedText(pick(STATUSES.texts, chance), chance, STATUSES),
  read: readDeviceStatus,
  takes: (reading) => reading !== null,
  judge: (text, reading) =>
    reading &&
    firstViolation(
      ['not held without saying so', () => reading.isHeld || text.split('\n')[1] === 'held no'],
      ['no stored address without saying so', () => reading.address !== null || text.endsWith('\nside -\n')],
    ),
};

export const handOverTargets: readonly Target[] = [status];

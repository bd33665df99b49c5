import type { NodeCase } from '../case.ts';
import { ANY_HOST } from './any-host.ts';
import { CONFIGURATION } from './config.ts';
import { DATABASES } from './databases.ts';
import { DEVICE } from './device.ts';
import { GATE } from './gate.ts';
import { HAND_OVER } from './hand-over.ts';
import { PACKAGES } from './packages.ts';
import { REBOOT_LOCK } from './reboot-lock.ts';
import { SERVICES } from './services.ts';

export { ARBITER } from './arbiter.ts';
export { READINGS } from './readings.ts';

export const NODE: readonly NodeCase[] = [
  ...ANY_HOST,
  ...GATE,
  ...PACKAGES,
  ...DATABASES,
  ...CONFIGURATION,
  ...DEVICE,
  ...HAND_OVER,
  ...SERVICES,
  ...REBOOT_LOCK,
];

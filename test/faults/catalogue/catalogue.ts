import { fault, type Fault } from './fault.ts';
import { HOST_FAULTS } from './host-faults.ts';
import { NETWORK_FAULTS } from './network-faults.ts';
import { PEOPLE_FAULTS } from './people-faults.ts';
import { SERVICE_FAULTS } from './service-faults.ts';
import { STORE_FAULTS } from './store-faults.ts';

const sparingHosts = (faults: readonly Fault[]): Fault[] => faults.map((known) => ({ ...known, sparesHosts: true }));

/** Every fault that can hit a job. A fault added here gets its column and cells automatically. */
export const FAULTS: readonly Fault[] = [
  ...sparingHosts(SERVICE_FAULTS),
  ...NETWORK_FAULTS,
  ...HOST_FAULTS,
  ...sparingHosts(STORE_FAULTS),
  ...PEOPLE_FAULTS,
];

/** No fault, as in most operations. */
export const NO_FAULT = fault({ name: 'none', moments: ['effected'], stop: 'none', strike: () => Promise.resolve() });

/** @throws Error if no fault has this name */
export const faultNamed = (name: string): Fault => {
  const found = [...FAULTS, NO_FAULT].find((known) => known.name === name);
  if (!found) throw new Error(`there is no fault "${name}"; there are ${FAULTS.map((known) => known.name).join(', ')}`);
  return found;
};

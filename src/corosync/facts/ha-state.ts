import { listing, type Sections } from './sections.ts';

/**
 * Proxmox VE's HA manager while it holds watchdogs, or might. It is `always-armed` before pve-ha-manager 5.1.3, which can neither disarm
 * nor prints a line about fencing.
 */
export type HaState = 'armed' | 'always-armed' | 'disarmed' | 'unreadable';

const STATES: readonly (readonly [line: RegExp, state: HaState])[] = [
  [/^unreadable$/m, 'unreadable'],
  [/^fencing disarm/m, 'disarmed'],
  [/^fencing armed|^lrm \S+ \([\w ]+, watchdog active,/m, 'armed'],
  [/^(?:master|lrm) \S+ \(active,/m, 'always-armed'],
];

/** Reads `ha-manager status` (PVE::API2::HA::Status). @returns null if HA is not installed, or idle */
export const haState = (sections: Sections): HaState | null => {
  const status = listing(sections, 'ha');
  return STATES.find(([line]) => line.test(status))?.[1] ?? null;
};

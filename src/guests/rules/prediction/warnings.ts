import { titleOf, type Figures } from '../evidence/evidence.ts';
import type { Prediction } from './predict.ts';
import { isRestart } from './reasons.ts';

/** What nothing checks when a guest starts, and what may go wrong afterwards. */
export const WARNINGS = {
  memory_short: 'The guests may not fit into the memory of the remaining node, which endangers its own guests too.',
  usb_device_missing: 'A guest would start without its USB device.',
} as const;

export interface Warning {
  readonly code: keyof typeof WARNINGS;
  /** Names and figures, without words. */
  readonly subject: string;
}

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
const gib = (mib: number): string => `${(mib / 1024).toFixed(1)} GiB`;

/** Each set of nodes must hold the guests that can start nowhere else. */
const memoryWarnings = (restarting: readonly Prediction[], { freeMemory }: Figures): Warning[] => {
  const sets = new Map(restarting.map(({ targets }) => [targets.toSorted().join(', '), new Set(targets)]));
  return [...sets].flatMap(([names, nodes]): Warning[] => {
    const confined = restarting.filter(({ targets }) => targets.every((node) => nodes.has(node)));
    const needed = sum(confined.map(({ guest }) => guest.memoryMiB ?? 0));
    const free = sum(freeMemory.filter(({ node }) => nodes.has(node)).map(({ mib }) => mib));
    return needed > free ? [{ code: 'memory_short', subject: `${names}: ${gib(needed)} > ${gib(free)}` }] : [];
  });
};

/** @param predictions those of one failure */
export const warningsAbout = (predictions: readonly Prediction[], figures: Figures): Warning[] => {
  const restarting = predictions.filter(({ outcome }) => isRestart(outcome));
  const withUsb = restarting.filter(({ guest }) => guest.needs.some(({ kind, name }) => kind === 'usb' && !name));
  return [
    ...memoryWarnings(restarting, figures),
    ...withUsb.map(({ guest }): Warning => ({ code: 'usb_device_missing', subject: titleOf(guest) })),
  ];
};

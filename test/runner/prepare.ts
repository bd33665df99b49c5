import { installLab, installTools } from '../machine/packages.ts';
import { isInstalled } from '../machine/tools.ts';
import { takeOrphansDown } from './orphan-labs.ts';
import type { Need, Part } from './parts.ts';

/** Why a need cannot be met. */
export type Obstacles = ReadonlyMap<Need, string>;

/** Installs what is missing for these parts, and finds out which needs stay unmet. */
export const prepareFor = async (parts: readonly Part[], show: (line: string) => void): Promise<Obstacles> => {
  const needs = new Set(parts.flatMap((part) => part.needs));
  const obstacles = new Map<Need, string>();
  if (needs.has('tools') || needs.has('shellcheck')) {
    const obstacle = await installTools();
    if (obstacle !== null) obstacles.set('tools', obstacle);
    if (!isInstalled('shellcheck')) obstacles.set('shellcheck', 'shellcheck is not installed.');
  }
  if (needs.has('lab')) {
    await takeOrphansDown(show);
    const obstacle = await installLab();
    if (obstacle !== null) obstacles.set('lab', obstacle);
  }
  return obstacles;
};

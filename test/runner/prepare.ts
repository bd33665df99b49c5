import { installLab, installTools, toolsObstacle } from '../machine/packages.ts';
import { isInstalled } from '../machine/tools.ts';
import type { Tier } from './selection.ts';
import type { Need, Suite } from './suite.ts';

/** For each need, why it cannot be met, or null. Each resolves when its installation has ended. */
export type Obstacles = Readonly<Record<Need, Promise<string | null>>>;

/** Starts to install what these suites lack. `npm test` only looks. */
export const prepareFor = (tier: Tier, suites: readonly Suite[], show: (line: string) => void): Obstacles => {
  const needs = new Set(suites.flatMap((suite) => suite.needs));
  const tools = tier === 'quick' || needs.size === 0 ? Promise.resolve(toolsObstacle()) : installTools();
  return {
    tools,
    shellcheck: tools.then(() => (isInstalled('shellcheck') ? null : 'shellcheck is not installed.')),
    // apt runs only once at a time.
    lab: tools.then(() => (needs.has('lab') ? installLab(show) : null)),
  };
};

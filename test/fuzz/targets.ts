import type { Target } from './target.ts';
import { certificateTargets } from './targets/certificates.ts';
import { confTargets } from './targets/conf.ts';
import { drainTargets } from './targets/drain.ts';
import { echoTargets } from './targets/echoes.ts';
import { factTargets } from './targets/facts.ts';
import { firewallTargets } from './targets/firewall.ts';
import { guestTargets } from './targets/guests.ts';
import { handOverTargets } from './targets/hand-over.ts';
import { inventoryTargets } from './targets/inventory.ts';
import { journalTargets } from './targets/journals.ts';
import { lineTargets } from './targets/lines.ts';
import { permitTargets } from './targets/permits.ts';
import { probeTargets } from './targets/probe.ts';
import { settingsTargets } from './targets/settings.ts';
import { toolTargets } from './targets/tools.ts';
import { voteStateTargets } from './targets/vote-state.ts';
import { workbookTargets } from './targets/workbooks.ts';

/** Every reader of untrusted input. */
export const TARGETS: readonly Target[] = [
  ...toolTargets,
  ...confTargets,
  ...factTargets,
  ...probeTargets,
  ...firewallTargets,
  ...lineTargets,
  ...journalTargets,
  ...guestTargets,
  ...drainTargets,
  ...handOverTargets,
  ...certificateTargets,
  ...voteStateTargets,
  ...inventoryTargets,
  ...settingsTargets,
  ...echoTargets,
  ...permitTargets,
  ...workbookTargets,
];

/** @throws Error if no target has that name */
export const targetNamed = (name: string): Target => {
  const target = TARGETS.find((candidate) => candidate.name === name);
  if (target === undefined)
    throw new Error(`no reader ${name}; there are ${TARGETS.map((one) => one.name).join(', ')}`);
  return target;
};

/** How many of all inputs each reader gets, by its weight. */
export const sharesOf = (targets: readonly Target[], inputs: number): readonly (readonly [Target, number])[] => {
  const total = targets.reduce((sum, { weight }) => sum + weight, 0);
  return targets.map((target) => [target, Math.ceil((inputs * target.weight) / total)]);
};

import type { Action } from '../../kernel/action.ts';
import type { ArbiterProbe, InstalledFiles } from './arbiter-probe.ts';
import { metIf, unknown, type Check, type CheckVerdict } from './check.ts';
import { byRunning } from './fixes.ts';

interface Seen {
  readonly probe: Pick<ArbiterProbe, 'guard' | 'restorer' | 'restorerRuns'>;
  /** The test of any of its qnetds, which updates the files of the whole host. */
  readonly update: Action;
}

/** The evidence is what `dueAfter` needs: other files may be those of an earlier version, but current ones must work. */
const filesVerdict = (files: InstalledFiles | null, works: boolean, update: Action, problem: string): CheckVerdict => {
  if (files === null) return unknown({ why: 'the files could not be read' });
  const { digest, isCurrent } = files;
  return metIf(isCurrent && works, byRunning(update, problem), { files: digest, mayBeOlder: !isCurrent });
};

export const BOOT_GUARD_CURRENT: Check<Seen> = {
  code: 'boot_guard_current',
  check: ({ probe, update }) =>
    filesVerdict(probe.guard, true, update, 'The boot guard is missing, was changed, or is that of another version.'),
};

/** Only for an arbiter that has a firewall or a redirect. */
export const RULES_COME_BACK: Check<Seen> = {
  code: 'rules_come_back',
  check: ({ probe, update }) =>
    filesVerdict(probe.restorer, probe.restorerRuns, update, 'umpire-rules.timer is missing, stopped or outdated.'),
};

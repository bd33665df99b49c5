import { error, type Finding } from '../../kernel/finding.ts';
import { section, type Sections } from './sections.ts';

/** A line of `unit-needs.sh` or `start-needs.sh`. */
export interface StartObstacle {
  readonly kind: string;
  /** What is wrong, in the words of the host; may be empty. */
  readonly detail: string;
}

const MAX_OBSTACLES = 8;
const MAX_DETAIL = 250;

/** A restricted node runs a script without the section until the new one is signed, and so has none. */
export const startObstaclesIn = (sections: Sections, name: string): readonly StartObstacle[] =>
  section(sections, name)
    .stdout.split('\n', MAX_OBSTACLES)
    .filter(Boolean)
    .map((line) => {
      const [kind = '', ...words] = line.slice(0, MAX_DETAIL).split(' ');
      return { kind, detail: words.join(' ').replaceAll(/[\p{Cc}\u2028\u2029]/gu, ' ') };
    });

/** For the obstacles of `unit-needs.sh`, which no job of Umpire removes. */
const CURES: ReadonlyMap<string, string> = new Map([
  [
    'program-missing',
    'Put the file back, or reinstall its package, which "dpkg -S" with its name shows. That may restart the daemon.',
  ],
  [
    'environment-missing',
    'Create the file, or remove that line from the unit or its drop-in and run "systemctl daemon-reload".',
  ],
  [
    'options-changed',
    'Undo that change in /etc/default or in the unit. If it is meant, restart the daemon yourself while all nodes are online, on one host at a time.',
  ],
]);

/** @returns null if it is no obstacle of a unit */
export const describeUnitObstacle = (unit: string, { kind, detail }: StartObstacle): string | null =>
  CURES.has(kind) ? `${unit} might not start again, because ${detail}. ${CURES.get(kind)}` : null;

/** Why a job must not end a daemon (invariant 52). */
export const startFindings = (subject: string, unit: string, obstacles: readonly StartObstacle[] = []): Finding[] =>
  obstacles.flatMap((obstacle) => {
    const detail = describeUnitObstacle(unit, obstacle);
    return detail === null ? [] : error('might_not_start', subject, { detail });
  });

export const DEVICE_UNIT = 'corosync-qdevice.service';

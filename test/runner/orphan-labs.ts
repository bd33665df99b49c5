import { readFileSync } from 'node:fs';
import { Lab } from '../lab/lab.ts';
import { labsThatAreUp } from '../machine/packages.ts';

/** Suites name their labs after themselves and their process (lab/own-lab.ts, e2e/run.ts, faults/run.ts, chaos/run.ts, run-suite.ts). */
const OWNED = /^(?:spec|e2e|once|faults|chaos)(?<pid>\d+)(?:l[\da-z]+)?$/;

/** The labs whose suite was killed before it could remove them. */
export const orphansAmong = (labs: readonly string[], isAlive: (pid: number) => boolean): string[] =>
  labs.filter((lab) => {
    const pid = OWNED.exec(lab)?.groups?.pid;
    return pid !== undefined && !isAlive(Number(pid));
  });

/** Whether the process exists and is not a zombie. */
export const isAlive = (pid: number): boolean => {
  try {
    return runs(readFileSync(`/proc/${pid}/stat`, 'utf8'));
  } catch {
    return false;
  }
};

/**
 * Whether a process in this state is alive; Z and X mean dead.
 * @param stat `/proc/PID/stat`, see proc(5): the state follows the name, which may contain brackets
 */
export const runs = (stat: string): boolean => !'ZX'.includes(stat.charAt(stat.lastIndexOf(')') + 2));

/** Removes the labs of killed suites, and no others. */
export const takeOrphansDown = async (show: (line: string) => void): Promise<void> => {
  for (const lab of orphansAmong(labsThatAreUp(), isAlive)) {
    show(`taking down ${lab}, the lab of a suite that was killed`);
    await Lab.down(lab);
  }
};

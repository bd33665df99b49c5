import { digestsOf, type Files } from './digest.ts';
import { dueOf, unfixedFailure, type Release, type Run } from './history.ts';
import { sideBySide } from './side-by-side.ts';
import type { Suite } from './suite.ts';

/** How long the runner takes for these suites if their estimates hold: its own scheduling, on a clock that jumps. */
export const plannedMinutes = async (suites: readonly Suite[], cores: number): Promise<number> => {
  const running: { readonly endsAt: number; readonly end: () => void }[] = [];
  let now = 0;
  const run = ({ minutes }: Suite): Promise<void> =>
    new Promise((end) => void running.push({ endsAt: now + minutes, end }));
  const done = sideBySide(suites, cores, (suite) => suite.cores, run);
  const takeNext = () => running.sort((one, other) => one.endsAt - other.endsAt).shift();
  for (let next = takeNext(); next !== undefined; next = takeNext()) {
    now = next.endsAt;
    next.end();
    await new Promise(setImmediate);
  }
  await done;
  return Math.ceil(now);
};

/** A suite with the time of all the passes that it still needs. */
export interface Planned extends Suite {
  /** Set if it is due because of a failure. */
  readonly note?: string;
}

/** The suites of a release that are due. */
export const dueSuites = (
  suites: readonly Suite[],
  files: Files,
  release: Release,
  history: readonly Run[],
): Planned[] =>
  suites.flatMap((suite) => {
    const digests = digestsOf(suite, files);
    const failure = unfixedFailure(suite, digests, history);
    if (failure) return { ...suite, minutes: 0, note: `needs a fix first: ${failure.log}` };
    const { passes, slice } = dueOf(suite, digests, release, history);
    const notes = [
      passes > 1 && `${passes} passes after a broken promise`,
      slice !== release.slice && `slice ${slice}, which failed`,
    ];
    return passes === 0 ? [] : { ...suite, minutes: passes * suite.minutes, note: notes.filter(Boolean).join(', ') };
  });

/** One line for each suite, in starting order. */
export const planTable = (suites: readonly Planned[]): string[] => {
  const width = Math.max('SUITE'.length, ...suites.map(({ name }) => name.length));
  const row = (name: string, minutes: string, cores: string, note = ''): string =>
    `${name.padEnd(width)}  ${minutes.padStart(7)}  ${cores.padStart(5)}  ${note}`.trimEnd();
  const rows = suites.map(({ name, minutes, cores, note }) => row(name, minutes.toFixed(1), cores.toFixed(2), note));
  return rows.length === 0 ? [] : [row('SUITE', 'MINUTES', 'CORES'), ...rows, ''];
};

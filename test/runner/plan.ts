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

/** One line for each suite, in starting order. */
export const planTable = (suites: readonly Suite[]): string[] => {
  const width = Math.max('SUITE'.length, ...suites.map(({ name }) => name.length));
  const row = (name: string, minutes: string, cores: string): string =>
    `${name.padEnd(width)}  ${minutes.padStart(7)}  ${cores.padStart(5)}`;
  const rows = suites.map(({ name, minutes, cores }) => row(name, minutes.toFixed(1), cores.toFixed(2)));
  return [row('SUITE', 'MINUTES', 'CORES'), ...rows, ''];
};

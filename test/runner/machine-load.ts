import { cpus } from 'node:os';

/** Measured for the whole machine, because the hosts of a lab are not our children. */
const machineMs = (): { readonly busy: number; readonly all: number } => {
  const times = cpus().map((cpu) => cpu.times);
  const busy = times.reduce((sum, { user, nice, sys, irq }) => sum + user + nice + sys + irq, 0);
  return { busy, all: times.reduce((sum, { idle }) => sum + idle, busy) };
};

/** Since the measurement began. */
export interface Load {
  readonly percent: () => number;
  /** Also says how long it has been. */
  readonly describe: () => string;
}

export const measureLoad = (): Load => {
  const [begun, before] = [performance.now(), machineMs()];
  const minutes = (ms: number): string => (ms / 60_000).toFixed(1);
  const busyMs = (): number => machineMs().busy - before.busy;
  const percent = (): number => Math.min(100, Math.round((100 * busyMs()) / Math.max(1, machineMs().all - before.all)));
  const describe = (): string =>
    `${minutes(performance.now() - begun)} minutes, in which the machine was ${percent()} % busy (${minutes(busyMs())} processor minutes, other programs included)`;
  return { percent, describe };
};

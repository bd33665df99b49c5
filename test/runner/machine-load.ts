import { cpus } from 'node:os';

/** Measured for the whole machine, because the hosts of a lab are not our children. */
const machineMs = (): { readonly busy: number; readonly all: number } => {
  const times = cpus().map((cpu) => cpu.times);
  const busy = times.reduce((sum, { user, nice, sys, irq }) => sum + user + nice + sys + irq, 0);
  return { busy, all: times.reduce((sum, { idle }) => sum + idle, busy) };
};

/** @returns a function that says how long it has been since this call, and how busy the machine was */
export const measureLoad = (): (() => string) => {
  const [begun, before] = [performance.now(), machineMs()];
  const minutes = (ms: number): string => (ms / 60_000).toFixed(1);
  return () => {
    const now = machineMs();
    const busy = now.busy - before.busy;
    const percent = Math.round((100 * busy) / Math.max(1, now.all - before.all));
    return `${minutes(performance.now() - begun)} minutes, in which the machine was ${percent} % busy (${minutes(busy)} processor minutes, other programs included)`;
  };
};

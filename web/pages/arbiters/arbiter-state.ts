import { useFleet } from '../../service/fleet.tsx';
import { type Finding, type Instance } from '../../service/umpire.ts';
import type { StateName } from '../../words/terms.ts';

const WORST_FIRST = ['unreachable', 'degraded', 'unknown'] as const;

/** @returns the state of some qnetd instances, which is `ok` only while the service vouches for all of them */
export const useInstanceStates = () => {
  const { value, isStale } = useFleet();
  return (instances: readonly Instance[]): { state: StateName; findings: Finding[] } => {
    const running = instances.filter(({ state }) => state === 'prepared');
    if (running.length === 0) return { state: 'unprepared', findings: [] };
    if (isStale || !value?.arbiters) return { state: 'unknown', findings: [] };
    const troubled = value.arbiters.notOk.filter(({ instanceId }) => running.some(({ id }) => id === instanceId));
    const state = WORST_FIRST.find((bad) => troubled.some((one) => one.state === bad)) ?? 'ok';
    return { state, findings: troubled[0]?.findings ?? [] };
  };
};

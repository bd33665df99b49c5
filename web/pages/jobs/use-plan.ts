import { useEffect, useState } from 'preact/hooks';
import type { Job, NewJob, Plan } from '../../service/umpire.ts';

/** Where a plan comes from, and what starts it. */
export interface Planner {
  plan(request: NewJob, options: { signal?: AbortSignal }): Promise<Plan>;
  start(request: NewJob & { confirmed: Plan['outline'] }): Promise<Job>;
}

/** Planning logs in to the hosts, so it happens only when the request changes or the user asks. @param request null until it is complete */
export const usePlan = (planner: Planner, request: NewJob | null, round: number) => {
  const keyOf = (asked: NewJob | null): string => JSON.stringify([asked, round]);
  const key = keyOf(request);
  const [answer, setAnswer] = useState<{ key?: string; plan?: Plan; error?: unknown }>({});
  /** A form calls this before it changes the request, so that it can show a refusal at its fields. */
  const read = async (asked: NewJob, signal?: AbortSignal): Promise<void> =>
    setAnswer({ key: keyOf(asked), plan: await planner.plan(asked, { signal }) });
  useEffect(() => {
    const stop = new AbortController();
    if (request && answer.key !== key)
      read(request, stop.signal).catch((error: unknown) => stop.signal.aborted || setAnswer({ key, error }));
    return () => stop.abort();
  }, [key]);
  return { ...answer, isCurrent: answer.key === key, read };
};

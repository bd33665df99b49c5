import { loadRarePages } from '../../frame/load-rare-pages.ts';
import { Waiting } from '../../parts/findings.tsx';
import { useLive, useOnce, type Live } from '../../service/live.ts';
import { serviceNow } from '../../service/time.ts';
import { umpire, type RebootLock } from '../../service/umpire.ts';
import { iso } from '../../words/format.ts';

export const useHeldLock = (clusterId: string): Live<RebootLock | undefined> =>
  useLive(
    async (options) => {
      const { items } = await umpire.rebootLocks.list({ clusterId, from: iso(serviceNow()) }, options);
      return items.find(({ endedAt }) => endedAt === null);
    },
    [clusterId],
  );

/** A lock is rare, so its section is loaded with the rare pages. */
const LoadedSection = (props: { lock: RebootLock; isStale: boolean }) => {
  const { value: rare, error } = useOnce(loadRarePages, []);
  return rare ? <rare.LockSection {...props} /> : <Waiting error={error} />;
};

export const HeldLock = ({ of: { value, error, isStale } }: { of: Live<RebootLock | undefined> }) => {
  if (value) return <LoadedSection lock={value} isStale={isStale} />;
  return error === undefined ? null : <Waiting error={error} />;
};

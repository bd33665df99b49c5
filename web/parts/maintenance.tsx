import { useLive } from '../service/live.ts';
import { isMsp } from '../service/session.ts';
import { serviceNow } from '../service/time.ts';
import { umpire, type Cluster, type MaintenanceWindow } from '../service/umpire.ts';
import { dayAndTime, iso, reasonOf } from '../words/format.ts';
import { t } from '../words/translate.ts';
import { Action } from './action.tsx';

const REBOOT_MS = 30 * 60_000;
/** How far our idea of the service's time can be off. */
const MARGIN_MS = 3_000;

type About = { readonly clusterId: string } | { readonly arbiterId: string };

export const announceReboot = (about: About): Promise<unknown> => {
  const now = serviceNow();
  return umpire.maintenanceWindows.create({ ...about, from: iso(now), to: iso(now + REBOOT_MS), reason: t('Reboot') });
};

/** Its own, those of its customer as a whole, and those of its arbiter. */
export const windowsOf = async ({ id, customerId, arbiterId }: Cluster): Promise<MaintenanceWindow[]> => {
  const [own, ...wider] = await Promise.all(
    [{ clusterId: id }, { customerId }, ...(isMsp() ? [{ arbiterId }] : [])].map((about) =>
      umpire.maintenanceWindows.list(about),
    ),
  );
  return [...(own?.items ?? []), ...wider.flatMap(({ items }) => items.filter(({ clusterId }) => clusterId === null))];
};

export const useOpenWindows = (read: () => Promise<MaintenanceWindow[]>, key: unknown): MaintenanceWindow[] => {
  const { value = [] } = useLive(read, [key], { everyMs: 60_000 });
  const soon = serviceNow() + MARGIN_MS;
  return value.filter(({ from, to }) => Date.parse(from) <= soon && Date.parse(to) > soon);
};

/** @param subjectId the cluster or arbiter of the page. A window that covers more cannot be ended from here. */
export const OpenWindows = ({ of: windows, subjectId }: { of: readonly MaintenanceWindow[]; subjectId: string }) => (
  <div class="stack" role="status">
    {windows.map((window) => (
      <p class="sheet call busy bar">
        <strong>
          {t('Maintenance until {time}: {reason}.', { time: dayAndTime(window.to), reason: reasonOf(window) })}
        </strong>
        {window.stopsCluster
          ? t('Until then, even lost quorum raises no alert.')
          : t('Lost quorum still raises an alert.')}
        {(window.clusterId ?? window.arbiterId) === subjectId && (
          <Action needs="operate" class="end" run={() => umpire.maintenanceWindows.delete(window)}>
            {t('End it')}
          </Action>
        )}
      </p>
    ))}
  </div>
);

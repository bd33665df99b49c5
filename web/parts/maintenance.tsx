import { loadRarePages } from '../frame/load-rare-pages.ts';
import { useLive, useOnce } from '../service/live.ts';
import { isMsp } from '../service/session.ts';
import { serviceNow } from '../service/time.ts';
import { umpire, type Cluster, type MaintenanceWindow, type Vote } from '../service/umpire.ts';
import { iso } from '../words/format.ts';
import { t } from '../words/translate.ts';
import { Waiting } from './findings.tsx';

const REBOOT_MS = 30 * 60_000;
/** How far our idea of the service's time can be off. */
const MARGIN_MS = 3_000;

type About = { readonly clusterId: string } | { readonly arbiterId: string };

export const announceReboot = (about: About): Promise<unknown> => {
  const now = serviceNow();
  return umpire.maintenanceWindows.create({ ...about, from: iso(now), to: iso(now + REBOOT_MS), reason: t('Reboot') });
};

/** Those that are not over. */
export const windowsAbout = async (about: About | { readonly customerId: string }): Promise<MaintenanceWindow[]> =>
  (await umpire.maintenanceWindows.list({ ...about, from: iso(serviceNow() + MARGIN_MS) })).items;

/** Its own, those of its customer as a whole, and those of its arbiter. */
export const windowsOf = async ({ id, customerId, arbiterId }: Cluster): Promise<MaintenanceWindow[]> => {
  const all = await Promise.all([{ customerId }, ...(isMsp() ? [{ arbiterId }] : [])].map(windowsAbout));
  return all.flat().filter(({ clusterId }) => (clusterId ?? id) === id);
};

export const hasBegun = ({ from }: MaintenanceWindow): boolean => Date.parse(from) <= serviceNow() + MARGIN_MS;

/** Whether a window has announced what is wrong with the vote, so that there is nothing to do. */
export const useIsAnnounced = (cluster: Cluster | undefined, vote: Vote | undefined): boolean => {
  const read = async (): Promise<boolean> => {
    if (!cluster || !vote?.diagnosis) return false;
    const { items } = await umpire.clusters.list({ customerId: cluster.customerId, name: cluster.name });
    return items.some((one) => one.id === cluster.id && one.vote?.isAnnounced);
  };
  const following = { clusterId: cluster?.id, whenStale: () => false };
  return useLive(read, [cluster?.name, vote?.state, vote?.diagnosis?.key], following).value ?? false;
};

export interface WindowsProps {
  readonly of: readonly MaintenanceWindow[];
  /** The cluster or arbiter of the page. A window that covers more cannot be ended from here. */
  readonly subjectId: string;
}

const LoadedBars = (props: WindowsProps) => {
  const { value: rare, error } = useOnce(loadRarePages, []);
  return rare ? <rare.WindowBars {...props} /> : <Waiting error={error} />;
};

export const Windows = (props: WindowsProps) => (
  <div class="stack" role="status">
    {props.of.length > 0 && <LoadedBars {...props} />}
  </div>
);

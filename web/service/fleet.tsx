import { createContext, type ComponentChildren } from 'preact';
import { useContext } from 'preact/hooks';
import { useLive, type Live } from './live.ts';
import { staleSummary } from './stale.ts';
import { firstOf, umpire, type Approval, type FleetSummary, type Incident } from './umpire.ts';

const UNREAD = { value: undefined, error: undefined, isStale: false };
const Fleet = createContext<Live<FleetSummary>>(UNREAD);
const Incidents = createContext<Live<Incident[]>>(UNREAD);

/** All of them, because the newest warnings must not push out what is critical. */
const readOpenIncidents = async (options: { signal: AbortSignal }): Promise<Incident[]> =>
  (await firstOf(Infinity, (page) => umpire.incidents.list({ state: 'open', ...page }, options))).items;

/** Reads the summary of the fleet and its open incidents once for the menu and the page, so that they always agree. */
export const WithFleet = ({ children }: { children: ComponentChildren }) => {
  const summary = useLive((options) => umpire.fleet.summary(options), [], {
    whenStale: staleSummary,
  });
  const incidents = useLive(readOpenIncidents, []);
  return (
    <Fleet.Provider value={summary}>
      <Incidents.Provider value={incidents}>{children}</Incidents.Provider>
    </Fleet.Provider>
  );
};

export const useFleet = (): Live<FleetSummary> => useContext(Fleet);

export const useAwaitedApprovals = (): Approval[] =>
  useLive((options) => umpire.approvals.list({ state: 'awaiting' }, options), []).value?.items ?? [];

export const useOpenIncidents = (): Live<Incident[]> => useContext(Incidents);

import { createContext, type ComponentChildren } from 'preact';
import { useContext } from 'preact/hooks';
import { useLive, type Live } from './live.ts';
import { staleSummary } from './stale.ts';
import { umpire, type FleetSummary } from './umpire.ts';

const Fleet = createContext<Live<FleetSummary>>({ value: undefined, error: undefined, isStale: false });

/** Reads the summary of the fleet once for the menu and the page, so that they always agree. */
export const WithFleet = ({ children }: { children: ComponentChildren }) => {
  const summary = useLive((options) => umpire.fleet.summary(options), [], {
    on: ['vote', 'cluster', 'arbiter', 'job', 'alert'],
    whenStale: staleSummary,
  });
  return <Fleet.Provider value={summary}>{children}</Fleet.Provider>;
};

export const useFleet = (): Live<FleetSummary> => useContext(Fleet);

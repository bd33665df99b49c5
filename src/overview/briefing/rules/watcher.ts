import { MINUTE_MS, type Instant } from '../../../kernel/time.ts';

export const WATCHER_STATES = ['heartbeat', 'metrics', 'failing', 'unknown', 'none'] as const;

/** Whether anything would notice that Umpire has stopped. */
export interface Watcher {
  readonly state: (typeof WATCHER_STATES)[number];
  readonly problem: string | null;
}

export interface Signs {
  readonly hasHeartbeatUrl: boolean;
  /** Only a worker sends beats, and it may have other settings than this process. */
  readonly isWorker: boolean;
  readonly lastBeat: { readonly isGood: boolean; readonly problem: string | null } | null;
  readonly scrapedAt: Instant | null;
}

/** Prometheus itself takes a series for gone after this time. */
const SCRAPED_WITHIN_MS = 5 * MINUTE_MS;

export const watcherOf = ({ hasHeartbeatUrl, isWorker, lastBeat, scrapedAt }: Signs, now: Instant): Watcher => {
  if (lastBeat) return { state: lastBeat.isGood ? 'heartbeat' : 'failing', problem: lastBeat.problem };
  if (scrapedAt !== null && Math.abs(now - scrapedAt) <= SCRAPED_WITHIN_MS) return { state: 'metrics', problem: null };
  return { state: hasHeartbeatUrl || !isWorker ? 'unknown' : 'none', problem: null };
};

import { Injectable } from '@nestjs/common';
import { warning, type Finding } from '../../kernel/finding.ts';
import { DAY_MS, MINUTE_MS, plus, type Instant } from '../../kernel/time.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import type { Transaction } from '../../platform/database/database.ts';
import { RecentHistoryStore } from '../store/recent-history.store.ts';
import { VotesStore } from '../store/votes.store.ts';
import type { NewTransition } from './state-change.ts';

/** For each cluster. An outage takes about four. */
export const DAILY_TRANSITIONS = 200;
/** Beyond that number, a state stays in the history only if it has lasted this long. */
const LASTING_MS = 10 * MINUTE_MS;
/** Larger findings lose their parameters, and the end of their messages. */
const MAX_FINDINGS_CHARACTERS = 16 * 1024;
const SHORT_MESSAGE_CHARACTERS = 200;

/**
 * Stores the history of votes, which is kept for years. While a vote keeps changing beyond its daily number, the history has one stretch
 * `unknown`, followed by the present state. So it never claims a vote that was not there.
 */
@Injectable()
export class RecordHistory {
  constructor(
    private readonly votes: VotesStore,
    private readonly recent: RecentHistoryStore,
  ) {}

  /** @returns the clusters whose change only replaced their last transition */
  async run(tx: Transaction, transitions: readonly NewTransition[], now: Instant): Promise<ReadonlySet<string>> {
    const byCluster = Map.groupBy(transitions, ({ clusterId }) => clusterId);
    const replaced = new Set<string>();
    for (const clusterId of await this.recent.withAtLeast(
      tx,
      [...byCluster.keys()],
      DAILY_TRANSITIONS,
      plus(now, -DAY_MS),
    )) {
      const own = byCluster.get(clusterId) ?? [];
      const newest = own.at(-1);
      if (!newest) continue;
      const present = { ...newest, from: 'unknown' } as const;
      const [last, beforeLast] = await this.recent.lastTwo(tx, clusterId);
      const isFlapping = beforeLast?.findings.some(({ code }) => code === 'vote_flapping');
      if (last && isFlapping && newest.at - last.at < LASTING_MS) {
        await this.recent.delete(tx, last.id);
        replaced.add(clusterId);
        byCluster.set(clusterId, [present]);
      } else byCluster.set(clusterId, [...own.slice(0, -1), flapping(newest), present]);
    }
    await this.votes.insertTransitions(tx, [...byCluster.values()].flat().map(rowOf));
    return replaced;
  }
}

const flapping = (transition: NewTransition): NewTransition => ({
  ...transition,
  to: 'unknown',
  presence: 'unknown',
  findings: [warning('vote_flapping', 'service', { max: DAILY_TRANSITIONS })],
});

const rowOf = ({ findings, ...transition }: NewTransition) => ({
  id: randomUUIDv7(),
  ...transition,
  findings: JSON.stringify(findings).length > MAX_FINDINGS_CHARACTERS ? findings.map(brief) : findings,
});

const brief = ({ message, ...finding }: Finding): Finding => ({
  ...finding,
  message: message.length > SHORT_MESSAGE_CHARACTERS ? `${message.slice(0, SHORT_MESSAGE_CHARACTERS)}…` : message,
  params: typeof finding.params['reason'] === 'string' ? { reason: finding.params['reason'] } : {},
});

import { Injectable } from '@nestjs/common';
import { warning, type Finding } from '../../kernel/finding.ts';
import { DAY_MS, plus, type Instant } from '../../kernel/time.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import type { Transaction } from '../../platform/database/database.ts';
import { LASTING_MS } from '../store/events/cluster-events.store.ts';
import { HistoryStore } from '../store/history.store.ts';
import { correctedHistory, type Corrections } from '../rules/events/corrected-history.ts';
import type { VoteTransition } from '../store/vote.entity.ts';

export type NewTransition = Omit<VoteTransition, 'id'>;

/** For each cluster. An outage takes about four. */
const DAILY_TRANSITIONS = 200;
/** Larger findings lose their parameters, and the end of their messages. */
const MAX_FINDINGS_CHARACTERS = 16 * 1024;
const SHORT_MESSAGE_CHARACTERS = 200;

/**
 * Stores the history of votes, which is kept for years. While a vote keeps changing beyond its daily number, the history has one stretch
 * `unknown`, followed by the present state. So it never claims a vote that was not there.
 */
@Injectable()
export class RecordHistory {
  constructor(private readonly history: HistoryStore) {}

  /** @returns the clusters whose change only replaced their last transition */
  async run(tx: Transaction, transitions: readonly NewTransition[], now: Instant): Promise<ReadonlySet<string>> {
    const byCluster = Map.groupBy(transitions, ({ clusterId }) => clusterId);
    const replaced = new Set<string>();
    const busy = await this.history.withAtLeast(tx, [...byCluster.keys()], DAILY_TRANSITIONS, plus(now, -DAY_MS));
    for (const clusterId of busy) {
      const own = byCluster.get(clusterId) ?? [];
      const newest = own.at(-1);
      if (!newest) continue;
      const present = { ...newest, from: 'unknown' } as const;
      const [last, beforeLast] = await this.history.lastTwo(tx, clusterId);
      const isFlapping = beforeLast?.findings.some(({ code }) => code === 'vote_flapping');
      if (last && isFlapping && newest.at - last.at < LASTING_MS) {
        await this.history.delete(tx, last.id);
        replaced.add(clusterId);
        byCluster.set(clusterId, [present]);
      } else byCluster.set(clusterId, [...own.slice(0, -1), flapping(newest), present]);
    }
    await this.history.insert(tx, [...byCluster.values()].flat().map(rowOf));
    return replaced;
  }

  /**
   * Makes the history agree with the corrected events. What Umpire saw is only marked as corrected, and never deleted.
   * @returns whether it has changed anything
   */
  async correct(tx: Transaction, clusterId: string, since: Instant, by: Corrections, now: Instant): Promise<boolean> {
    const stored = await this.history.since(tx, clusterId, since);
    const seen = stored.filter(({ learnedAt }) => !learnedAt);
    const [first] = stored;
    if (!first || seen.some(({ findings }) => findings.some(({ code }) => code === 'vote_flapping'))) return false;
    const asChanges = [first, ...seen.filter((one) => one !== first)].map(({ at, to, presence, findings }) => ({
      from: at,
      state: to,
      presence,
      findings,
    }));
    const changes = correctedHistory(asChanges, by);
    if (changes.length > DAILY_TRANSITIONS * Math.ceil((now - since + 1) / DAY_MS)) return false;
    const wanted = changes.map(({ from: at, state: to, presence, findings }, index) => {
      const from = changes[index - 1]?.state ?? first.from;
      return { ...first, id: randomUUIDv7(), at, from, to, presence, findings, learnedAt: now };
    });
    const inForce = stored.filter(({ correctedAt }) => !correctedAt);
    const [wantedKeys, keysInForce] = [new Set(wanted.map(keyOf)), new Set(inForce.map(keyOf))];
    const wrong = inForce.filter((one) => !wantedKeys.has(keyOf(one)));
    const missing = wanted.filter((one) => !keysInForce.has(keyOf(one)));
    for (const { id, learnedAt } of wrong)
      await (learnedAt ? this.history.delete(tx, id) : this.history.markCorrected(tx, id, now));
    await this.history.insert(tx, missing);
    return wrong.length + missing.length > 0;
  }
}

const keyOf = ({ at, from, to, presence }: VoteTransition): string => [at, from, to, presence].join();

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

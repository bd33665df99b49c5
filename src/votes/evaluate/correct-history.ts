import { Injectable } from '@nestjs/common';
import { DAY_MS, type Instant } from '../../kernel/time.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import type { Transaction } from '../../platform/database/database.ts';
import { correctedHistory, type Corrections } from '../rules/events/corrected-history.ts';
import { RecentHistoryStore } from '../store/recent-history.store.ts';
import type { VoteTransition } from '../store/vote.entity.ts';
import { VotesStore } from '../store/votes.store.ts';
import { DAILY_TRANSITIONS } from './record-history.ts';

const keyOf = ({ at, from, to, presence }: VoteTransition): string => [at, from, to, presence].join();

/** Makes the vote history agree with the corrected events. What Umpire saw is only marked as corrected, and never deleted. */
@Injectable()
export class CorrectHistory {
  constructor(
    private readonly votes: VotesStore,
    private readonly recent: RecentHistoryStore,
  ) {}

  /** @returns whether it has changed anything */
  async run(tx: Transaction, clusterId: string, since: Instant, by: Corrections, now: Instant): Promise<boolean> {
    const stored = await this.recent.since(tx, clusterId, since);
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
      await (learnedAt ? this.recent.delete(tx, id) : this.recent.markCorrected(tx, id, now));
    await this.votes.insertTransitions(tx, missing);
    return wrong.length + missing.length > 0;
  }
}

import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import { In } from 'typeorm';
import type { Session, Transaction } from '../platform/database/database.ts';
import type { Labels } from './rules/receivers/format.ts';
import { SentLabels } from './sent-labels.entity.ts';

/** The methods take no scope, because callers have found the webhook before. */
@Injectable()
export class SentLabelsStore {
  /** By the key of the problem. */
  async find(session: Session, webhookId: string, keys: readonly string[]): Promise<ReadonlyMap<string, Labels>> {
    const rows = await session.manager.findBy(SentLabels, { webhookId, dedupKey: In(keys) });
    return new Map(rows.map(({ dedupKey, labels }) => [dedupKey, labels]));
  }

  /** @param sent by the key of the problem; null for one that is no longer open */
  async store(tx: Transaction, webhookId: string, sent: ReadonlyMap<string, Labels | null>): Promise<void> {
    const stored = await this.find(tx, webhookId, [...sent.keys()]);
    for (const [dedupKey, labels] of sent) {
      if (isDeepStrictEqual(labels, stored.get(dedupKey) ?? null)) continue;
      if (labels === null) await tx.manager.delete(SentLabels, { webhookId, dedupKey });
      else await tx.manager.upsert(SentLabels, { webhookId, dedupKey, labels }, ['webhookId', 'dedupKey']);
    }
  }

  async deleteOf(tx: Transaction, webhookId: string): Promise<void> {
    await tx.manager.delete(SentLabels, { webhookId });
  }
}

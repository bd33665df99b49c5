import { Injectable } from '@nestjs/common';
import { canonicalJson, leafText } from './rules/leaf.ts';
import { consistencyRanges, inclusionRanges, type LeafRange } from './rules/merkle.ts';
import { Database } from '../platform/database/database.ts';
import type { Scope } from '../kernel/scope.ts';
import { invalid, notFound, forbidden } from '../kernel/refusal.ts';
import { AuditStore } from './audit.store.ts';
import { AuditTreeStore } from './audit-tree.store.ts';
import { AuditCheckpoints } from './checkpoints.ts';
import { isWithheld } from './rules/withheld.ts';

/** Proves that an event is in the log, and that the log has only grown. */
@Injectable()
export class Prove {
  constructor(
    private readonly database: Database,
    private readonly audit: AuditStore,
    private readonly tree: AuditTreeStore,
    private readonly checkpoints: AuditCheckpoints,
  ) {}

  /**
   * @param asked the size of the tree; by default that of the log
   * @throws a problem: 404 for an event outside the scope, 403 for one that quotes the provider, 400 for a size that does not include it
   */
  async inclusion(scope: Scope, eventId: string, asked: number | undefined) {
    const event = await this.audit.find(this.database.read, scope, eventId);
    if (!event) throw notFound('event');
    if (isWithheld(scope, event))
      throw forbidden('forbidden', {
        detail: 'This event has a reason that only the provider can read. Its proof would show it.',
      });
    const size = await this.sizeOf(asked, event.seq + 1);
    const actor = canonicalJson(event.actor);
    const data = canonicalJson(event.data);
    const { rootHash, text } = await this.checkpoints.at(size);
    return {
      eventId,
      seq: event.seq,
      size,
      leaf: leafText({ ...event, actor, data }),
      leafHash: event.leafHash,
      hashes: await this.heads(inclusionRanges(event.seq, size)),
      rootHash,
      checkpoint: text,
    };
  }

  /** @throws a problem: 400 for sizes larger than the log, or in the wrong order */
  async consistency(from: number, asked: number | undefined) {
    const to = await this.sizeOf(asked, from);
    const older = await this.checkpoints.at(from);
    const newer = await this.checkpoints.at(to);
    return {
      from,
      to,
      fromRootHash: older.rootHash,
      toRootHash: newer.rootHash,
      hashes: await this.heads(consistencyRanges(from, to)),
      checkpoint: newer.text,
    };
  }

  private async sizeOf(asked: number | undefined, least: number): Promise<number> {
    const most = await this.tree.size(this.database.read);
    const size = asked ?? most;
    if (size < least || size > most) throw invalid('invalid_size', { most, least });
    return size;
  }

  private async heads(ranges: readonly LeafRange[]): Promise<string[]> {
    const heads: string[] = [];
    for (const range of ranges) heads.push((await this.tree.head(this.database.read, range)).toBase64());
    return heads;
  }
}

import { Controller, Get, Query, Req, StreamableFile } from '@nestjs/common';
import type { Request } from 'express';
import { z } from 'zod';
import type { Caller } from '../kernel/caller.ts';
import { invalid, notFound, forbidden } from '../kernel/refusal.ts';
import { iso } from '../kernel/time.ts';
import { ed25519Pem } from '../platform/crypto/ed25519.ts';
import { Database } from '../platform/database/database.ts';
import { mapPage } from '../platform/database/page.ts';
import { Answers, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { by } from '../platform/http/filters.ts';
import { pageQuery, pageRequest, presentPage, pageOf, resource, time, uuid } from '../platform/http/schemas.ts';
import type { AuditCheckpointRow } from './audit-checkpoint.entity.ts';
import { AuditTreeStore } from './audit-tree.store.ts';
import { AuditStore } from './audit.store.ts';
import { CheckpointsStore } from './checkpoints.store.ts';
import { AuditCheckpoints } from './checkpoints.ts';
import { LogKey } from './log-key.ts';
import { canonicalJson, leafText } from './rules/leaf.ts';
import { consistencyRanges, inclusionRanges, type LeafRange } from './rules/merkle.ts';
import { vkeyText } from './rules/signed-note.ts';
import { isWithheld } from './rules/withheld.ts';

const size = z.coerce.number().int().min(1).max(Number.MAX_SAFE_INTEGER);
const hash = z.string().describe('SHA-256, base64.');
const note = z.string().describe('The checkpoint: a signed note in the format of C2SP tlog-checkpoint.');

const inclusionQuery = z.strictObject({
  eventId: uuid,
  size: size.optional().describe('The size of the tree; by default that of the whole log.'),
});
const consistencyQuery = z.strictObject({
  from: size,
  to: size.optional().describe('By default the size of the whole log.'),
});

const logKeySchema = resource('AuditKey', {
  origin: z.string().describe('The log’s name and the first line of each checkpoint.'),
  keyId: z.string(),
  vkey: z.string().describe('Name, id and key in one string, as tools for signed notes expect it.'),
  publicKey: z.string().describe('The Ed25519 key: SubjectPublicKeyInfo in PEM.'),
});
const checkpointSchema = resource('Checkpoint', {
  origin: z.string(),
  size: z.int().describe('How many events it covers.'),
  rootHash: hash,
  text: note,
});
const keptCheckpointSchema = resource('StoredCheckpoint', {
  id: uuid,
  size: z.int(),
  rootHash: hash,
  text: note,
  createdAt: time,
});
const keptQuery = pageQuery.extend(by.period);
const keptCheckpointPageSchema = pageOf(keptCheckpointSchema);

const inclusionSchema = resource('InclusionProof', {
  eventId: uuid,
  seq: z.int(),
  size: z.int(),
  leaf: z.string().describe('The canonical JSON of the event, which is hashed.'),
  leafHash: hash,
  hashes: z.array(hash).describe('PATH of RFC 6962, 2.1.1.'),
  rootHash: hash,
  checkpoint: note,
});
const consistencySchema = resource('ConsistencyProof', {
  from: z.int(),
  to: z.int(),
  fromRootHash: hash,
  toRootHash: hash,
  hashes: z.array(hash).describe('PROOF of RFC 6962, 2.1.2.'),
  checkpoint: note,
});

const presentKept = ({ filedAt: _, ...row }: AuditCheckpointRow) => ({ ...row, createdAt: iso(row.createdAt) });

/** Proofs that the log was not rewritten. Checkpoints and hashes reveal nothing about the events, so every customer can read them. */
@Controller('v1/audit')
export class CheckpointsController {
  constructor(
    private readonly database: Database,
    private readonly checkpoints: AuditCheckpoints,
    private readonly kept: CheckpointsStore,
    private readonly key: LogKey,
    private readonly audit: AuditStore,
    private readonly tree: AuditTreeStore,
  ) {}

  @Get('key')
  @Operation('audit.key', 'Get the key of the audit log', 'Keep it outside Umpire. `umpire audit verify` needs it.')
  @Requires('read')
  @Answers(200, 'The key to verify checkpoints with.', logKeySchema)
  async verifier() {
    const key = await this.key.verifier();
    return { origin: key.name, keyId: key.id, vkey: vkeyText(key), publicKey: ed25519Pem(key.publicKey) };
  }

  @Get('checkpoint')
  @Operation(
    'audit.checkpoint',
    'Get a checkpoint of the audit log',
    'A signed statement of the size and content of the log. Store it elsewhere to prove later that nothing was rewritten.',
  )
  @Requires('read')
  @Answers(
    200,
    'The checkpoint for the current log: as JSON, or with Accept: text/plain only the signed note.',
    checkpointSchema,
  )
  async newest(@Req() request: Request) {
    const checkpoint = await this.checkpoints.current();
    if (request.accepts(['json', 'text/plain']) !== 'text/plain') return checkpoint;
    return new StreamableFile(Buffer.from(checkpoint.text), { type: 'text/plain; charset=utf-8' });
  }

  @Get('checkpoints')
  @Operation('audit.checkpoints', 'List stored checkpoints', 'Umpire stores one at regular intervals.')
  @Requires('read')
  @Answers(200, 'The stored checkpoints, newest first.', keptCheckpointPageSchema)
  async list(@Query({ schema: keptQuery }) query: z.output<typeof keptQuery>) {
    return presentPage(mapPage(await this.kept.page(this.database.read, query, pageRequest(query)), presentKept));
  }

  @Get('proofs/inclusion')
  @Operation(
    'audit.proveInclusion',
    'Prove that an event is in the log',
    'Returns the Merkle path from the event to a checkpoint (RFC 9162).',
  )
  @Requires('read')
  @Answers(200, 'Proof that an event is in the log.', inclusionSchema)
  async inclusion(
    @TheCaller() { scope }: Caller,
    @Query({ schema: inclusionQuery }) { eventId, size: asked }: z.output<typeof inclusionQuery>,
  ) {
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

  @Get('proofs/consistency')
  @Operation(
    'audit.proveConsistency',
    'Prove that the log has only grown',
    'Returns the Merkle proof between two sizes of the log (RFC 9162).',
  )
  @Requires('read')
  @Answers(200, 'Proof that the log has only grown between two sizes.', consistencySchema)
  async consistency(@Query({ schema: consistencyQuery }) { from, to: asked }: z.output<typeof consistencyQuery>) {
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

  /** @param asked by default the size of the log @throws a problem: 400 for a size that is too small, or larger than the log */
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

import { Controller, Get, Query, Req, StreamableFile } from '@nestjs/common';
import type { Request } from 'express';
import type { z } from 'zod';
import { Database } from '../platform/database/database.ts';
import { mapPage } from '../platform/database/page.ts';
import { Answers, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { type Caller } from '../kernel/caller.ts';
import { pageQuery, pageRequest, presentPage } from '../platform/http/schemas.ts';
import {
  checkpointSchema,
  consistencyQuery,
  consistencySchema,
  inclusionQuery,
  inclusionSchema,
  keptCheckpointPageSchema,
  logKeySchema,
  presentKept,
  presentLogKey,
} from './checkpoints.schema.ts';
import { CheckpointsStore } from './checkpoints.store.ts';
import { AuditCheckpoints } from './checkpoints.ts';
import { LogKey } from './log-key.ts';
import { Prove } from './prove.ts';

/** Proofs that the log was not rewritten. Checkpoints and hashes reveal nothing about the events, so every customer can read them. */
@Controller('v1/audit')
export class CheckpointsController {
  constructor(
    private readonly database: Database,
    private readonly checkpoints: AuditCheckpoints,
    private readonly kept: CheckpointsStore,
    private readonly key: LogKey,
    private readonly prove: Prove,
  ) {}

  @Get('key')
  @Operation('audit.key', 'Get the key of the audit log', 'Keep it outside Umpire. `umpire audit verify` needs it.')
  @Requires('read')
  @Answers(200, 'The key to verify checkpoints with.', logKeySchema)
  async verifier() {
    return presentLogKey(await this.key.verifier());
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
  async list(@Query({ schema: pageQuery }) query: z.output<typeof pageQuery>) {
    return presentPage(mapPage(await this.kept.page(this.database.read, pageRequest(query)), presentKept));
  }

  @Get('proofs/inclusion')
  @Operation(
    'audit.proveInclusion',
    'Prove that an event is in the log',
    'Returns the Merkle path from the event to a checkpoint (RFC 9162).',
  )
  @Requires('read')
  @Answers(200, 'Proof that an event is in the log.', inclusionSchema)
  inclusion(
    @TheCaller() { scope }: Caller,
    @Query({ schema: inclusionQuery }) { eventId, size }: z.output<typeof inclusionQuery>,
  ) {
    return this.prove.inclusion(scope, eventId, size);
  }

  @Get('proofs/consistency')
  @Operation(
    'audit.proveConsistency',
    'Prove that the log has only grown',
    'Returns the Merkle proof between two sizes of the log (RFC 9162).',
  )
  @Requires('read')
  @Answers(200, 'Proof that the log has only grown between two sizes.', consistencySchema)
  consistency(@Query({ schema: consistencyQuery }) { from, to }: z.output<typeof consistencyQuery>) {
    return this.prove.consistency(from, to);
  }
}

import { Injectable, type OnModuleInit } from '@nestjs/common';
import { KeepCheckpoints } from '../audit/keep-checkpoints.ts';
import { Clock } from '../kernel/time.ts';
import { EnqueueNotice } from './enqueue-notice.ts';

/** Sends each audit checkpoint to those who subscribe: with copies elsewhere, nobody can rewrite the log unnoticed. Also reports a log that was changed. */
@Injectable()
export class SendCheckpoints implements OnModuleInit {
  constructor(
    private readonly checkpoints: KeepCheckpoints,
    private readonly enqueueNotice: EnqueueNotice,
    private readonly clock: Clock,
  ) {}

  onModuleInit(): void {
    this.checkpoints.onStored(async (tx, { size, rootHash, text, createdAt: occurredAt }) => {
      await this.enqueueNotice.run(tx, {
        event: 'audit.checkpoint',
        customerId: null,
        occurredAt,
        page: '/audit',
        data: { size, rootHash, checkpoint: text },
        subject: `Umpire: audit log checkpoint after ${size} events`,
        text,
      });
    });
    this.checkpoints.onDamaged(async (tx, detail) => {
      await this.enqueueNotice.run(tx, {
        event: 'audit.damaged',
        customerId: null,
        occurredAt: this.clock.now(),
        page: '/audit',
        data: { detail },
        subject: 'Umpire: the audit log was changed',
        text: detail,
      });
    });
  }
}

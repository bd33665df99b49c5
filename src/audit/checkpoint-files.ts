import { Inject, Injectable } from '@nestjs/common';
import { unavailable } from '../kernel/refusal.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { lastFile } from '../platform/files/last-file.ts';
import { putFile } from '../platform/files/put-file.ts';
import type { AuditCheckpointRow } from './audit-checkpoint.entity.ts';
import { damaged } from './damaged.ts';
import { readCheckpoint } from './rules/signed-note.ts';

const NAME = /^checkpoint-\d{12}\.txt$/;
const RETRY_SECONDS = 10;

/** The content of a checkpoint file. Nothing in it is verified yet. */
export interface FiledCheckpoint {
  readonly name: string;
  readonly size: number;
  readonly rootHash: string;
}

/** The directory for checkpoints: somebody who can only write the database cannot remove them there. */
@Injectable()
export class CheckpointFiles {
  private reading: Promise<FiledCheckpoint | null> | null = null;

  constructor(@Inject(CONFIG) private readonly config: Config) {}

  get isConfigured(): boolean {
    return this.config.audit.checkpointDirectory !== null;
  }

  /** Writes a checkpoint completely or not at all, and never replaces another one. @throws a problem: `audit_log_damaged` */
  async write({ size, text }: Pick<AuditCheckpointRow, 'size' | 'text'>): Promise<void> {
    // The padded size keeps the files in order.
    const name = `checkpoint-${String(size).padStart(12, '0')}.txt`;
    if (!(await putFile(this.config.audit.checkpointDirectory ?? '', name, text)))
      throw damaged(`${name} in UMPIRE_AUDIT_CHECKPOINT_DIR contains a different checkpoint for the same size`);
  }

  /**
   * The newest checkpoint. All callers share one read: if the file system hangs, each read blocks one of only four threads.
   * @throws a problem: 503 `audit_checkpoints_unreadable`
   */
  newest(): Promise<FiledCheckpoint | null> {
    this.reading ??= this.read().finally(() => (this.reading = null));
    return this.reading;
  }

  private async read(): Promise<FiledCheckpoint | null> {
    const directory = this.config.audit.checkpointDirectory;
    if (directory === null) return null;
    const file = await lastFile(directory, NAME).catch((thrown: unknown) => {
      const why = thrown instanceof Error ? thrown.message : 'unknown';
      throw unavailable('audit_checkpoints_unreadable', RETRY_SECONDS, { why });
    });
    if (file === null) return null;
    const size = Number(/\d+/.exec(file.name)?.[0]);
    return { name: file.name, size, rootHash: readCheckpoint(file.text)?.rootHash ?? '' };
  }
}

import { Injectable } from '@nestjs/common';
import { sha256 } from '../../../platform/crypto/digest.ts';
import { randomUUIDv7 } from '../../../platform/crypto/random.ts';
import { Database, type Transaction } from '../../../platform/database/database.ts';
import type { CommandObserver, CommandRecord } from '../../../platform/ssh/transcript.ts';
import type { TranscriptEntry } from './job.entity.ts';
import { JobsStore } from './jobs.store.ts';

/** Longer output is cut to this length, with a note. */
const MAX_CHARACTERS = 64 * 1024;

const cut = (text: string): string =>
  text.length <= MAX_CHARACTERS
    ? text
    : `${text.slice(0, MAX_CHARACTERS)}\n[${text.length - MAX_CHARACTERS} more characters]`;

/** PostgreSQL cannot store NUL in text, and a terminal that shows a transcript should not execute its escape sequences. */
const printable = (text: string): string => cut(text).replace(/[^\P{Cc}\n\t]/gu, '\uFFFD');

const entryOf = (jobId: string, step: string | null, record: CommandRecord): TranscriptEntry => ({
  id: randomUUIDv7(),
  jobId,
  host: record.host,
  step,
  command: printable(record.asRoot ? `sudo ${record.shown}` : record.shown),
  exitCode: record.exitCode,
  stdout: printable(record.stdout),
  stderr: printable(record.stderr),
  failure: record.failure ?? null,
  startedAt: record.startedAt,
  durationMs: Math.round(record.durationMs),
  scriptSha256: record.scriptSha256 ?? null,
  stdoutSha256: sha256(record.stdout),
  stderrSha256: sha256(record.stderr),
  login: record.login ?? null,
});

export interface HeldTranscript {
  /** For the commands of the plan. */
  readonly observe: CommandObserver;
  readonly observeSteps: (currentStep: () => string | null) => CommandObserver;
  readonly count: () => number;
  readonly write: (tx: Transaction) => Promise<void>;
}

/** Records every remote command of a job with its output. Secrets were masked where the command ran. */
@Injectable()
export class Transcriber {
  constructor(
    private readonly database: Database,
    private readonly jobs: JobsStore,
  ) {}

  /** For a running job: each command is recorded before its result is used. */
  live(jobId: string, currentStep: () => string | null): CommandObserver {
    return async (record) => {
      const entry = entryOf(jobId, currentStep(), record);
      await this.database.write((tx) => this.jobs.insertTranscript(tx, entry));
    };
  }

  /** For planning, before the job exists: entries are kept in memory until the job is saved, and dropped if it is not. */
  held(jobId: string): HeldTranscript {
    const entries: TranscriptEntry[] = [];
    const observeSteps: HeldTranscript['observeSteps'] = (currentStep) => (record) => {
      entries.push(entryOf(jobId, currentStep(), record));
    };
    return {
      observe: observeSteps(() => 'gather'),
      observeSteps,
      count: () => entries.length,
      write: (tx) => this.jobs.insertTranscript(tx, ...entries),
    };
  }
}

import { Injectable } from '@nestjs/common';
import { sha256 } from '../../../platform/crypto/digest.ts';
import { randomUUIDv7 } from '../../../platform/crypto/random.ts';
import { Database, type Transaction } from '../../../platform/database/database.ts';
import type { CommandObserver, CommandRecord } from '../../../platform/ssh/transcript.ts';
import type { TranscriptEntry } from './job.entity.ts';
import { JobsStore } from './jobs.store.ts';

/** Longer output is cut to this length, with a note. */
const MAX_CHARACTERS = 64 * 1024;

/** Once a host has printed this much in a plan or a run, its further output is cut much shorter. The digests still cover all of it. */
const HOST_CHARACTERS = 512 * 1024;
const SHORT_CHARACTERS = 2 * 1024;

const cut = (text: string, most: number): string =>
  text.length <= most ? text : `${text.slice(0, most)}\n[${text.length - most} more characters]`;

/** PostgreSQL cannot store NUL in text, and a terminal that shows a transcript should not execute its escape sequences. */
const printable = (text: string, most = MAX_CHARACTERS): string => cut(text, most).replace(/[^\P{Cc}\n\t]/gu, '\uFFFD');

const BASE64_LINE = /^[A-Za-z0-9+/]+={0,2}$/gm;

/** Nodes send corosync.conf as one line of Base64, and somebody may have put the cluster's key into it since the onboarding. */
const withoutClusterKey = (output: string): string =>
  output.replace(BASE64_LINE, (line) => (/\bkey\s*:/.test(Buffer.from(line, 'base64').toString()) ? '[secret]' : line));

const entryOf = (jobId: string, step: string | null, record: CommandRecord, most: number): TranscriptEntry => ({
  id: randomUUIDv7(),
  jobId,
  host: record.host,
  step,
  command: printable(record.asRoot ? `sudo ${record.shown}` : record.shown),
  exitCode: record.exitCode,
  stdout: printable(record.stdout, most),
  stderr: printable(record.stderr, most),
  failure: record.failure ?? null,
  startedAt: record.startedAt,
  durationMs: Math.round(record.durationMs),
  scriptSha256: record.scriptSha256 ?? null,
  stdoutSha256: sha256(record.stdout),
  stderrSha256: sha256(record.stderr),
  login: record.login ?? null,
});

/** Makes the entries of one job, and counts the output of each host. */
const entryMaker = (jobId: string): ((step: string | null, record: CommandRecord) => TranscriptEntry) => {
  const printed = new Map<string, number>();
  return (step, record) => {
    // Hosts behind tunnels may share an address.
    const host = `${record.host} ${record.login?.hostKey}`;
    const before = printed.get(host) ?? 0;
    const stdout = withoutClusterKey(record.stdout);
    const entry = entryOf(
      jobId,
      step,
      { ...record, stdout },
      before < HOST_CHARACTERS ? MAX_CHARACTERS : SHORT_CHARACTERS,
    );
    printed.set(host, before + entry.stdout.length + entry.stderr.length);
    return entry;
  };
};

export interface HeldTranscript {
  /** For the commands of the plan. */
  readonly observe: CommandObserver;
  readonly observeSteps: (currentStep: () => string | null) => CommandObserver;
  readonly count: () => number;
  readonly write: (tx: Transaction) => Promise<void>;
}

/** Records every remote command of a job with its output. Umpire's own secrets were masked where the command ran. */
@Injectable()
export class Transcriber {
  constructor(
    private readonly database: Database,
    private readonly jobs: JobsStore,
  ) {}

  /** For a running job: each command is recorded before its result is used. */
  live(jobId: string, currentStep: () => string | null): CommandObserver {
    const makeEntry = entryMaker(jobId);
    return async (record) => {
      const entry = makeEntry(currentStep(), record);
      await this.database.write((tx) => this.jobs.insertTranscript(tx, entry));
    };
  }

  /** For planning, before the job exists: entries are kept in memory until the job is saved, and dropped if it is not. */
  held(jobId: string): HeldTranscript {
    const entries: TranscriptEntry[] = [];
    const makeEntry = entryMaker(jobId);
    const observeSteps: HeldTranscript['observeSteps'] = (currentStep) => (record) => {
      entries.push(makeEntry(currentStep(), record));
    };
    return {
      observe: observeSteps(() => 'gather'),
      observeSteps,
      count: () => entries.length,
      write: (tx) => this.jobs.insertTranscript(tx, ...entries),
    };
  }
}

import { canonicalJson } from '../../../audit/rules/leaf.ts';
import type { SshLogin } from '../../../kernel/ssh-login.ts';
import type { Instant } from '../../../kernel/time.ts';

/** Proof of one command, without its output. */
export interface CommandEvidence {
  readonly id: string;
  readonly host: string;
  readonly step: string | null;
  readonly command: string;
  readonly exitCode: number | null;
  readonly failure: string | null;
  readonly startedAt: Instant;
  readonly durationMs: number;
  readonly scriptSha256: string | null;
  /** Of the complete output in UTF-8, with secrets masked. */
  readonly stdoutSha256: string | null;
  readonly stderrSha256: string | null;
  readonly login: SshLogin | null;
}

/**
 * The text whose SHA-256 the audit log keeps when a job ends: one line of canonical JSON for each command (see audit.md), each ended by a
 * newline, in the order in which they were recorded.
 */
export const evidenceText = (commands: readonly CommandEvidence[]): string =>
  commands.map((command) => `${canonicalJson(withoutOutput(command))}\n`).join('');

export const withoutOutput = (command: CommandEvidence): CommandEvidence => {
  const { id, host, step, command: words, exitCode, failure, startedAt, durationMs } = command;
  const { scriptSha256, stdoutSha256, stderrSha256, login } = command;
  return {
    id,
    host,
    step,
    command: words,
    exitCode,
    failure,
    startedAt,
    durationMs,
    scriptSha256,
    stdoutSha256,
    stderrSha256,
    login,
  };
};

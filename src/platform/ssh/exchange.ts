import { constants } from 'node:os';
import type { HostAddress } from '../../kernel/names.ts';
import { isUsable } from './channel-stream.ts';
import type { Limits } from './deadline.ts';
import { excerpt } from './quoting.ts';
import type { SessionChannels } from './session-channels.ts';
import { SshFailure } from './ssh-failure.ts';

/** What a command printed, up to a bound on both streams together. */
export class CapturedOutput {
  private out: Buffer[] = [];
  private err: Buffer[] = [];
  private bytes = 0;

  constructor(private readonly maxBytes: number) {}

  /** Keeps as much of the chunk as fits. False if the limit is exceeded. */
  keepStdout(chunk: Buffer): boolean {
    return this.keep(this.out, chunk);
  }

  keepStderr(chunk: Buffer): boolean {
    return this.keep(this.err, chunk);
  }

  /** Invalid UTF-8 becomes U+FFFD, which strict parsers refuse. */
  get stdout(): string {
    return Buffer.concat(this.out).toString('utf8');
  }

  get stderr(): string {
    return Buffer.concat(this.err).toString('utf8');
  }

  /** Frees the output, because an open connection may keep a reference to its last command. */
  forget(): void {
    this.out = [];
    this.err = [];
  }

  private keep(stream: Buffer[], chunk: Buffer): boolean {
    const room = this.maxBytes - this.bytes;
    const kept = chunk.subarray(0, room);
    this.bytes += kept.length;
    if (kept.length > 0) stream.push(kept);
    return chunk.length <= room;
  }
}

/** What goes to the host for one command. */
export interface Request {
  readonly host: HostAddress;
  readonly line: string;
  readonly stdin: string;
  /** Whether the input ends after `stdin`, or stays open until we disconnect. */
  readonly endsInput: boolean;
  readonly limits: Limits;
}

/** How much of its deadline a command may wait for a session. One that begins too late is cut off, together with its connection. */
const WAITING_SHARE = 0.75;

/**
 * Runs the line in a session channel, and keeps what it prints.
 * @returns the exit code, once the host has closed the channel.
 * @throws SshFailure `ssh_command_refused`, `ssh_protocol_error`, `ssh_output_too_large`, or `ssh_connection_lost` without an exit status
 */
export const exchange = async (
  channels: SessionChannels,
  { host, line, stdin, endsInput, limits }: Request,
  output: CapturedOutput,
): Promise<number> => {
  const refusal = (reason: string) => new SshFailure('ssh_command_refused', host, { reason: excerpt(reason) });
  const channel = await channels.take(limits.timeoutMs * WAITING_SHARE);
  if (channel instanceof Error) throw refusal(channel.message);
  if (!isUsable(channel)) throw new SshFailure('ssh_protocol_error', host);
  return new Promise((resolve, reject) => {
    const tooLarge = (): void => reject(new SshFailure('ssh_output_too_large', host));
    channels.exec(channel, line, (hasFailed) => {
      if (hasFailed) {
        channel.close();
        return reject(refusal('Unable to exec'));
      }
      let exitCode: number | undefined;
      channel.on('data', (chunk: Buffer) => output.keepStdout(chunk) || tooLarge());
      channel.stderr.on('data', (chunk: Buffer) => output.keepStderr(chunk) || tooLarge());
      channel.on('exit', (code: number | null, signal?: string) => (exitCode = code ?? signalled(signal)));
      channel.on('error', () => reject(new SshFailure('ssh_connection_lost', host)));
      channel.on('close', () =>
        // RFC 4254, 6.10: sending the exit status is only recommended. Without it the outcome is unknown.
        exitCode === undefined ? reject(new SshFailure('ssh_connection_lost', host)) : resolve(exitCode),
      );
      if (endsInput) channel.end(stdin);
      else channel.write(stdin);
    });
  });
};

const NUMBERS: Readonly<Record<string, number>> = constants.signals;
const UNKNOWN_NUMBER = 127;

/** As a shell would put it (POSIX.1-2024, Shell Command Language, 2.8.2: greater than 128). */
const signalled = (signal: string | undefined): number => 128 + (NUMBERS[signal ?? ''] ?? UNKNOWN_NUMBER);

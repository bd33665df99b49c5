import type { SshLogin } from '../../kernel/ssh-login.ts';
import type { HostAddress } from '../../kernel/names.ts';
import type { Instant } from '../../kernel/time.ts';
import type { Secret } from '../crypto/secret.ts';
import type { SshFailureCode } from './ssh-failure.ts';

/** One command in the transcript. Secrets known to the connection are masked in its output. */
export interface CommandRecord {
  readonly host: HostAddress;
  /** The command as `shown` prints it; for a script its name and arguments. */
  readonly shown: string;
  readonly asRoot: boolean;
  readonly scriptSha256?: string;
  /** Null when the command's end was not seen. */
  readonly exitCode: number | null;
  /** For a command that failed: what had arrived until then. */
  readonly stdout: string;
  readonly stderr: string;
  readonly startedAt: Instant;
  readonly durationMs: number;
  readonly failure?: SshFailureCode;
  /** The login that ran it; added by the code that opened the connection. */
  readonly login?: SshLogin;
}

/** Called and awaited after each command. If it throws, the command's caller gets the error, so no work continues unrecorded. */
export type CommandObserver = (record: CommandRecord) => void | Promise<void>;

const MASK = '[secret]';
/** A shorter line of a secret would mask ordinary words. */
const SHORTEST_LINE = 8;

/** A secret's whole text and each of its longer lines: a key is often echoed line by line. */
const pieces = (secret: Secret): string[] => {
  const text = secret.reveal();
  const lines = text.split(/\r?\n/).filter((line) => line.length >= SHORTEST_LINE);
  return text === '' ? lines : [text, ...lines];
};

/** The text with every piece of every secret replaced. */
export const masked = (text: string, secrets: Iterable<Secret>): string =>
  [...secrets]
    .flatMap(pieces)
    .sort((a, b) => b.length - a.length)
    .reduce((rest, piece) => rest.replaceAll(piece, () => MASK), text);

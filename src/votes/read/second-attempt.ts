import { setTimeout as sleep } from 'node:timers/promises';
import { SECOND_MS } from '../../kernel/time.ts';
import type { SshFailureCode } from '../../platform/ssh/ssh-failure.ts';
import type { NewReading } from '../store/source.ts';

/** An open login has broken. That also happens to a healthy host, when a router forgets the connection or Umpire itself stalls. */
const BROKEN: readonly string[] = ['ssh_connection_lost', 'ssh_command_timeout'] satisfies SshFailureCode[];
/** Enough for a new login. A host that is really gone must not be known much later. */
const SECOND_ATTEMPT_MS = 3 * SECOND_MS;

const hasBroken = (reading: NewReading | undefined): boolean =>
  reading !== undefined && 'unreachable' in reading.raw && BROKEN.includes(reading.raw.unreachable.code);

/** Reads a host again at once if its login has broken, so that a single failure blames nobody. */
export const withSecondAttempt = async <Result>(
  read: () => Promise<Result>,
  readingOf: (result: Result) => NewReading | undefined,
): Promise<Result> => {
  const first = await read();
  return hasBroken(readingOf(first)) ? Promise.race([read(), sleep(SECOND_ATTEMPT_MS, first, { ref: false })]) : first;
};

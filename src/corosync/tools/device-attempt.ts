import type { ToolOutput } from '../../kernel/tool-output.ts';

/** `handshake_failed`: the device reaches qnetd, but is refused. `attempt_pending`: its log shows no attempt to connect that has ended. */
export type LastAttempt = 'handshake_failed' | 'attempt_pending';

/** From `device-rejected.sh`. null if the attempt failed for another reason, or if the log was not read. */
export const lastAttemptIn = ({ exitCode }: ToolOutput): LastAttempt | null => {
  if (exitCode === 0) return 'handshake_failed';
  return exitCode === 2 ? 'attempt_pending' : null;
};

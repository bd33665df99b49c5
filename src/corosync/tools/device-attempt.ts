import type { ToolOutput } from '../../kernel/tool-output.ts';
import { readTrial } from '../qnetd/trial.ts';

/**
 * `handshake_failed`: a test has just failed because of a certificate. `connect_failed`: the device gets no connection to qnetd.
 * `connection_lost`: its connection or an attempt has ended, which proves nothing more. `attempt_pending`: its log shows no attempt that has ended lately.
 */
export type LastAttempt = 'handshake_failed' | 'connect_failed' | 'connection_lost' | 'attempt_pending';

/** By the exit code of `last_attempt`. */
const LOGGED: readonly LastAttempt[] = ['connection_lost', 'connect_failed', 'attempt_pending', 'connection_lost'];

/** The node does not accept the certificate of qnetd, or has none of its own to show. */
const FAILED_ON_NODE =
  /^closed\n.*\b(?:SEC_ERROR_\w+|SSL_ERROR_(?:NO_CERTIFICATE|BAD_CERT_DOMAIN|RX_CERTIFICATE_REQUIRED_ALERT))\b/s;

/** From the two sections of `device-attempt.sh`; null if the log was not read. */
export const lastAttemptIn = (log: ToolOutput, { stdout }: ToolOutput): LastAttempt | null =>
  readTrial(stdout).verdict === 'refused' || FAILED_ON_NODE.test(stdout)
    ? 'handshake_failed'
    : (LOGGED[log.exitCode] ?? null);

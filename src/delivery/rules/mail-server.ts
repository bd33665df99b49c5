import { SECOND_MS } from '../../kernel/time.ts';
import type { Limit } from './pace.ts';

/** The limit of Microsoft 365. It is the lowest of the usual servers, and enough for the others. */
const CONNECTIONS = 3;
/** Never more than 30 in a minute: https://learn.microsoft.com/en-us/exchange/troubleshoot/send-emails/smtp-submission-improvements */
const MICROSOFT_365_RATE = { burst: 10, everyMs: 3 * SECOND_MS };

export const mailLimit = (server: { readonly host: string; readonly oauth?: object } | null): Limit => {
  const isMicrosoft365 = server !== null && (server.oauth !== undefined || /\.office365\.com$/i.test(server.host));
  return { connections: CONNECTIONS, rate: isMicrosoft365 ? MICROSOFT_365_RATE : undefined };
};

/** These are about the server, not about one mail: 421 is "service not available", and 432 Microsoft's "too many connections". */
export const isBusyReply = (status: number | null | undefined): boolean => status === 421 || status === 432;

/** Microsoft 365 answers "550 5.7.30 Basic authentication is not supported", or 535 5.7.139 where the tenant has switched it off. */
export const refusesPasswords = (reply: string): boolean =>
  /^5\d\d[ -]5\.7\.(30\b|139 .*basic authentication)/i.test(reply);

/** The result of testing a node's certificate against qnetd. */
export type Trial =
  | { readonly verdict: 'accepted' }
  /** qnetd refused the certificate with this TLS alert. */
  | { readonly verdict: 'refused'; readonly alert: string }
  /** The test did not finish, so it proves nothing about the certificate. */
  | { readonly verdict: 'unclear'; readonly why: string };

/** The TLS alerts with which a server refuses a certificate (RFC 8446, 6.2). */
const REFUSAL =
  /\bSSL_ERROR_(?:ACCESS_DENIED|BAD_CERT|UNSUPPORTED_CERT|REVOKED_CERT|EXPIRED_CERT|UNKNOWN_CA|CERTIFICATE_UNKNOWN)_ALERT\b/;
const MAX_WORDS = 200;
/** A hundred times what NSS prints. More output is not credible, and would take long to parse. */
const MAX_CHARACTERS = 32_768;

/**
 * Parses the output of `try-certificate.sh`: `accepted`, or `closed` and the output of NSS's `tstclnt`, or `failed` and the reason. Only an alert
 * about the certificate counts as a refusal, not a broken connection.
 */
export const readTrial = (printed: string): Trial => {
  if (printed.length > MAX_CHARACTERS) return unclear(printed.slice(0, MAX_CHARACTERS));
  const [first = '', ...rest] = printed.trim().split('\n');
  if (first === 'accepted' && rest.length === 0) return { verdict: 'accepted' };
  const alert = first === 'closed' ? REFUSAL.exec(rest.join(' '))?.[0] : undefined;
  if (alert !== undefined) return { verdict: 'refused', alert };
  return unclear(printed);
};

/** Whether the node could not even connect to qnetd's port, mostly because of a firewall. Matches the text of the script. */
export const couldNotConnect = (trial: Trial): boolean =>
  trial.verdict === 'unclear' && trial.why.startsWith('failed no connection to ');

/** Whether nothing has answered, or something other than a qnetd. Matches the text of the script. */
export const gotNoAnswer = (trial: Trial): boolean =>
  trial.verdict === 'unclear' &&
  /^failed (?:no connection to |no answer within |qnetd did not answer )/.test(trial.why);

/** Whether the address and the port did not lead to the node's qnetd, or to one with another CA. */
export const missedQnetd = (trial: Trial): boolean =>
  gotNoAnswer(trial) || (trial.verdict === 'unclear' && trial.why.includes('SEC_ERROR_UNKNOWN_ISSUER'));

const unclear = (printed: string): Trial => ({
  verdict: 'unclear',
  why: printed.trim().replaceAll(/\s+/g, ' ').slice(0, MAX_WORDS),
});

/* Why an identity provider refuses a sign-in: RFC 6749, sections 4.1.2.1 and 5.2, and RFC 8628, section 3.5. */

/** Enough for Entra ID's first sentences, and little enough for a cookie. */
const MOST_CHARACTERS = 300;

/** The dashboard has the same remedies in its languages. */
const REMEDIES = {
  account: 'Unless the sign-in was cancelled, an administrator must let this account use Umpire at the provider.',
  scope: 'Give Umpire’s client these scopes at the provider.',
  client: 'Check the client id and its secret, and that the client may use this kind of sign-in.',
  passing: 'Try again.',
  other: 'Check the client’s settings and its redirect URI at the provider. See /manual/how-to/people#single-sign-on.',
} as const;

export type ProviderErrorKind = keyof typeof REMEDIES;

const KINDS = new Map<string, ProviderErrorKind>([
  ['access_denied', 'account'],
  // Entra ID's word in the device flow.
  ['authorization_declined', 'account'],
  ['consent_required', 'account'],
  ['invalid_scope', 'scope'],
  ['invalid_client', 'client'],
  ['unauthorized_client', 'client'],
  ['unsupported_grant_type', 'client'],
  ['unsupported_response_type', 'client'],
  ['expired_token', 'passing'],
  ['login_required', 'passing'],
  ['server_error', 'passing'],
  ['temporarily_unavailable', 'passing'],
]);

export interface ProviderError {
  /** Its `error` and `error_description` as one short line; empty if it has sent neither. */
  readonly said: string;
  readonly kind: ProviderErrorKind;
}

/** @param secrets what the request contained, because an error may quote it */
export const providerErrorIn = (answer: unknown, secrets: readonly (string | undefined)[] = []): ProviderError => {
  const { error, error_description: description } = (answer ?? {}) as Record<string, unknown>;
  let text = [error, description].filter((part) => typeof part === 'string' && part !== '').join(': ');
  for (const secret of secrets) if (secret) text = text.replaceAll(secret, '[secret]');
  const characters = Array.from(text.replace(/[\p{C}\s]+/gu, ' ').trim());
  return {
    said: characters.slice(0, MOST_CHARACTERS).join('') + (characters.length > MOST_CHARACTERS ? '…' : ''),
    kind: KINDS.get(error as string) ?? 'other',
  };
};

/** What the provider said, and the remedy. @param remedy if the caller knows a better one */
export const explainProviderError = ({ said, kind }: ProviderError, remedy: string = REMEDIES[kind]): string =>
  `${said ? `It says: "${said}".` : 'It gives no reason.'} ${remedy}`;

import { error, fail, succeed, type Finding, type Result } from './finding.ts';

/** A parsed URL. Numeric hosts have become IP addresses, and names are lower-case ASCII. */
export interface WebhookUrl {
  readonly href: string;
  readonly isTls: boolean;
  /** A DNS name, an IPv4 address, or an IPv6 address without its brackets. */
  readonly host: string;
  readonly port: number;
}

const MAX_CHARACTERS = 2_000;

/** Lower ports belong to system services. Apart from the web ports, they are not allowed as targets. */
const FIRST_FREE_PORT = 1_024;
const WEB_PORTS = [80, 443];

const refuse = (message: string): { readonly ok: false; readonly findings: readonly Finding[] } =>
  fail(error('invalid_webhook_url', 'url', { detail: message }));

const HIDDEN = '…';

/** For most chat and push services, the path or the query of the URL is the credential. */
export const shownUrl = (href: string): string => {
  const url = URL.parse(href);
  return url === null || url.href === `${url.origin}/` ? href : `${url.origin}/${HIDDEN}`;
};

/**
 * Checks the URL of a webhook. Whether the service may connect to its host depends on its addresses (see `platform/webhook`).
 * @returns `invalid_webhook_url` with a reason that does not quote the URL
 */
export const webhookUrl = (text: string): Result<WebhookUrl> => {
  // The URL parser would silently drop blanks and control characters, and the stored URL would differ from the one entered.
  if (text.length > MAX_CHARACTERS || /[\u0000-\u0020\u007f\\]/u.test(text) || !URL.canParse(text)) {
    return refuse(`The URL of a webhook must be valid, without blanks, and have at most ${MAX_CHARACTERS} characters.`);
  }
  if (text.includes(HIDDEN)) return refuse(`Give the whole URL, with its secret part in place of "${HIDDEN}".`);
  const url = new URL(text);
  if (url.protocol !== 'https:' && url.protocol !== 'http:')
    return refuse('The URL of a webhook must begin with https://.');
  if (url.username !== '' || url.password !== '') {
    return refuse('Remove the user name and password from the URL. Receivers can check the signature instead.');
  }
  if (url.hash !== '') return refuse('Remove everything from "#" on. It would never be sent.');
  const isTls = url.protocol === 'https:';
  const port = url.port === '' ? (isTls ? 443 : 80) : Number(url.port);
  if (port < FIRST_FREE_PORT && !WEB_PORTS.includes(port)) {
    return refuse(`Use port 443, port 80, or a port from ${FIRST_FREE_PORT} upwards.`);
  }
  const host = url.hostname.replace(/^\[(.*)\]$/, '$1');
  return host === '' ? refuse('The URL has no host.') : succeed({ href: url.href, isTls, host, port });
};

import { readFileSync } from 'node:fs';
import { mailAddress } from '../../kernel/mail-text.ts';
import { Secret } from '../crypto/secret.ts';
import type { AppRegistration } from '../oidc/app-token.ts';
import { orNull } from '../../kernel/or-null.ts';
import { isTrustworthyUrl } from './oidc-config.ts';
import { readSecret, unusable, type SettingsResult } from './settings.ts';
import type { Environment } from './variables.ts';

/** The mail server, and the sender. */
export interface SmtpConfig {
  readonly host: string;
  readonly port: number;
  /** TLS from the start (`smtps://`); otherwise STARTTLS if the server offers it. */
  readonly isTls: boolean;
  readonly login: { readonly user: string; readonly password: Secret } | null;
  /** Microsoft 365: logs in as `user` with a token of this application, instead of a password. */
  readonly oauth?: AppRegistration & { readonly user: string };
  /** The sender's address. */
  readonly from: string;
}

/**
 * Reads the settings for e-mail and the file with the password.
 * @returns null if nothing is set; otherwise the settings or every problem, without quoting secrets
 */
export const readSmtp = (given: Partial<Environment>): SettingsResult<{ smtp: SmtpConfig | null }> => {
  const { UMPIRE_SMTP_URL: text, UMPIRE_MAIL_FROM: from, UMPIRE_SMTP_PASSWORD_FILE: file } = given;
  const app = readApp(given);
  if (typeof app === 'string') return unusable(app);
  if (text === undefined && from === undefined && file === undefined && app === null) return { ok: true, smtp: null };
  if (text === undefined) return unusable('UMPIRE_SMTP_URL must be set for e-mail to be sent');
  if (from === undefined || !mailAddress(from).ok)
    return unusable('UMPIRE_MAIL_FROM must be an address such as name@domain.example if UMPIRE_SMTP_URL is set');
  const url = readUrl(text);
  if (url === null || url.hostname === '')
    return unusable('UMPIRE_SMTP_URL must be smtp://[USER[:PASSWORD]@]HOST[:PORT] or smtps://…, nothing after it');
  const password = file === undefined ? new Secret(decodeURIComponent(url.password)) : readPassword(file);
  if (password === null) return unusable(`UMPIRE_SMTP_PASSWORD_FILE cannot be read: ${file}`);
  const user = decodeURIComponent(url.username);
  const isTls = url.protocol === 'smtps:';
  const port = url.port === '' ? (isTls ? 465 : 587) : Number(url.port);
  const host = url.hostname.replace(/^\[(.*)\]$/, '$1');
  if (app) return { ok: true, smtp: { host, port, isTls, login: null, oauth: { ...app, user: user || from }, from } };
  return { ok: true, smtp: { host, port, isTls, login: user === '' ? null : { user, password }, from } };
};

/** @returns null if nothing is set, and the problem as text */
const readApp = (given: Partial<Environment>): AppRegistration | string | null => {
  const {
    UMPIRE_SMTP_OAUTH_URL: tokenUrl,
    UMPIRE_SMTP_OAUTH_CLIENT_ID: clientId,
    UMPIRE_SMTP_OAUTH_SECRET_FILE: file,
  } = given;
  if (!tokenUrl && !clientId && !file) return null;
  if (!tokenUrl || !clientId || !file)
    return 'UMPIRE_SMTP_OAUTH_URL, UMPIRE_SMTP_OAUTH_CLIENT_ID and UMPIRE_SMTP_OAUTH_SECRET_FILE must be set together';
  if (!isTrustworthyUrl(tokenUrl))
    return 'UMPIRE_SMTP_OAUTH_URL must be like https://login.microsoftonline.com/TENANT/oauth2/v2.0/token';
  const clientSecret = readSecret(file);
  return clientSecret
    ? { tokenUrl, clientId, clientSecret }
    : 'UMPIRE_SMTP_OAUTH_SECRET_FILE cannot be read, or is empty';
};

/** Options after the host would look as if they had an effect. */
const readUrl = (text: string): URL | null => {
  const url = URL.parse(text);
  if (url === null) return null;
  const isBare = ['', '/'].includes(url.pathname) && url.search === '' && url.hash === '';
  return isBare && isDecodable(url.username) && isDecodable(url.password) ? url : null;
};

const isDecodable = (text: string): boolean => orNull(() => decodeURIComponent(text)) !== null;

const readPassword = (file: string): Secret | null =>
  orNull(() => new Secret(readFileSync(file, 'utf8').replace(/\r?\n$/, '')));

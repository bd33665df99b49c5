import { readFileSync } from 'node:fs';
import { z } from 'zod';
import type { GroupMapping } from '../../kernel/group-mapping.ts';
import { hasLostLetters, NOT_UTF8, savedText } from '../../kernel/saved-text.ts';
import { TOKEN_SCOPES } from '../../kernel/token-scopes.ts';
import type { Secret } from '../crypto/secret.ts';
import { usualGroupsClaim } from '../oidc/dialects.ts';
import { orNull } from '../../kernel/or-null.ts';
import { readSecret, unusable, type SettingsResult } from './settings.ts';
import type { Environment } from './variables.ts';

/** The identity provider whose tokens are accepted. */
export interface OidcConfig {
  /** Exactly as in the `iss` claim of its tokens. */
  readonly issuer: string;
  readonly audience: string;
  /** The client id of the dashboard and the command line, if it differs from the audience. */
  readonly clientId?: string;
  /** For providers that have no public clients. */
  readonly clientSecret?: Secret;
  /** The client of the command, if the provider wants another one for the device flow. Its secret is told to everybody. */
  readonly deviceClient?: { readonly id: string; readonly secret?: Secret };
  /** The claims whose values count as groups, separated by commas. */
  readonly groupsClaim: string;
  readonly mapping: readonly GroupMapping[];
}

const mappingFile = z
  .array(
    z.strictObject({
      group: z.string().min(1),
      scopes: z.array(z.enum(TOKEN_SCOPES)).min(1),
      customerId: z.uuid().toLowerCase().nullable().default(null),
    }),
  )
  .min(1);

const LOOPBACK = /^(localhost|127(\.\d{1,3}){3}|\[::1\])$/;

/** Without TLS somebody could replace the keys on the way, so http:// is for this machine only. */
export const isTrustworthyUrl = (text: string): boolean => {
  if (!URL.canParse(text)) return false;
  const { protocol, hostname } = new URL(text);
  return protocol === 'https:' || (protocol === 'http:' && LOOPBACK.test(hostname));
};

/** Whether a text could be a JSON Web Token: three parts separated by dots. Our own tokens have no dots. */
export const looksLikeJwt = (text: string): boolean => /^[\w-]+\.[\w-]+\.[\w-]*$/.test(text);

const ADMIN_TOKEN_LIKE_JWT =
  'UMPIRE_ADMIN_TOKEN would be taken for a token of the identity provider, because it has three parts separated by dots. Choose one without dots';

/**
 * Reads the settings of the identity provider and the file with the group mapping. Does not contact it: the service and its own tokens
 * work without it.
 * @returns null if nothing is set; otherwise the settings or every problem
 */
export const readOidc = (given: Partial<Environment>): SettingsResult<{ oidc: OidcConfig | null }> => {
  const { UMPIRE_OIDC_ISSUER: issuer, UMPIRE_OIDC_AUDIENCE: audience, UMPIRE_OIDC_MAPPING_FILE: file } = given;
  if (issuer === undefined && audience === undefined && file === undefined) return { ok: true, oidc: null };
  if (issuer === undefined || audience === undefined || file === undefined)
    return unusable('UMPIRE_OIDC_ISSUER, UMPIRE_OIDC_AUDIENCE and UMPIRE_OIDC_MAPPING_FILE must be set together');
  const mapping = readMapping(file);
  const secretFile = given.UMPIRE_OIDC_CLIENT_SECRET_FILE;
  const clientSecret = secretFile === undefined ? undefined : readSecret(secretFile);
  const deviceClient = readDeviceClient(given, clientSecret);
  const isIssuer = isTrustworthyUrl(issuer) && new URL(issuer).search === '' && new URL(issuer).hash === '';
  const problems = [
    ...(isIssuer ? [] : ['UMPIRE_OIDC_ISSUER must be an https:// URL without a query; http:// on loopback only']),
    ...(typeof mapping === 'string' ? [mapping] : []),
    ...(clientSecret === null ? ['UMPIRE_OIDC_CLIENT_SECRET_FILE cannot be read, or is empty'] : []),
    ...(typeof deviceClient === 'string' ? [deviceClient] : []),
    ...(looksLikeJwt(given.UMPIRE_ADMIN_TOKEN ?? '') ? [ADMIN_TOKEN_LIKE_JWT] : []),
  ];
  if (problems.length > 0 || typeof mapping === 'string' || typeof deviceClient === 'string' || clientSecret === null)
    return { ok: false, problems };
  const groupsClaim = given.UMPIRE_OIDC_GROUPS_CLAIM ?? usualGroupsClaim(issuer);
  return {
    ok: true,
    oidc: { issuer, audience, clientId: given.UMPIRE_OIDC_CLIENT_ID, clientSecret, deviceClient, groupsClaim, mapping },
  };
};

/** @returns a text if there is a problem */
const readDeviceClient = (
  given: Partial<Environment>,
  ofDashboard?: Secret | null,
): OidcConfig['deviceClient'] | string => {
  const { UMPIRE_OIDC_DEVICE_CLIENT_ID: id, UMPIRE_OIDC_DEVICE_CLIENT_SECRET_FILE: file } = given;
  if (file === undefined) return id === undefined ? undefined : { id };
  const secret = readSecret(file);
  if (secret === null) return 'UMPIRE_OIDC_DEVICE_CLIENT_SECRET_FILE cannot be read, or is empty';
  const dashboardId = given.UMPIRE_OIDC_CLIENT_ID ?? given.UMPIRE_OIDC_AUDIENCE;
  if (id === undefined || id === dashboardId || secret.reveal() === ofDashboard?.reveal())
    return 'UMPIRE_OIDC_DEVICE_CLIENT_SECRET_FILE is told to everybody, so it needs a client of its own in UMPIRE_OIDC_DEVICE_CLIENT_ID';
  return { id, secret };
};

/** Not the parser's message, which quotes the text: the setting may name a secret file by mistake. */
const whyNotJson = (text: string, { message }: Error): string => {
  const comma = /,\s*[\]}]/.exec(text);
  if (comma) return `remove the trailing comma in line ${text.slice(0, comma.index).split('\n').length}`;
  const place = /\((line \d+ column \d+)\)$/.exec(message)?.[1];
  return place ? `check ${place}` : 'check that it names the right file, and that all text in it has double quotes';
};

const readMapping = (file: string): readonly GroupMapping[] | string => {
  const text = orNull(() => savedText(readFileSync(file)));
  if (text === null) return `UMPIRE_OIDC_MAPPING_FILE cannot be read: ${file}`;
  if (hasLostLetters(text)) return `UMPIRE_OIDC_MAPPING_FILE ${NOT_UTF8}`;
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch (thrown) {
    return `UMPIRE_OIDC_MAPPING_FILE is not valid JSON: ${whyNotJson(text, thrown as Error)}`;
  }
  const parsed = mappingFile.safeParse(json);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  const where = issue?.path.join('.') ?? '';
  return `UMPIRE_OIDC_MAPPING_FILE must be [{"group": "…", "scopes": ["read"], "customerId": "…"}, …]: ${where} ${issue?.message ?? ''}`;
};

import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { z } from 'zod';
import { parseJson } from '../../kernel/json.ts';
import { savedText } from '../../kernel/saved-text.ts';
import { wrongUsage } from '../exit.ts';

/* Other fields are kept, because a later version may have written them. */

const ssoSchema = z.looseObject({
  tokenEndpoint: z.string(),
  clientId: z.string(),
  clientSecret: z.string().optional(),
  scope: z.string().optional(),
  refreshToken: z.string(),
  expiresAt: z.number(),
});

const contextSchema = z.looseObject({
  url: z.string(),
  token: z.string().optional(),
  /** A shell command that prints the token, such as `pass show umpire`. */
  tokenCommand: z.string().optional(),
  /** What is needed to ask the identity provider for a new token. */
  sso: ssoSchema.optional(),
  /** The token may be sent without TLS. */
  insecure: z.boolean().optional(),
  /** The day on which the version of the service was last compared. */
  checkedOn: z.string().optional(),
});

const contextsSchema = z.looseObject({
  current: z.string().optional(),
  contexts: z.record(z.string(), contextSchema).default(() => ({})),
});

export type Context = z.output<typeof contextSchema>;
export type Contexts = z.output<typeof contextsSchema>;

const mistakeIn = ({ path, message }: z.core.$ZodIssue): string =>
  path.length === 0 ? message : `${path.join('.')}: ${message}`;

export const CONFIG_DIRECTORY = join(process.env['XDG_CONFIG_HOME'] || join(homedir(), '.config'), 'umpire');
export const CONTEXTS_FILE = join(CONFIG_DIRECTORY, 'config.json');

export const readContexts = (): Contexts => {
  if (!existsSync(CONTEXTS_FILE)) return { contexts: {} };
  const json = parseJson(savedText(readFileSync(CONTEXTS_FILE)));
  const { data, error } = contextsSchema.safeParse(json);
  if (data) return data;
  const why = json === undefined ? 'it is not valid JSON' : error.issues.map(mistakeIn).join('; ');
  throw wrongUsage(`${CONTEXTS_FILE} cannot be read: ${why}. Correct it, or delete it and log in again.`);
};

/** Replaces the file in one step, and lets only its owner read it. */
export const changeContexts = (change: (contexts: Contexts) => void): void => {
  const contexts = readContexts();
  change(contexts);
  mkdirSync(CONFIG_DIRECTORY, { recursive: true, mode: 0o700 });
  const draft = `${CONTEXTS_FILE}.${process.pid}`;
  writeFileSync(draft, `${JSON.stringify(contexts, null, 2)}\n`, { mode: 0o600 });
  renameSync(draft, CONTEXTS_FILE);
};

/** An address as people type or paste it: also without a scheme, or with `/v1` or `/docs` at its end. */
export const serviceUrl = (typed: string): string => {
  const isLocal = /^(localhost|127\.|\[::1\])/.test(typed);
  const text = typed.includes('://') ? typed : `${isLocal ? 'http' : 'https'}://${typed}`;
  const url = URL.canParse(text) ? new URL(text) : null;
  if (!url || !/^https?:$/.test(url.protocol) || url.username || url.password)
    throw wrongUsage("Umpire's address must look like https://umpire.example, without a user or a password.");
  return `${url.origin}${url.pathname.replace(/(\/(v1|docs|cli))?\/*$/, '')}`;
};

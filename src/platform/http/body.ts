import { isUtf8 } from 'node:buffer';
import { promisify } from 'node:util';
import { json, type Request, type Response } from 'express';
import type { Authenticated } from './decorators.ts';
import { httpProblem, Problem } from './problem.ts';
import { isReport } from './routine-requests.ts';

export const MAX_BODY_BYTES = 256 * 1024;
/** For the provider's fleet file. An exported cluster has about 600 bytes. */
const MAX_FLEET_BYTES = 20 * 1024 * 1024;

/** What body-parser throws. It has no class to check for, but always has these two fields. */
interface Unreadable {
  readonly status: number;
  readonly type: string;
}

const isUnreadable = (thrown: unknown): thrown is Unreadable =>
  typeof thrown === 'object' && thrown !== null && 'status' in thrown && 'type' in thrown;

const PROBLEMS: Readonly<Record<string, Problem>> = {
  'entity.too.large': httpProblem(413, 'body_too_large'),
  'entity.parse.failed': httpProblem(400, 'invalid_json'),
  'entity.verify.failed': httpProblem(415, 'unsupported_encoding', { reason: 'not-utf-8' }),
  'charset.unsupported': httpProblem(415, 'unsupported_encoding', { reason: 'other-charset' }),
  'encoding.unsupported': httpProblem(415, 'unsupported_encoding', { reason: 'other-compression' }),
};

/** A signature is checked against the bytes as they arrived. */
export type WithSignedBody = Request & { signedBody?: Buffer };

const inspectBytes = (request: WithSignedBody, _response: unknown, body: Buffer, charset: string): void => {
  // The parser would silently replace each invalid byte.
  if (charset === 'utf-8' && !isUtf8(body)) throw new Error('not UTF-8');
  if ('x-hub-signature' in request.headers) request.signedBody = body;
};

/** Far more than any request needs: the deepest is the template of a webhook, with 20 levels. */
const MAX_DEPTH = 64;

const isContainer = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** Every value in a body, level by level, because it can be nested deeper than the stack. null if it is nested too deeply. */
const valuesIn = (body: unknown): unknown[] | null => {
  const levels: unknown[][] = [];
  for (let level = [body]; level.length > 0; level = level.filter(isContainer).flatMap(Object.values)) {
    if (levels.length > MAX_DEPTH) return null;
    levels.push(level);
  }
  return levels.flat();
};

/** PostgreSQL cannot store U+0000, and neither database can store half of a surrogate pair. */
const isUnstorable = (value: unknown): boolean =>
  typeof value === 'string' && (value.includes('\0') || !value.isWellFormed());

const TOO_DEEP = httpProblem(400, 'body_too_deep', { max: MAX_DEPTH });

const UNSTORABLE = httpProblem(400, 'invalid_character');

const parseJson = promisify(json({ limit: MAX_BODY_BYTES, verify: inspectBytes }));
const parseFleet = promisify(json({ limit: MAX_FLEET_BYTES, verify: inspectBytes }));

const isWholeFleet = ({ path, umpireCaller }: Authenticated): boolean =>
  path === '/v1/fleet/apply' && umpireCaller?.scope.kind === 'all';

const refuse = (thrown: unknown): never => {
  if (!isUnreadable(thrown) || thrown.status >= 500) throw thrown;
  throw PROBLEMS[thrown.type] ?? httpProblem(thrown.status, 'bad_request', { reason: 'body-unreadable' });
};

/** Sets `request.body`, which must be JSON. A problem about an unreadable body never quotes it. */
export const readBody = async (request: Request, response: Response): Promise<void> => {
  // `is` returns null without a body, and false for another type.
  const type = request.is('application/json');
  if (type === false && request.header('content-length') !== '0') throw httpProblem(415, 'unsupported_media_type');
  await (isWholeFleet(request) ? parseFleet : parseJson)(request, response).catch(refuse);
  // The parser skips the body of a sender that has gone. Without its `dryRun`, a request would mean something else.
  if (type && request.body === undefined) throw httpProblem(400, 'bad_request', { reason: 'body-unreadable' });
  const values = valuesIn(request.body);
  if (values === null) throw TOO_DEEP;
  // Agents pass on whatever their tools printed, and it is stored as JSON.
  if (request.url.includes('%00') || (!isReport(request) && values.some(isUnstorable))) throw UNSTORABLE;
};

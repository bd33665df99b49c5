import { isUtf8 } from 'node:buffer';
import type { INestApplication } from '@nestjs/common';
import { json, type NextFunction, type Request, type Response } from 'express';
import { httpProblem, Problem } from './problem.ts';
import { isReport } from './is-report.ts';

export const MAX_BODY_BYTES = 256 * 1024;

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

/** Accepts JSON bodies only. A problem about an unreadable body never quotes it. */
export const readJsonBodies = (app: INestApplication): void => {
  app.use(requireJson);
  app.use(json({ limit: MAX_BODY_BYTES, verify: inspectBytes }));
  app.use(explainUnreadable);
  app.use(requireUsableValues);
};

const requireJson = (request: Request, _: Response, next: NextFunction): void => {
  // `is` returns null without a body, and false for another type.
  const isOther = request.is('application/json') === false && request.header('content-length') !== '0';
  next(isOther ? httpProblem(415, 'unsupported_media_type') : undefined);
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

/** Runs before anything that walks the body recursively. */
const requireUsableValues = (request: Request, _: Response, next: NextFunction): void => {
  const values = valuesIn(request.body);
  if (values === null) return next(TOO_DEEP);
  // Agents pass on whatever their tools printed, and it is stored as JSON.
  const hasUnstorable = request.url.includes('%00') || (!isReport(request) && values.some(isUnstorable));
  next(hasUnstorable ? UNSTORABLE : undefined);
};

// Express recognises an error handler by its four parameters.
const explainUnreadable = (thrown: unknown, _request: Request, _response: Response, next: NextFunction): void => {
  if (!isUnreadable(thrown)) return next(thrown);
  const plain = httpProblem(thrown.status, 'bad_request', { reason: 'body-unreadable' });
  next(thrown.status >= 400 && thrown.status < 500 ? (PROBLEMS[thrown.type] ?? plain) : thrown);
};

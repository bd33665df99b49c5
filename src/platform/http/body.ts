import { isUtf8 } from 'node:buffer';
import type { INestApplication } from '@nestjs/common';
import { json, type NextFunction, type Request, type Response } from 'express';
import { Problem } from './problem.ts';
import { isReport } from './reports-in-turn.ts';

export const MAX_BODY_BYTES = 256 * 1024;

/** What body-parser throws. It has no class to check for, but always has these two fields. */
interface Unreadable {
  readonly status: number;
  readonly type: string;
}

const isUnreadable = (thrown: unknown): thrown is Unreadable =>
  typeof thrown === 'object' && thrown !== null && 'status' in thrown && 'type' in thrown;

const PROBLEMS: Readonly<Record<string, Problem>> = {
  'entity.too.large': new Problem(413, 'body_too_large', 'The body is larger than 256 KiB.'),
  'entity.parse.failed': new Problem(400, 'invalid_json', 'The body is not a JSON object.'),
  'entity.verify.failed': new Problem(
    415,
    'unsupported_encoding',
    'The body is not valid UTF-8. Convert it, for example with `iconv -f WINDOWS-1252 -t UTF-8`.',
  ),
  'charset.unsupported': new Problem(415, 'unsupported_encoding', 'Send the body in UTF-8.'),
  'encoding.unsupported': new Problem(
    415,
    'unsupported_encoding',
    'Send the body uncompressed or compressed with gzip.',
  ),
};

/** Accepts JSON bodies only. A problem about an unreadable body never quotes it. */
export const readJsonBodies = (app: INestApplication): void => {
  app.use(demandJson);
  app.use(json({ limit: MAX_BODY_BYTES, verify: inspectBytes }));
  app.use(explainUnreadable);
  app.use(requireUsableValues);
};

const demandJson = (request: Request, _: Response, next: NextFunction): void => {
  // `is` returns null without a body, and false for another type.
  const isOther = request.is('application/json') === false && request.header('content-length') !== '0';
  next(isOther ? new Problem(415, 'unsupported_media_type', 'Send the body as application/json.') : undefined);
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

const TOO_DEEP = new Problem(400, 'body_too_deep', `The body is nested more than ${MAX_DEPTH} levels deep.`);

const UNSTORABLE = new Problem(
  400,
  'invalid_character',
  'The request contains the character U+0000, or half of a surrogate pair. Remove it.',
);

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
  const plain = new Problem(thrown.status, 'bad_request', 'The request could not be read.');
  next(thrown.status >= 400 && thrown.status < 500 ? (PROBLEMS[thrown.type] ?? plain) : thrown);
};

import { withModules } from './bundled-frames.ts';

const MAX_CAUSES = 5;

export interface ErrorLine {
  readonly type: string;
  readonly message: string;
  readonly stack?: string;
  readonly code?: string;
  readonly cause?: ErrorLine;
}

/**
 * What is logged of an error: its class, message, stack, code and causes. Nothing else, because TypeORM adds a query's parameters to its
 * errors, and other libraries add whole requests.
 */
export const describeError = (thrown: unknown, depth = 0): ErrorLine => {
  if (!(thrown instanceof Error)) return { type: typeof thrown, message: 'not an Error' };
  const hasCause = thrown.cause !== undefined && depth < MAX_CAUSES;
  return {
    type: thrown.name === 'Error' ? thrown.constructor.name : thrown.name,
    message: thrown.message,
    stack: typeof thrown.stack === 'string' ? withModules(thrown.stack) : undefined,
    code: 'code' in thrown && typeof thrown.code === 'string' ? thrown.code : undefined,
    cause: hasCause ? describeError(thrown.cause, depth + 1) : undefined,
  };
};

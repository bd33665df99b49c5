import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { packageFile } from '../files/package-file.ts';

const MAX_CAUSES = 5;

export interface ErrorLine {
  readonly type: string;
  readonly message: string;
  readonly stack?: string;
  readonly code?: string;
  readonly cause?: ErrorLine;
}

const BUNDLE = pathToFileURL(packageFile('dist/src/')).href;
const FRAME = /^ +at .*?(file:\S+\.js):(\d+):\d+\)?$/gm;
/** The comment that the bundler writes above each module. */
const HEADING = /^\/\/ (?:compiled\/|(?=node_modules\/))(\S+)$/;

interface Module {
  readonly line: number;
  readonly path: string;
}

const modulesByFile = new Map<string, readonly Module[]>();

const modulesIn = (url: string): Module[] => {
  try {
    const lines = readFileSync(new URL(url), 'latin1').split('\n');
    // A copy, because a part of a string keeps the whole file in memory.
    const pathIn = (text: string): string => Buffer.from(HEADING.exec(text)?.[1] ?? '').toString();
    return lines.flatMap((text, line) => (HEADING.test(text) ? [{ line, path: pathIn(text) }] : []));
  } catch {
    // The stack is still worth logging, as when no file can be opened any more.
    return [];
  }
};

/** Adds to each frame in the bundle the module that it comes from. A source map would cost every start much time and memory. */
const withModules = (stack: string): string =>
  stack.replaceAll(FRAME, (frame, url: string, at: string) => {
    if (!url.startsWith(BUNDLE) || url.includes('..')) return frame;
    const modules = modulesByFile.get(url) ?? modulesIn(url);
    if (modules.length > 0) modulesByFile.set(url, modules);
    const module = modules.findLast(({ line }) => line < Number(at));
    return module ? `${frame} [${module.path}]` : frame;
  });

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

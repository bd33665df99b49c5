import { copyFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export const logFileOf = (directory: string, suite: string): string =>
  join(directory, `${suite.replaceAll('/', '-')}.log`);

export const readLog = (file: string): string[] => (existsSync(file) ? readFileSync(file, 'utf8').split('\n') : []);

/** The next run overwrites the suite's log. @returns the copy */
export const saveLog = (directory: string, suite: string): string => {
  const failures = join(directory, 'failures');
  const copy = logFileOf(failures, `${suite}-${new Date().toISOString().replaceAll(/\D/g, '')}`);
  mkdirSync(failures, { recursive: true });
  copyFileSync(logFileOf(directory, suite), copy);
  return copy;
};

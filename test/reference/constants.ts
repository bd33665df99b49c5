import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../../src/kernel/time.ts';
import { PROJECT } from '../machine/build.ts';

const SOURCES = globSync('src/**/*.ts', { cwd: PROJECT });

/**
 * The value of a constant, read from the source, so that nothing has to be exported only for the manual.
 * @param file the end of its path
 */
export const constant = <Value = number>(file: string, name: string): Value => {
  const declaration = new RegExp(`^(?:export )?const ${name}\\b[^=]*= ([^;]+?)(?: as const)?;$`, 'm');
  const expressions = SOURCES.filter((path) => path.endsWith(`/${file}`)).flatMap(
    (path) => declaration.exec(readFileSync(join(PROJECT, path), 'utf8'))?.[1] ?? [],
  );
  if (expressions.length !== 1) throw new Error(`${name} is declared ${expressions.length} times in ${file}`);
  return runInNewContext(`(${expressions[0]})`, { SECOND_MS, MINUTE_MS, HOUR_MS, DAY_MS }) as Value;
};

type Units = readonly (readonly [size: number, name: string])[];

/** In the largest unit that gives a whole number. */
const inUnits =
  (units: Units) =>
  (value: number): string => {
    const [size, name] = units.find(([one]) => value % one === 0) ?? [1, ''];
    return `${(value / size).toLocaleString('en')} ${name}`.trim().replace(/^1 days$/, '1 day');
  };

export const formatTime = inUnits([
  [DAY_MS, 'days'],
  [HOUR_MS, 'h'],
  [MINUTE_MS, 'min'],
  [SECOND_MS, 's'],
  [1, 'ms'],
]);
const formatSize = inUnits([
  [2 ** 20, 'MiB'],
  [2 ** 10, 'KiB'],
  [1, 'bytes'],
]);

export const time = (file: string, name: string): string => formatTime(constant(file, name));
export const size = (file: string, name: string): string => formatSize(constant(file, name));
export const count = (file: string, name: string): string => constant(file, name).toLocaleString('en');

import { execFile, execFileSync } from 'node:child_process';
import { cpSync, existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Component } from '../../scripts/sbom.ts';
import { PROJECT } from '../machine/build.ts';

/** The environment without what npm passes to its scripts, which would carry this project's settings along. A registry may need the CA. */
export const OUTSIDE_NPM: NodeJS.ProcessEnv = Object.fromEntries(
  Object.entries(process.env).filter(
    ([name]) => !/^npm_(?!config_(registry|cache))|^NODE_(?!EXTRA_CA_CERTS)/.test(name),
  ),
);

/** Copies a built package as `umpire install` does. */
export const copyRelease = async (from: string, to: string): Promise<void> => {
  await promisify(execFile)(process.execPath, [join(from, 'dist/scripts/copy-release.js'), '--with-node', from, to]);
};

/** Copies the files that a commit would have now, without the tests. */
export const copySources = (to: string): void => {
  const list = ['ls-files', '-z', '--cached', '--others', '--exclude-standard', '--', ':!test'];
  for (const file of execFileSync('git', list, { cwd: PROJECT, encoding: 'utf8' }).split('\0'))
    if (file && existsSync(join(PROJECT, file))) cpSync(join(PROJECT, file), join(to, file));
};

const jsonIn = <T>(file: string): T => JSON.parse(readFileSync(file, 'utf8')) as T;
const labelOf = ({ name, version }: Component): string => `${name}@${version}`;

/** What a bill of materials lists for one part of Umpire, or by default for none, as `NAME@VERSION`. */
export const listedIn = (sbom: string, part?: string): string[] =>
  jsonIn<{ components: Component[] }>(sbom)
    .components.filter(({ properties }) => (part ? properties?.some(({ value }) => value === part) : !properties))
    .map(labelOf)
    .toSorted();

/** The packages that really are in an installed Umpire, as `NAME@VERSION`. */
export const packagesIn = (directory: string): string[] => {
  const manifests = globSync('**/node_modules/{[!@]*,@*/*}/package.json', { cwd: directory });
  return [...new Set(manifests.map((path) => labelOf(jsonIn(join(directory, path)))))].toSorted();
};

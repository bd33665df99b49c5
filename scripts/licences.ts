import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/* The notices that the licences of other people's packages require in every copy. */

export const LICENCE_FILE = /^(licen[cs]e|copying|notice)/i;

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
}

/** The directories of the npm packages that these files belong to. */
export const packagesOf = (files: readonly string[]): string[] => [
  ...new Set(files.flatMap((file) => /^.*\/node_modules\/(?:@[^/]+\/)?[^./][^/]*(?=\/)/.exec(file) ?? [])),
];

export const noticeOf = (title: string, files: readonly string[]): string =>
  `${[`## ${title}`, ...files.map((file) => readFileSync(file, 'utf8').replaceAll('\r', '').trim())].join('\n\n')}\n`;

const noticeOfPackage = (directory: string): string => {
  const { name, version, license } = JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8')) as Manifest;
  const files = readdirSync(directory, { withFileTypes: true })
    .filter((entry) => entry.isFile() && LICENCE_FILE.test(entry.name))
    .map((entry) => join(directory, entry.name));
  return noticeOf(`${name} - ${version}${license ? ` (${license})` : ''}`, files);
};

/** In the form in which Vite lists the packages of the dashboard. */
export const noticesOf = (directories: readonly string[]): string =>
  [...new Set(directories.map(noticeOfPackage))].toSorted().join('\n');

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/* The notices that the licences of other people's packages require in every copy. */

export const LICENCE_FILE = /^(licen[cs]e|copying|notice)/i;

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
  /** Its earlier form. */
  readonly licenses?: readonly { readonly type: string }[];
  readonly author?: string | { readonly name?: string };
}

/** The directories of the npm packages that these files belong to. */
export const packagesOf = (files: readonly string[]): string[] => [
  ...new Set(files.flatMap((file) => /^.*\/node_modules\/(?:@[^/]+\/)?[^./][^/]*(?=\/)/.exec(file) ?? [])),
];

const textOf = (file: string): string => readFileSync(file, 'utf8').replaceAll('\r', '').trim();

export const noticeOf = (title: string, files: readonly string[]): string =>
  `${[`## ${title}`, ...files.map(textOf)].join('\n\n')}\n`;

const filesIn = (directory: string, name: RegExp): string[] =>
  readdirSync(directory, { withFileTypes: true })
    .filter((entry) => entry.isFile() && name.test(entry.name))
    .map((entry) => join(directory, entry.name));

/** What a package without a licence file says elsewhere. */
const statementOf = (directory: string, { author }: Manifest): string => {
  const [readme = ''] = filesIn(directory, /^readme/i).map(textOf);
  const name = typeof author === 'object' ? author.name : author;
  return /^Copyright [^]*/m.exec(readme)?.[0] ?? `By ${name ?? 'its authors'}. It names its licence, but has no copy.`;
};

const noticeOfPackage = (directory: string): string => {
  const manifest = JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8')) as Manifest;
  const { name, version, licenses, license = licenses?.map(({ type }) => type).join(' OR ') } = manifest;
  const files = filesIn(directory, LICENCE_FILE);
  const notice = noticeOf(`${name} - ${version}${license ? ` (${license})` : ''}`, files);
  return files.length > 0 ? notice : `${notice}\n${statementOf(directory, manifest)}\n`;
};

/** In the form in which Vite lists the packages of the dashboard. */
export const noticesOf = (directories: readonly string[]): string =>
  [...new Set(directories.map(noticeOfPackage))].toSorted().join('\n');

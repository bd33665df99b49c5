import { readFileSync, writeFileSync } from 'node:fs';
import { shippedPackages } from './dependencies.ts';
import { noticesOf } from './licences.ts';

/*
 * Writes the software bill of materials of a build, in CycloneDX 1.6. Run it in the project's root. It lists what the licence notices
 * list, so the two cannot differ. It has no date, because the installer takes a build with other files for an upgrade.
 */

export interface Component {
  readonly type: 'application' | 'library' | 'platform';
  readonly name: string;
  readonly version: string;
  readonly purl: string;
  readonly licenses?: readonly object[];
  readonly properties?: readonly { readonly name: string; readonly value: string }[];
  readonly components?: readonly Component[];
}

const textOf = (path: string): string => readFileSync(path, 'utf8');

/** A package may name a file instead of an SPDX expression. */
export const licencesOf = (licence: string): Component['licenses'] =>
  /^\S+( (AND|OR|WITH) \S+)*$/.test(licence) ? [{ expression: licence }] : [{ license: { name: licence } }];

/** It is compiled into better-sqlite3, where no scanner would look for it. */
const sqlite = (): Component => {
  const header = textOf('node_modules/better-sqlite3/deps/sqlite3/sqlite3.h');
  const version = /^#define SQLITE_VERSION +"(.+)"/m.exec(header)?.[1];
  if (!version) throw new Error('better-sqlite3 no longer says which SQLite it contains.');
  return { type: 'library', name: 'sqlite', version, purl: `pkg:generic/sqlite@${version}` };
};

const packagesIn = (part: string, notices: string) =>
  [...notices.matchAll(/^## (\S+) - (\d\S*)(?: \((.+)\))?$/gm)].map(([, name = '', version = '', licence]) => {
    const purl = `pkg:npm/${name.replace('@', '%40')}@${encodeURIComponent(version)}`;
    return { part, name, version, licence, purl };
  });

const npmComponents = (): Component[] => {
  const packages = [
    ...packagesIn('service', noticesOf(shippedPackages('.'))),
    ...packagesIn('command', textOf('dist/licenses.md')),
    ...packagesIn('dashboard', textOf('dist/web/licenses.md')),
  ];
  const distinct = new Map(packages.map((one) => [one.purl, one]));
  return [...distinct.values()].map(({ name, version, licence, purl }) => {
    const parts = new Set(packages.filter((one) => one.purl === purl).map(({ part }) => part));
    return {
      type: 'library',
      name,
      version,
      purl,
      ...(licence && { licenses: licencesOf(licence) }),
      properties: [...parts].map((value) => ({ name: 'umpire:part', value })),
      ...(name === 'better-sqlite3' && { components: [sqlite()] }),
    };
  });
};

/** @param others what a package brings besides the build */
export const sbomWith = (others: readonly Component[]): string => {
  const { name, version, license } = JSON.parse(textOf('package.json')) as Record<
    'name' | 'version' | 'license',
    string
  >;
  const component = { type: 'application', name, version, licenses: licencesOf(license) };
  const components = [...others, ...npmComponents()];
  const sbom = { bomFormat: 'CycloneDX', specVersion: '1.6', version: 1, metadata: { component }, components };
  return `${JSON.stringify(sbom, null, 2)}\n`;
};

if (import.meta.main) writeFileSync('dist/sbom.cdx.json', sbomWith([]));

import { spawnSync } from 'node:child_process';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { dependenciesOf, shippedPackages } from './dependencies.ts';
import { noticesOf } from './licences.ts';

/*
 * Writes the software bill of materials of a build, in CycloneDX 1.6. Run it in the project's root. It lists what the licence notices
 * list, so the two cannot differ.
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

const purlOf = (name: string, version: string): string =>
  `pkg:npm/${name.replace('@', '%40')}@${encodeURIComponent(version)}`;

const packagesIn = (part: string, notices: string) =>
  [...notices.matchAll(/^## (\S+) - (\d\S*)(?: \((.+)\))?$/gm)].map(([, name = '', version = '', licence]) => ({
    part,
    name,
    version,
    licence,
    purl: purlOf(name, version),
  }));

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

const manifestIn = (directory: string) =>
  JSON.parse(textOf(`${directory}/package.json`)) as Record<'name' | 'version' | 'license', string>;

const purlIn = (directory: string): string => {
  const { name, version } = manifestIn(directory);
  return purlOf(name, version);
};

/** Umpire depends on what its manifest names, and on each part that no other one needs, such as Node or a library of the command. */
const graphOf = (root: string, components: readonly Component[]) => {
  const listed = new Set(components.map(({ purl }) => purl));
  const shipped = new Map(shippedPackages('.').map((directory) => [purlIn(directory), directory]));
  const listedFor = (directory: string): string[] =>
    dependenciesOf('.', directory)
      .map(purlIn)
      .filter((purl) => listed.has(purl));
  const parts = components.map(({ name, purl, components: inner = [] }) => {
    const packages = purl.startsWith('pkg:npm/') ? listedFor(shipped.get(purl) ?? `node_modules/${name}`) : [];
    return { ref: purl, dependsOn: [...packages, ...inner.map((one) => one.purl)] };
  });
  const needed = new Set(parts.flatMap(({ dependsOn }) => dependsOn));
  const direct = new Set([...listedFor('.'), ...[...listed].filter((purl) => !needed.has(purl))]);
  return [{ ref: root, dependsOn: [...direct] }, ...parts];
};

const withReference = (component: Component): object => ({
  'bom-ref': component.purl,
  ...component,
  components: component.components?.map(withReference),
});

/** That of the sources, not of the build, because the installer takes a build with other files for an upgrade. */
const timestamp = (): string => {
  const committed = (): string | undefined =>
    spawnSync('git', ['log', '-1', '--format=%ct'], { encoding: 'utf8' }).stdout;
  const seconds = Number(process.env['SOURCE_DATE_EPOCH'] ?? committed());
  return new Date(seconds ? seconds * 1000 : statSync('package.json').mtime).toISOString();
};

/** @param others what a package brings besides the build */
export const sbomWith = (others: readonly Component[]): string => {
  const { name, version, license } = manifestIn('.');
  const root = `${name}@${version}`;
  const component = { 'bom-ref': root, type: 'application', name, version, licenses: licencesOf(license) };
  const components = [...others, ...npmComponents()];
  const sbom = {
    bomFormat: 'CycloneDX',
    specVersion: '1.6',
    version: 1,
    metadata: { timestamp: timestamp(), component },
    components: components.map(withReference),
    dependencies: graphOf(root, components),
  };
  return `${JSON.stringify(sbom, null, 2)}\n`;
};

if (import.meta.main) writeFileSync('dist/sbom.cdx.json', sbomWith([]));

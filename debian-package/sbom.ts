import { readFileSync } from 'node:fs';
import { licencesOf, sbomWith, type Component } from '../scripts/sbom.ts';
import { bundledCondaPackages } from './conda-packages.ts';

/* Prints the bill of materials of the build, together with the package's Node. In the project's root: sbom.ts RELEASE NODE */

const [release = '', node = ''] = process.argv.slice(2);

/** Scanners know the flaws of Node.js by its CPE. */
const nodeOf = (version: string, purl: string): Component & { readonly cpe: string } => ({
  type: 'platform',
  name: 'nodejs',
  version,
  purl,
  cpe: `cpe:2.3:a:nodejs:node.js:${version}:*:*:*:*:*:*:*`,
  licenses: licencesOf('MIT'),
});

const fromCondaForge = bundledCondaPackages(release, node).map(
  ({ name, version, build, subdir, license }): Component => {
    const purl = `pkg:conda/${name}@${version}?build=${build}&channel=conda-forge&subdir=${subdir}`;
    return name === 'nodejs'
      ? nodeOf(version, purl)
      : { type: 'library', name, version, purl, licenses: licencesOf(license) };
  },
);

/** It may be for another kind of machine, so it cannot be asked. */
const fromNodejsOrg = (): Component => {
  const version = /^RELEASE=(.+)$/m.exec(readFileSync('scripts/node.sh', 'utf8'))?.[1] ?? '';
  return nodeOf(version, `pkg:generic/node@${version}`);
};

process.stdout.write(sbomWith(fromCondaForge.length > 0 ? fromCondaForge : [fromNodejsOrg()]));

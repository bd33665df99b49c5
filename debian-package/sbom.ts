import { licencesOf, sbomWith, type Component } from '../scripts/sbom.ts';

/* Prints the bill of materials of the build, together with the package's Node, which runs this. Run it in the project's root. */

const { node: version } = process.versions;

/** Scanners know the flaws of Node.js by its CPE. */
const node: Component & { readonly cpe: string } = {
  type: 'platform',
  name: 'nodejs',
  version,
  purl: `pkg:generic/node@${version}`,
  cpe: `cpe:2.3:a:nodejs:node.js:${version}:*:*:*:*:*:*:*`,
  licenses: licencesOf('MIT'),
};

process.stdout.write(sbomWith([node]));

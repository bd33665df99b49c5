import { readFileSync } from 'node:fs';
import { defineConfig, type OutputChunk, type Plugin } from 'rolldown';
import { noticesOf, packagesOf } from './scripts/licences.ts';
import { ROUTINE_DIGESTS } from './src/corosync/scripts.ts';

const FILE = 'umpire.cjs';

/** Node reads a file faster if it is all ASCII. */
const inAscii = (text: string): string =>
  text.replace(/[^\n -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** A function whose text holds a chunk as a comment. Node skips a comment much faster than code or a string. */
const holderOf = ({ fileName, code }: OutputChunk): string =>
  `'./${fileName}': () => {\n//${inAscii(JSON.stringify(code))}\n},`;

const loaderOf = (chunks: readonly OutputChunk[]): string => `#!/usr/bin/env node
${readFileSync('scripts/require-node.cjs', 'utf8')}
const holders = {
${chunks.map(holderOf).join('\n')}
};
const modules = {};
const load = (name) => {
  if (!(name in holders)) return require(name);
  if (!(name in modules)) {
    const holder = String(holders[name]);
    const code = JSON.parse(holder.slice(holder.indexOf('"'), -1));
    modules[name] = {};
    Function('require', 'exports', code)(load, modules[name]);
  }
  return modules[name];
};
load('./${FILE}');
`;

/** Puts all chunks into one file, so that Node parses only those that a command imports. People download it alone, so it has its notices. */
const oneFile: Plugin = {
  name: 'one-file',
  generateBundle(_options, bundle) {
    const chunks = Object.values(bundle).filter((output) => output.type === 'chunk');
    for (const { fileName } of chunks) delete bundle[fileName];
    const notices = noticesOf(packagesOf(chunks.flatMap(({ moduleIds }) => moduleIds)));
    this.emitFile({ type: 'asset', fileName: 'licenses.md', source: notices });
    const comment = inAscii(notices).replaceAll('*/', '* /');
    this.emitFile({ type: 'asset', fileName: FILE, source: `${loaderOf(chunks)}/*\n${comment}*/\n` });
  },
};

/** CommonJS, so that an older Node can read the downloaded file, and say that it is too old. */
export default defineConfig({
  input: 'src/cli/main.ts',
  platform: 'node',
  transform: { target: 'node26', define: { BUNDLED_ROUTINE_DIGESTS: JSON.stringify(ROUTINE_DIGESTS) } },
  plugins: [oneFile],
  output: { dir: 'dist', entryFileNames: FILE, format: 'cjs', dynamicImportInCjs: false, minify: true },
});

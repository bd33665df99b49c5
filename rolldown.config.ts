import { readFileSync } from 'node:fs';
import { defineConfig, type Plugin } from 'rolldown';
import { noticesOf, packagesOf } from './scripts/licences.ts';
import { ROUTINE_DIGESTS } from './src/corosync/scripts.ts';

/** People download the command alone, so it has the notices of its packages. The bill of materials reads them from `licenses.md`. */
const withNotices: Plugin = {
  name: 'with-notices',
  generateBundle(_options, bundle) {
    for (const command of Object.values(bundle).filter((output) => output.type === 'chunk')) {
      const notices = noticesOf(packagesOf(command.moduleIds));
      this.emitFile({ type: 'asset', fileName: 'licenses.md', source: notices });
      command.code += `\n/*\n${notices.replaceAll('*/', '* /')}*/\n`;
    }
  },
};

/** CommonJS in the syntax of Node 20, so that an older Node can parse the downloaded file, and say that it is too old. */
export default defineConfig({
  input: 'src/cli/main.ts',
  platform: 'node',
  transform: { target: 'node20', define: { BUNDLED_ROUTINE_DIGESTS: JSON.stringify(ROUTINE_DIGESTS) } },
  plugins: [withNotices],
  output: {
    dir: 'dist',
    entryFileNames: 'umpire.cjs',
    format: 'cjs',
    codeSplitting: false,
    minify: true,
    // The directive counts only as the first statement.
    postBanner: `#!/usr/bin/env node\n'use strict';\n${readFileSync('scripts/require-node.cjs', 'utf8')}`,
  },
});

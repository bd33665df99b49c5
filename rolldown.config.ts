import { defineConfig } from 'rolldown';

/** CommonJS, because Node 20 reads a downloaded file without an extension as that. */
export default defineConfig({
  input: 'src/cli/main.ts',
  platform: 'node',
  transform: { target: 'node20' },
  output: { file: 'dist/umpire.cjs', format: 'cjs', minify: true, postBanner: '#!/usr/bin/env node' },
});

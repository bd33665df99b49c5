import { spawnSync } from 'node:child_process';

const isThere = ['certutil', 'crlutil'].every((tool) => spawnSync('sh', ['-c', `command -v ${tool}`]).status === 0);

/** Whether to skip tests that need the NSS tools. In CI they fail instead. */
export const isNssSkipped = !isThere && !process.env['CI'];
/** For the title of such a test. */
export const whyNssSkipped = isNssSkipped
  ? ' (skipped: certutil is not here; "sh test/machine/install.sh libnss3-tools" installs it)'
  : '';

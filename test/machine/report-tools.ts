import { spawnSync } from 'node:child_process';

const isThere = ['pdftoppm', 'pdftotext', 'pdffonts', 'ssconvert'].every(
  (tool) => spawnSync('sh', ['-c', `command -v ${tool}`]).status === 0,
);

/** Whether to skip tests that need a PDF viewer and a spreadsheet program. In CI they fail instead. */
export const areReportToolsSkipped = !isThere && !process.env['CI'];
/** For the title of such a test. */
export const whyReportToolsSkipped = areReportToolsSkipped
  ? ' (skipped: pdftoppm or ssconvert is not here; "sh test/machine/install.sh poppler-utils gnumeric" installs them)'
  : '';

import { fileURLToPath } from 'node:url';

/** The built code is one level deeper than its source, in `dist`. */
const ROOT = new URL(import.meta.url.endsWith('.ts') ? '../../../' : '../../../../', import.meta.url);

/** The path of a file that comes with the package. */
export const packageFile = (path: string): string => fileURLToPath(new URL(path, ROOT));

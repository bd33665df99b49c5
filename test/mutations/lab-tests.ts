import { spawn } from 'node:child_process';
import { addAbortListener, once } from 'node:events';
import { copyFileSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { text } from 'node:stream/consumers';
import type { JsonTestResults } from 'vitest/node';
import type { ProjectCopy } from './copy.ts';
import type { Result, Selection } from './results.ts';

const OWN_CONFIG = 'own.config.ts';

/** The runner of the suites passes no options on to Vitest, so they go into the copy's configuration. */
const configure = (copy: ProjectCopy, options: object): void => {
  if (!existsSync(copy.path(OWN_CONFIG))) copyFileSync(copy.path('vitest.config.ts'), copy.path(OWN_CONFIG));
  writeFileSync(
    copy.path('vitest.config.ts'),
    `import own from './${OWN_CONFIG}';\nexport default { ...own, test: { ...own.test, ...${JSON.stringify(options)} } };\n`,
  );
};

/** Runs tests of one end-to-end suite in the copy, up to the first that fails: the later ones build on it. */
export const runInLab = async (
  copy: ProjectCopy,
  { file, titles }: Selection,
  stop: AbortSignal,
): Promise<Result[]> => {
  const outputFile = copy.path('results.json');
  rmSync(outputFile, { force: true });
  configure(copy, { reporters: ['json'], outputFile, bail: 1, testNamePattern: titles?.source });
  const child = spawn(process.execPath, ['test/e2e/run.ts', '--quick', basename(file, '.spec.ts')], {
    cwd: copy.directory,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  // It takes its lab down then.
  using _ = addAbortListener(stop, () => child.kill());
  const [printed] = await Promise.all([text(child.stdout), once(child, 'close')]);
  if (!existsSync(outputFile)) return [{ file, title: '', failure: printed.trim() }];
  const { testResults } = JSON.parse(readFileSync(outputFile, 'utf8')) as JsonTestResults;
  return testResults.flatMap(({ message, assertionResults }) => [
    ...(message ? [{ file, title: '', failure: message }] : []),
    ...assertionResults
      .filter(({ status }) => status === 'passed' || status === 'failed')
      .map(({ title, failureMessages }) => ({ file, title, failure: failureMessages?.[0] ?? null })),
  ]);
};

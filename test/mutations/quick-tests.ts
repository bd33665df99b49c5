import { relative } from 'node:path';
import { createVitest, type TestCase, type TestModule, type Vitest } from 'vitest/node';
import type { ProjectCopy } from './copy.ts';
import { isCatch, type Result, type Selection } from './results.ts';

/** Ends the trial of a mutation that makes a test hang. A proof needs a few seconds of processor time. */
const TIMEOUT_MS = 120_000;

interface Thrown {
  readonly name?: string;
  readonly message: string;
  readonly cause?: Thrown;
}

/** Runs unit and feature tests in the copy. Vitest and its databases start once, but each run has a new worker, which loads the code again. */
export class QuickTests implements AsyncDisposable {
  private readonly vitest: Vitest;
  private results: Result[] = [];
  private endsAtCatch = false;

  private constructor(vitest: Vitest) {
    this.vitest = vitest;
  }

  static async start({ directory }: ProjectCopy): Promise<QuickTests> {
    process.chdir(directory);
    const reporter = {
      onTestCaseResult: (test: TestCase) => tests.onTest(test),
      onTestModuleEnd: (module: TestModule) => tests.onModule(module),
    };
    const options = { project: ['unit', 'features'], watch: false, maxWorkers: 1, tagsFilter: ['!thorough'] };
    const tests: QuickTests = new QuickTests(
      await createVitest({ ...options, testTimeout: TIMEOUT_MS, hookTimeout: TIMEOUT_MS, reporters: [reporter] }),
    );
    for (const { config } of tests.vitest.projects)
      config.execArgv.push(`--import=${directory}/test/mutations/quick-imports.js`);
    await tests.vitest.standalone();
    return tests;
  }

  async run(selections: readonly Selection[], { endsAtCatch }: { readonly endsAtCatch: boolean }): Promise<Result[]> {
    this.results = [];
    this.endsAtCatch = endsAtCatch;
    const specifications = selections.flatMap(({ file, titles }) =>
      this.vitest
        .getModuleSpecifications(`${this.vitest.config.root}/${file}`)
        .map(({ project, moduleId }) => project.createSpecification(moduleId, { testNamePattern: titles })),
    );
    if (specifications.length > 0) await this.vitest.runTestSpecifications(specifications);
    return this.results;
  }

  /** Vitest keeps what it has compiled, until it is told that the file has changed. */
  reload(file: string): void {
    this.vitest.invalidateFile(`${this.vitest.config.root}/${file}`);
  }

  cancel(): void {
    void this.vitest.cancelCurrentRun('test-failure');
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.vitest.close();
  }

  private onTest(test: TestCase): void {
    const { state, errors: [error] = [] } = test.result();
    if (state !== 'passed' && state !== 'failed') return;
    const result = this.record(test.module, test.name, state === 'failed' ? error : undefined);
    if (this.endsAtCatch && isCatch(result)) this.cancel();
  }

  private onModule(module: TestModule): void {
    for (const error of [module, ...module.children.allSuites()].flatMap((suite) => suite.errors()))
      this.record(module, '', error);
  }

  private record({ moduleId }: TestModule, title: string, error: Thrown | undefined): Result {
    const result = { file: relative(this.vitest.config.root, moduleId), title, failure: error ? textOf(error) : null };
    this.results.push(result);
    return result;
  }
}

/** fast-check wraps the error of a property. */
const textOf = ({ name, message, cause }: Thrown): string =>
  cause && message.startsWith('Property failed after') ? textOf(cause) : `${name}: ${message}`;

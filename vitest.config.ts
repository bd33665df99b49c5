import { defineConfig } from 'vitest/config';
import { machineTags } from './test/machine/tools.ts';
import { BUILT_FILES, fromBuild } from './test/runner/from-build.ts';
import { PROJECT_FILES } from './test/runner/projects.ts';

const decorators = { decorator: { legacy: true, emitDecoratorMetadata: true } };
/** The default of one second is too short on a busy machine. This is still shorter than the lease of a delivery. */
const patient = { poll: { timeout: 50_000 } };
const plugins = fromBuild();
/**
 * A worker loads the whole service, and each test leaves much garbage. With more room, V8 collects it less often, and does not drop code
 * that the next file needs again. The cores are busy anyway, so more threads only add work. Vitest does not pass `--execArgv` from the
 * command line on to projects.
 */
const execArgv = [
  '--min-semi-space-size=32',
  '--max-semi-space-size=64',
  '--initial-old-space-size=512',
  '--no-flush-bytecode',
  '--single-threaded-gc',
];

/** `unit` and `features` need Redis and PostgreSQL from Debian; `lab` and `e2e` need root and the lab's hosts. */
export default defineConfig({
  oxc: decorators,
  test: {
    tags: [{ name: 'thorough', description: 'Only `npm run test:all` runs it.' }, ...machineTags()],
    projects: [
      {
        oxc: decorators,
        plugins,
        test: {
          name: 'unit',
          setupFiles: 'test/runner/each-file.ts',
          globalSetup: 'test/runner/scratch.ts',
          // Importing everything again for each file would take a third of the time.
          isolate: false,
          execArgv,
          expect: patient,
          // Only meant to end tests that hang. Speed is measured in test/bench.
          testTimeout: 240_000,
          hookTimeout: 240_000,
          // Node loads the model itself, because a call between modules that Vitest has loaded is several times as slow.
          server: { deps: { external: [BUILT_FILES, /hand-over\/model\//] } },
          include: PROJECT_FILES.unit,
        },
      },
      {
        oxc: decorators,
        plugins,
        test: {
          name: 'features',
          setupFiles: 'test/runner/each-file.ts',
          isolate: false,
          execArgv,
          expect: patient,
          server: { deps: { external: [BUILT_FILES] } },
          include: PROJECT_FILES.features,
          globalSetup: ['test/runner/scratch.ts', 'test/features/prepared-databases.ts'],
          // These run beside the labs, and may then get only a tenth of a core.
          testTimeout: 600_000,
          hookTimeout: 600_000,
        },
      },
      { test: { name: 'package', include: PROJECT_FILES.package, testTimeout: 900_000, hookTimeout: 300_000 } },
      {
        oxc: decorators,
        test: {
          name: 'lab',
          include: PROJECT_FILES.lab,
          testTimeout: 180_000,
          hookTimeout: 300_000,
          fileParallelism: false,
        },
      },
      {
        oxc: decorators,
        test: {
          name: 'e2e',
          setupFiles: 'test/e2e/watch-quorum.ts',
          include: PROJECT_FILES.e2e,
          // Many a question starts a process on a host.
          expect: { poll: { ...patient.poll, interval: 250 } },
          // Generous, because several suites share the machine.
          testTimeout: 600_000,
          hookTimeout: 300_000,
          fileParallelism: false,
        },
      },
    ],
  },
});

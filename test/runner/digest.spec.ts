import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { PROJECT } from '../machine/build.ts';
import { digestsOf, readProject } from './digest.ts';
import { suitesOf } from './suites.ts';

const files = readProject(PROJECT);
const suites = suitesOf('all');

/** Files move between the parts when one is added. The reference pages name the proofs of the promises, which are in every suite. */
const FEATURES = suites.find(
  ({ name, specs }) => name.startsWith('features/') && !specs?.includes('test/features/reference.spec.ts'),
)!.name;

const isChangedBy = (name: string, path: string): boolean => {
  const suite = suites.find((each) => each.name === name);
  const content = files.get(path);
  if (!suite || !content) throw new Error(`there is no ${suite ? path : name}`);
  const changed = new Map([...files, [path, Buffer.concat([content, Buffer.from('\n')])]]);
  return digestsOf(suite, changed).digest !== digestsOf(suite, files).digest;
};

it('passes on the reason why git cannot list the files', () => {
  const directory = mkdtempSync(join(tmpdir(), 'umpire-digest-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, '.git'), 'damaged');
  expect(() => readProject(directory)).toThrow(/^git cannot list the files of the project:\n.*\.git/);
});

describe('The digest of what a suite tests', () => {
  it.each([
    ['e2e/tour', 'src/corosync/scripts/stop-qdevice.sh'],
    ['e2e/tour', 'package-lock.json'],
    ['e2e/tour', 'test/e2e/tour.spec.ts'],
    ['e2e/tour', 'test/lab/host/init.sh'],
    ['e2e/tour', 'test/e2e/service.ts'],
    ['e2e/tutorial', 'docs/tutorial.md'],
    ['faults/matrix', 'test/faults/faulty-service.ts'],
    [FEATURES, 'test/features/app.ts'],
    [FEATURES, 'test/features/prepared-databases.ts'],
    ['e2e/tour', 'src/changes/catalogue.ts'],
    ['e2e/backup', 'src/backups/restored-access.ts'],
    ['e2e/command-line', 'src/kernel/findings/steps.ts'],
    ['e2e/dashboard', 'web/pages/settings/receivers.ts'],
    ['quiet', 'src/delivery/deliver-notices.ts'],
    ['lint', 'test/e2e/tour.spec.ts'],
  ])('changes for %s with %s', (suite, path) => {
    expect(isChangedBy(suite, path)).toBe(true);
  });

  it.each([
    ['e2e/tour', 'test/e2e/ha.spec.ts'],
    ['e2e/tour', 'test/features/fake-hosts.ts'],
    ['e2e/tour', 'docs/contributing.md'],
    [FEATURES, 'test/e2e/tour.spec.ts'],
  ])('stays for %s with %s', (suite, path) => {
    expect(isChangedBy(suite, path)).toBe(false);
  });

  it.each(['faults/matrix', 'chaos', 'e2e/hand-over', 'e2e/slow-hosts'])(
    'stays for %s, which is about jobs, if wording, reports or delivery change',
    (suite) => {
      const paths = ['kernel/findings/steps.ts', 'reports/sources.ts', 'delivery/deliver-notices.ts'];
      expect(paths.filter((path) => isChangedBy(suite, `src/${path}`))).toEqual([]);
    },
  );
});

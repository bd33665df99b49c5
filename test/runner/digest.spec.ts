import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { PROJECT } from '../machine/build.ts';
import { digestOf, readProject } from './digest.ts';
import { suitesOf } from './suites.ts';

const files = readProject(PROJECT);
const suites = suitesOf('all');

const isChangedBy = (name: string, path: string): boolean => {
  const suite = suites.find((each) => each.name === name);
  const content = files.get(path);
  if (!suite || !content) throw new Error(`there is no ${suite ? path : name}`);
  const changed = new Map([...files, [path, Buffer.concat([content, Buffer.from('\n')])]]);
  return digestOf(suite, changed) !== digestOf(suite, files);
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
    ['faults/matrix-1', 'test/faults/faulty-service.ts'],
    ['features/changes', 'test/features/fake-hosts.ts'],
    ['features/changes', 'test/features/prepared-databases.ts'],
    ['lint', 'test/e2e/tour.spec.ts'],
  ])('changes for %s with %s', (suite, path) => {
    expect(isChangedBy(suite, path)).toBe(true);
  });

  it.each([
    ['e2e/tour', 'test/e2e/ha.spec.ts'],
    ['e2e/tour', 'test/features/fake-hosts.ts'],
    ['e2e/tour', 'docs/contributing.md'],
    ['features/changes', 'test/e2e/tour.spec.ts'],
  ])('stays for %s with %s', (suite, path) => {
    expect(isChangedBy(suite, path)).toBe(false);
  });
});

import { createTwoFilesPatch, FILE_HEADERS_ONLY } from 'diff';
import { configPathOf, type ConfigChange, type ConfigText } from './config-change.ts';
import type { PlannedStep } from '../../rules/jobs/plan.ts';

export interface FileChange {
  readonly path: string;
  readonly hosts: readonly string[];
  readonly diff: string;
}

/** `totem.key` is the cluster's secret, if it is not in a file of its own. It may also linger in a comment. */
const SECRET = /\b(key\s*:).*/g;

const shown = ({ base64 }: ConfigText): string =>
  Buffer.from(base64, 'base64').toString().replace(SECRET, '$1 (hidden)');

/** How these steps change corosync.conf. */
export const configChangesIn = (steps: readonly Pick<PlannedStep, 'name' | 'input'>[]): FileChange[] =>
  steps
    // The input is empty after an erasure.
    .filter(({ name, input }) => ['guard-config', 'restore-file'].includes(name) && 'after' in input)
    .map(({ input }) => {
      const change = input as unknown as ConfigChange;
      const path = configPathOf(change);
      const before = shown(change.before);
      const after = shown(change.after);
      const diff = createTwoFilesPatch(path, path, before, after, undefined, undefined, {
        context: 3,
        headerOptions: FILE_HEADERS_ONLY,
      });
      return { path, hosts: change.nodes.map(({ subject }) => subject), diff };
    });

import type { JobSummary } from '../../../client/umpire.ts';

const COMMANDS: Partial<Record<JobSummary['kind'], string>> = {
  'prepare-arbiter': 'prepare',
  'retire-instance': 'retire',
  'prove-arbiter': 'test-arbiter',
  'sync-standby': 'test-standby',
  'install-agent': 'agent install',
  'remove-agent': 'agent remove',
};

/** A job is called after the command that requests it. The API has other names for some. */
export const jobName = ({ kind, options }: Pick<JobSummary, 'kind' | 'options'>): string => {
  if (kind === 'reconcile' && options['toArbiterId']) return 'move';
  return kind === 'restrict' && options['lift'] ? 'restrict --lift' : (COMMANDS[kind] ?? kind);
};

import { error, type Finding } from '../../kernel/finding.ts';
import { conflict, type Refusal } from '../../kernel/refusal.ts';
import type { Freeze } from './freeze.entity.ts';

/** Aborts work on hosts. */
export class ServiceFrozen extends Error {
  readonly reason: string;

  constructor({ reason }: Pick<Freeze, 'reason'>) {
    super('the service is frozen');
    this.reason = reason ?? '';
  }
}

export const refusedByFreeze = ({ reason }: Pick<Freeze, 'reason'>): Refusal => {
  const finding: Finding = error(
    'service_frozen',
    'service',
    `All work on hosts is frozen (${reason ?? ''}). Try again once the freeze is released ("umpire unfreeze"). Dry runs and vote monitoring continue.`,
  );
  return conflict(finding.code, finding.message, [finding]);
};

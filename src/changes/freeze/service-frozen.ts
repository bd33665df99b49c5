import { error } from '../../kernel/finding.ts';
import { conflict, type Refusal } from '../../kernel/refusal.ts';
import type { Freeze } from './freeze.entity.ts';

/** Aborts work on hosts. */
export class ServiceFrozen extends Error {
  readonly reason: string;

  constructor({ reason }: Pick<Freeze, 'reason'>) {
    super('a change freeze is in force');
    this.reason = reason ?? '';
  }
}

export const refusedByFreeze = ({ reason }: Pick<Freeze, 'reason'>): Refusal =>
  conflict(error('service_frozen', 'service', { detail: reason ?? '' }));

import { error } from '../../kernel/finding.ts';
import { conflict, type Refusal } from '../../kernel/refusal.ts';

/** Aborts work on hosts. */
export class ServiceFrozen extends Error {
  constructor() {
    super('a change freeze is in force');
  }
}

/** No finding has the reason for the freeze, because findings are stored where customers read them. */
export const refusedByFreeze = (): Refusal => conflict(error('service_frozen', 'service', {}));

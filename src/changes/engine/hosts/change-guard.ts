import type { LeaseKeeper } from './lease-keeper.ts';
import type { FreezeWatch } from '../../freeze/freeze-watch.ts';
import type { ChangeGuard } from '../../../inventory/hosts/host-session.ts';
import type { Database } from '../../../platform/database/database.ts';

/** The right to change hosts, in a job or outside one: it lasts while the lease is held and the service is not frozen. */
export const guardUnder = (keeper: LeaseKeeper, database: Database, freezes: FreezeWatch): ChangeGuard => ({
  subject: keeper.lease.subject,
  fence: keeper.lease.fence,
  check: async () => {
    await keeper.require(database.read);
    await freezes.requireNone();
  },
});

import { z } from 'zod';
import { ACCESS, IDENTITY_PROVIDER } from './access.ts';
import { NOTIFICATIONS, RECORDS } from './messages.ts';
import { BACKUPS, SERVICE, TUNNELS } from './service.ts';
import { VOTES } from './votes.ts';

/** Every environment variable that the service reads. `docs/reference/settings.md` is generated from their descriptions. */
export const environment = z.object({
  ...SERVICE,
  ...TUNNELS,
  ...ACCESS,
  ...IDENTITY_PROVIDER,
  ...VOTES,
  ...BACKUPS,
  ...NOTIFICATIONS,
  ...RECORDS,
});

import { z } from 'zod';
import { ACCESS, IDENTITY_PROVIDER } from '../../src/platform/config/variables/access.ts';
import { NOTIFICATIONS, RECORDS } from '../../src/platform/config/variables/messages.ts';
import { BACKUPS, SERVICE, TUNNELS } from '../../src/platform/config/variables/service.ts';
import { VOTES } from '../../src/platform/config/variables/votes.ts';
import { page, propertyTable, type Schema } from './markdown.ts';

const SECTIONS = {
  Service: SERVICE,
  Tunnels: TUNNELS,
  Access: ACCESS,
  'Identity provider': IDENTITY_PROVIDER,
  'Votes and certificates': VOTES,
  Backups: BACKUPS,
  Notifications: NOTIFICATIONS,
  'Records and reports': RECORDS,
};

export const settingsPage = (): string =>
  page('Settings', 'src/platform/config/variables', [
    'Umpire reads these environment variables when it starts. [How to change one](../how-to/operate.md#change-a-setting).',
    ...Object.entries(SECTIONS).flatMap(([title, shape]) => [
      `## ${title}`,
      propertyTable('variable', z.toJSONSchema(z.object(shape), { io: 'input' }) as Schema),
    ]),
  ]);

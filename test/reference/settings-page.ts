import { z } from 'zod';
import {
  ACCESS,
  IDENTITY_PROVIDER,
  BACKUPS,
  SERVICE,
  TUNNELS,
  VOTES,
  NOTIFICATIONS,
  RECORDS,
} from '../../src/platform/config/variables.ts';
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
  page('Settings', 'src/platform/config/variables.ts', [
    'Umpire reads these environment variables when it starts. [How to change one](../how-to/operate.md#change-a-setting).',
    ...Object.entries(SECTIONS).flatMap(([title, shape]) => [
      `## ${title}`,
      propertyTable('variable', z.toJSONSchema(z.object(shape), { io: 'input' }) as Schema),
    ]),
  ]);

import { z } from 'zod';
import { cidrs, color, seconds, url, whole } from '../values.ts';

export const NOTIFICATIONS = {
  UMPIRE_WEBHOOK_ALLOW: z
    .string()
    .pipe(cidrs)
    .optional()
    .describe('Private ranges that your own webhooks may reach, also by `http://`.'),
  UMPIRE_HEARTBEAT_URL: url(['https:', 'http:'])
    .optional()
    .describe('The watcher that raises the alarm when Umpire falls silent.'),
  UMPIRE_HEARTBEAT_EVERY_SECONDS: z
    .string()
    .pipe(seconds(1, 3600))
    .optional()
    .describe('1 to 3600; by default 15, and 2 for Alertmanager.'),
  UMPIRE_SMTP_URL: url(['smtp:', 'smtps:'])
    .optional()
    .describe('The mail server: `smtp://USER@HOST:PORT`, or `smtps://…`.'),
  UMPIRE_SMTP_PASSWORD_FILE: z.string().min(1).optional().describe('A file with its password.'),
  UMPIRE_MAIL_FROM: z.string().optional().describe('The sender. Required for mail.'),
  UMPIRE_SMTP_OAUTH_URL: z.string().optional().describe('The token endpoint, for Microsoft 365 without a password.'),
  UMPIRE_SMTP_OAUTH_CLIENT_ID: z.string().optional().describe('The id of the application there.'),
  UMPIRE_SMTP_OAUTH_SECRET_FILE: z.string().optional().describe('A file with its secret.'),
};

export const RECORDS = {
  UMPIRE_READINGS_DAYS: z
    .string()
    .default('7')
    .pipe(whole(1, 3_660, 'days'))
    .describe('How long the raw output of corosync’s tools is kept.'),
  UMPIRE_TRANSITIONS_DAYS: z
    .string()
    .default('1826')
    .pipe(whole(1, 36_600, 'days'))
    .describe('How long changes of votes and resolved alerts are kept.'),
  UMPIRE_REPORTS_DAYS: z
    .string()
    .default('400')
    .pipe(whole(1, 36_600, 'days'))
    .describe('How long reports are kept.'),
  UMPIRE_REPORTS_ISSUER: z
    .string()
    .max(100, 'must have at most 100 characters')
    .optional()
    .describe('Your company’s name on reports and status pages.'),
  UMPIRE_REPORTS_LOGO_FILE: z.string().optional().describe('Your logo: PNG or JPEG, at most 512 KiB.'),
  UMPIRE_REPORTS_COLOR: z.string().default('#1d5c7c').pipe(color).describe('Your colour in reports.'),
  UMPIRE_AUDIT_CHECKPOINT_EVERY: z
    .string()
    .default('1000')
    .pipe(whole(1, 1_000_000))
    .describe('Events between two checkpoints. One is also made each hour.'),
  UMPIRE_AUDIT_CHECKPOINT_DIR: z
    .string()
    .min(1)
    .optional()
    .describe('Where copies of checkpoints go, preferably on another machine.'),
};

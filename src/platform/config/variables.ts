import { z } from 'zod';
import {
  tlsListen,
  tunnelServerHost,
  listen,
  referenceLinks,
  url,
  whole,
  cidrs,
  isCronOrOff,
  ports,
  seconds,
  color,
  approvalTopics,
} from './values.ts';
import { tunnelAddress } from './tunnel-config.ts';

export const SERVICE = {
  UMPIRE_DATA: z.string().min(1).default('./data').describe('The directory of the embedded database.'),
  UMPIRE_LISTEN: listen.prefault('127.0.0.1:8750').describe('Address and port; IPv6 as `[::1]:8750`.'),
  UMPIRE_TLS_CERT_FILE: z
    .string()
    .optional()
    .describe('A certificate with its chain, in PEM. Adds HTTPS. A new file is used without a restart.'),
  UMPIRE_TLS_KEY_FILE: z.string().optional().describe('Its key, without a passphrase; by default in the same file.'),
  UMPIRE_TLS_LISTEN: tlsListen
    .optional()
    .describe('For HTTPS: a port, or address and port. By default 8443 on all addresses.'),
  UMPIRE_PUBLIC_URL: z
    .string()
    .refine(
      (text) => /^https?:\/\/[^/?#@]+\/?$/i.test(text) && URL.canParse(text),
      'must be an address without a path, such as https://umpire.example',
    )
    .optional()
    .describe('The address of the dashboard, for links in messages and for signing in.'),
  UMPIRE_REF_LINKS: referenceLinks
    .optional()
    .describe('Turns references of customers into links: `psa=https://psa.example/{id}`, with commas.'),
  UMPIRE_KEK_FILE: z
    .string()
    .min(1)
    .optional()
    .describe('The key file, by default `kek` in `UMPIRE_DATA`: 32 bytes in base64. Further lines only decrypt.'),
  DATABASE_URL: url(['postgres:', 'postgresql:'])
    .optional()
    .describe('PostgreSQL instead of SQLite. `?schema=NAME` names the schema.'),
  REDIS_URL: url(['redis:', 'rediss:', 'redis+unix:', 'unix:'])
    .optional()
    .describe('Redis for the queue, with `maxmemory-policy noeviction`.'),
  UMPIRE_ROLE: z
    .enum(['all', 'api', 'worker'])
    .default('all')
    .describe('`api` runs no jobs; `worker` serves only health and metrics. Both need `DATABASE_URL`.'),
};

export const TUNNELS = {
  UMPIRE_TUNNEL_ADDRESS: tunnelAddress
    .optional()
    .describe('The name that nodes connect to; the port is 443 unless you add one.'),
  UMPIRE_TUNNEL_LISTEN: listen.optional().describe('Where the tunnel server listens; by default all addresses.'),
  UMPIRE_TUNNEL_SERVER: tunnelServerHost
    .optional()
    .describe('With several processes: the private name or address of the one that runs the tunnel server.'),
  UMPIRE_TUNNEL_PRIVATE_PORT: whole(1, 65_535)
    .prefault('8751')
    .describe('With several processes: the port at which the others log in to that one. Never publish it.'),
  UMPIRE_TUNNEL_SOCKET: z
    .string()
    .optional()
    .describe('The socket at which systemd starts the tunnel listener. `umpire install` sets it in the unit.'),
  UMPIRE_TUNNEL_KEY: z
    .enum(['first', 'second'])
    .default('first')
    .describe('Nodes accept both keys. After a leak, `umpire tunnels replace-keys` replaces both.'),
};

export const BACKUPS = {
  UMPIRE_BACKUP_DIR: z
    .string()
    .min(1)
    .optional()
    .describe('Where regular backups go, by default `backups` in `UMPIRE_DATA`. With `off`, none are made.'),
  UMPIRE_BACKUP_EVERY_HOURS: whole(1, 744).prefault('24').describe('How often, 1 to 744.'),
  UMPIRE_BACKUP_DAYS: whole(1, 3_660)
    .prefault('14')
    .describe('How long they are kept, 1 to 3660. The newest three always stay.'),
  UMPIRE_START_FROZEN: z
    .enum(['auto', 'yes', 'no'])
    .default('auto')
    .describe('`auto`: if an arbiter knows later events than the database. `no`: only after `umpire restore`.'),
};

export const ACCESS = {
  UMPIRE_ADMIN_TOKEN: z
    .string()
    .min(32, 'must have at least 32 characters')
    .regex(/^[\x21-\x7e]+$/, 'must be printable ASCII without blanks')
    .optional()
    .describe(
      'The first admin token: 32 or more ASCII characters, not of the form `a.b.c`. Without it, one is printed once.',
    ),
  UMPIRE_RATE_LIMIT_PER_MINUTE: whole(1, 1_000_000).prefault('1200').describe('Requests for each token and process.'),
  UMPIRE_LOCKOUT_AFTER: whole(2, 1_000_000)
    .prefault('10')
    .describe('So many different wrong tokens lock an address out.'),
  UMPIRE_TRUST_PROXY: cidrs.optional().describe('Ranges of the proxies whose `X-Forwarded-For` counts.'),
  UMPIRE_METRICS_ALLOW: cidrs
    .optional()
    .describe('Ranges that read the metrics of all customers without a token. Never that of a proxy.'),
  UMPIRE_CUSTOMER_ALLOW: cidrs
    .optional()
    .describe('Private ranges in which every customer’s token may name hosts and receivers.'),
  UMPIRE_CUSTOMER_DENY: cidrs
    .optional()
    .describe('Public ranges of your own network, which then count as private for customers.'),
  UMPIRE_REQUIRE_APPROVAL: approvalTopics
    .optional()
    .describe('What needs a second person: `offboard`, `campaigns`, `ca-rollover`, with commas.'),
};

export const IDENTITY_PROVIDER = {
  UMPIRE_OIDC_ISSUER: z.string().optional().describe('Its URL, exactly as in its tokens.'),
  UMPIRE_OIDC_AUDIENCE: z.string().optional().describe('The audience of its tokens. Required with an issuer.'),
  UMPIRE_OIDC_MAPPING_FILE: z.string().optional().describe('What each group may do, as JSON. Required with an issuer.'),
  UMPIRE_OIDC_CLIENT_ID: z.string().optional().describe('The client for signing in; by default the audience.'),
  UMPIRE_OIDC_CLIENT_SECRET_FILE: z.string().optional().describe('The secret of that client, if it has one.'),
  UMPIRE_OIDC_DEVICE_CLIENT_ID: z
    .string()
    .optional()
    .describe('The client of `umpire login --sso`, if the provider wants a separate one.'),
  UMPIRE_OIDC_DEVICE_CLIENT_SECRET_FILE: z
    .string()
    .optional()
    .describe('The secret of that client, for Google. Everybody who asks is told it.'),
  UMPIRE_OIDC_GROUPS_CLAIM: z
    .string()
    .optional()
    .describe('Claims or paths, with commas. By default `groups`; `cognito:groups` at Cognito; `hd,email` at Google.'),
};

export const VOTES = {
  UMPIRE_ARBITER_EVERY_SECONDS: seconds(1, 300).prefault('5').describe('How often each qnetd is read, 1 to 300.'),
  UMPIRE_NODES_EVERY_SECONDS: seconds(5, 3600).prefault('60').describe('How often each node is read, 5 to 3600.'),
  UMPIRE_QNETD_PORTS: ports.prefault('5410-5909').describe('The ports on an arbiter, one for each customer.'),
  UMPIRE_RESUME_JOBS: z
    .enum(['yes', 'no'])
    .default('yes')
    .describe('Whether a frozen job continues when its hosts are back.'),
  UMPIRE_ARBITER_TESTS_CRON: z
    .string()
    .default('17 3 * * *')
    .refine(isCronOrOff, 'must be a cron expression with five fields, or "off"')
    .describe('When each qnetd and standby is tested, in local time; or `off`.'),
  UMPIRE_ROTATIONS_PER_ARBITER: whole(1, 100)
    .prefault('4')
    .describe('No renewal begins while so many rotations run there.'),
  UMPIRE_ROTATIONS_PER_CUSTOMER: whole(1, 100).prefault('2').describe('The same for one customer.'),
  UMPIRE_PKCS11_MODULE: z
    .string()
    .optional()
    .describe('The library of a hardware token, which then creates the keys of new CAs.'),
  UMPIRE_PKCS11_TOKEN: z.string().optional().describe('The label of that token.'),
  UMPIRE_PKCS11_PIN_FILE: z.string().optional().describe('A file with its PIN, mode 0600. It is read at each use.'),
};

export const NOTIFICATIONS = {
  UMPIRE_WEBHOOK_ALLOW: cidrs
    .optional()
    .describe('Private ranges that your own webhooks may reach, also by `http://`.'),
  UMPIRE_HEARTBEAT_URL: url(['https:', 'http:'])
    .optional()
    .describe('The watcher that raises the alarm when Umpire falls silent.'),
  UMPIRE_HEARTBEAT_EVERY_SECONDS: seconds(1, 3600)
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
  UMPIRE_READINGS_DAYS: whole(1, 3_660, 'days')
    .prefault('7')
    .describe('How long the raw output of corosync’s tools is kept.'),
  UMPIRE_TRANSITIONS_DAYS: whole(1, 36_600, 'days')
    .prefault('1826')
    .describe('How long changes of votes and resolved alerts are kept.'),
  UMPIRE_REPORTS_DAYS: whole(1, 36_600, 'days').prefault('400').describe('How long reports are kept.'),
  UMPIRE_REPORTS_ISSUER: z
    .string()
    .max(100, 'must have at most 100 characters')
    .optional()
    .describe('Your company’s name on reports and status pages.'),
  UMPIRE_REPORTS_LOGO_FILE: z.string().optional().describe('Your logo: PNG or JPEG, at most 512 KiB.'),
  UMPIRE_REPORTS_COLOR: color.prefault('#1d5c7c').describe('Your colour in reports.'),
  UMPIRE_AUDIT_CHECKPOINT_EVERY: whole(1, 1_000_000)
    .prefault('1000')
    .describe('Events between two checkpoints. One is also made each hour.'),
  UMPIRE_AUDIT_CHECKPOINT_DIR: z
    .string()
    .min(1)
    .optional()
    .describe('Where copies of checkpoints go, preferably on another machine.'),
};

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

export type Environment = z.output<typeof environment>;

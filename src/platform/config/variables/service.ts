import { z } from 'zod';
import { tlsListen } from '../tls-config.ts';
import { tunnelAddress, tunnelServerHost } from '../tunnel-config.ts';
import { listen, referenceLinks, url, whole } from '../values.ts';

export const SERVICE = {
  UMPIRE_DATA: z.string().min(1).default('./data').describe('The directory of the embedded database.'),
  UMPIRE_LISTEN: z.string().default('127.0.0.1:8750').pipe(listen).describe('Address and port; IPv6 as `[::1]:8750`.'),
  UMPIRE_TLS_CERT_FILE: z
    .string()
    .optional()
    .describe('A certificate with its chain, in PEM. Adds HTTPS. A new file is used without a restart.'),
  UMPIRE_TLS_KEY_FILE: z.string().optional().describe('Its key, without a passphrase; by default in the same file.'),
  UMPIRE_TLS_LISTEN: z
    .string()
    .pipe(tlsListen)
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
  UMPIRE_REF_LINKS: z
    .string()
    .pipe(referenceLinks)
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
  UMPIRE_TUNNEL_ADDRESS: z
    .string()
    .pipe(tunnelAddress)
    .optional()
    .describe('The name that nodes connect to; the port is 443 unless you add one.'),
  UMPIRE_TUNNEL_LISTEN: z
    .string()
    .pipe(listen)
    .optional()
    .describe('Where the tunnel server listens; by default all addresses.'),
  UMPIRE_TUNNEL_SERVER: z
    .string()
    .pipe(tunnelServerHost)
    .optional()
    .describe('With several processes: the private name or address of the one that runs the tunnel server.'),
  UMPIRE_TUNNEL_PRIVATE_PORT: z
    .string()
    .default('8751')
    .pipe(whole(1, 65_535))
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
  UMPIRE_BACKUP_EVERY_HOURS: z.string().default('24').pipe(whole(1, 744)).describe('How often, 1 to 744.'),
  UMPIRE_BACKUP_DAYS: z
    .string()
    .default('14')
    .pipe(whole(1, 3_660))
    .describe('How long they are kept, 1 to 3660. The newest three always stay.'),
  UMPIRE_START_FROZEN: z
    .enum(['auto', 'yes', 'no'])
    .default('auto')
    .describe('`auto`: if an arbiter knows later events than the database. `no`: only after `umpire restore`.'),
};

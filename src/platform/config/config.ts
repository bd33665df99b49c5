import { join } from 'node:path';
import { readFileSync, statSync } from 'node:fs';
import { crc32 } from 'node:zlib';
import type { Cadence } from '../../kernel/cadence.ts';
import type { ApprovalTopic } from '../../kernel/approval.ts';
import { readOidc, type OidcConfig } from './oidc-config.ts';
import { readPkcs11, type Pkcs11Config } from './pkcs11-config.ts';
import { unusable, type SettingsResult } from './settings.ts';
import { readSmtp, type SmtpConfig } from './smtp-config.ts';
import { environment, type Environment } from './variables.ts';
import { slipsIn, strangersIn } from './slips.ts';
import { heartbeatOf, type HeartbeatConfig } from './heartbeat-config.ts';
import { readTls, type TlsConfig } from './tls-config.ts';
import { tunnelProblems, tunnelsOf, type TunnelConfig } from './tunnel-config.ts';

/** The service's configuration, read once at boot from the environment. */
export interface Config {
  /** Directory of the embedded databases and, unless told otherwise, of the key-encryption key. */
  readonly dataDirectory: string;
  readonly listen: { readonly host: string; readonly port: number };
  /** HTTPS, beside plain HTTP at `listen`; or null. */
  readonly tls: TlsConfig | null;
  /** The origin at which people reach the dashboard, for links in notices; null if it is not known. */
  readonly publicUrl: string | null;
  /** The page of a customer in another system, by the name of that system. `{id}` stands for the reference. */
  readonly referenceLinks: Readonly<Record<string, string>>;
  /** The first admin token; if null, one is created and printed at first boot. */
  readonly adminToken: string | null;
  readonly kekFile: string;
  /** The token that creates the keys of new CAs; if null, they are created here and sealed. */
  readonly pkcs11: Pkcs11Config | null;
  /** `postgres://…`, or null for the embedded SQLite database. */
  readonly databaseUrl: string | null;
  /** `redis://…`; if null, the queue is in PostgreSQL, or in memory without it. */
  readonly redisUrl: string | null;
  readonly role: Role;
  /** null if nodes cannot open tunnels. */
  readonly tunnels: TunnelConfig | null;
  /** Ranges in CIDR that webhooks may reach although they are not public. */
  readonly webhookAllow: readonly string[];
  /** Ranges in CIDR that customers may name although they are private, and may not although they are public. */
  readonly customerRanges: { readonly allow: readonly string[]; readonly deny: readonly string[] };
  /** The mail server, or null: then no e-mail is sent. */
  readonly smtp: SmtpConfig | null;
  /** The first and last port for customers' qnetd instances. */
  readonly qnetdPorts: readonly [number, number];
  readonly access: AccessConfig;
  /** The identity provider whose tokens are accepted alongside our own, or null. */
  readonly oidc: OidcConfig | null;
  /** How often arbiters and nodes are polled. */
  readonly cadence: Cadence;
  /** How many automatic rotations may run at once. */
  readonly rotations: { readonly perArbiter: number; readonly perCustomer: number };
  /** When arbiters and their standbys are tested, as a cron expression; null for never. */
  readonly arbiterTestsCron: string | null;
  /** Whether a job that froze because a host was away is retried once its hosts answer. */
  readonly resumesJobs: boolean;
  /** `auto`: only if the arbiters know of later events than the database. */
  readonly startFrozen: 'auto' | 'yes' | 'no';
  /** Where regular backups go, how often, and how long they are kept; null for none. */
  readonly backups: { readonly directory: string; readonly everyHours: number; readonly days: number } | null;
  /** `service` is what `umpire install` sets up. */
  readonly runsAs: 'service' | 'container' | 'program';
  /** For how many days raw readings are kept. */
  readonly readingsDays: number;
  /** For how many days changes of the vote are kept. */
  readonly transitionsDays: number;
  /** The number of events between stored checkpoints, and an optional directory for copies of them. */
  readonly audit: { readonly checkpointEvery: number; readonly checkpointDirectory: string | null };
  /** For how many days reports are kept. */
  readonly reportsDays: number;
  /** The MSP's name on the cover of reports, or null. */
  readonly reportsIssuer: string | null;
  /** The MSP's colour as `#rrggbb`, and its logo. */
  readonly brand: { readonly color: string; readonly logo: Uint8Array | null };
  readonly heartbeat: HeartbeatConfig | null;
}

/** Limits on access. */
export interface AccessConfig {
  /** How many requests per minute each token may send to one process. */
  readonly requestsPerMinute: number;
  /** How many different wrong tokens within five minutes lock out an address. */
  readonly lockAfter: number;
  /** Proxies whose `X-Forwarded-For` is trusted, as CIDR ranges. */
  readonly trustProxy: readonly string[];
  /** Who may read the metrics of the whole fleet without a token, as CIDR ranges. */
  readonly metricsAllow: readonly string[];
  /** What needs a second person's approval for every customer. */
  readonly requireApproval: readonly ApprovalTopic[];
}

export type Role = 'all' | 'api' | 'worker';

/** API and worker processes share a database, so they cannot use the embedded one. */
const roleProblems = (given: Readonly<Record<string, string | undefined>>): string[] => {
  const role = given['UMPIRE_ROLE'];
  if ((role !== 'api' && role !== 'worker') || given['DATABASE_URL']) return [];
  return [`DATABASE_URL must be set when UMPIRE_ROLE is "${role}": processes that work together share a database`];
};

/** Injection token: `@Inject(CONFIG) config: Config`. */
export const CONFIG = Symbol('Config');

/** sysexits(3): EX_CONFIG, "something was found in an unconfigured or misconfigured state". */
export const EXIT_BAD_CONFIGURATION = 78;

export const SETTING_NAMES: readonly string[] = Object.keys(environment.shape);

export type ConfigResult = SettingsResult<{ config: Config; warnings: readonly string[] }>;

const backupsOf = (values: Environment): Config['backups'] => {
  const { UMPIRE_BACKUP_DIR: directory = join(values.UMPIRE_DATA, 'backups') } = values;
  if (directory === 'off') return null;
  return { directory, everyHours: values.UMPIRE_BACKUP_EVERY_HOURS, days: values.UMPIRE_BACKUP_DAYS };
};

/** The image sets the first of these variables, and the unit the second. */
const runsAsIn = (given: Readonly<Record<string, string>>): Config['runsAs'] => {
  if (given['UMPIRE_IN_CONTAINER']) return 'container';
  return given['UMPIRE_TUNNEL_SOCKET'] ? 'service' : 'program';
};

/**
 * Reads the configuration.
 * @param env the process's environment; an empty value counts as not set
 * @returns the configuration, or every problem found, one sentence each; a value that may be secret is never repeated
 */
export const readConfig = (env: Readonly<Record<string, string | undefined>>): ConfigResult => {
  const given = Object.fromEntries(Object.entries(env).filter((entry): entry is [string, string] => Boolean(entry[1])));
  const slips = slipsIn(given, SETTING_NAMES);
  if (slips.length > 0) return { ok: false, problems: slips };
  const parsed = environment.safeParse(given);
  if (!parsed.success) {
    const problems = parsed.error.issues.map((issue) => `${issue.path.join('.')} ${issue.message}`);
    return { ok: false, problems: [...problems, ...roleProblems(given)] };
  }
  const values = parsed.data;
  const mail = readSmtp(values);
  const token = readPkcs11(values);
  const oidc = readOidc(values);
  const logo = readLogo(values.UMPIRE_REPORTS_LOGO_FILE);
  const https = readTls(values);
  const problems = [
    ...roleProblems(given),
    ...tunnelProblems(values),
    ...[mail, token, oidc, logo, https].flatMap((read) => (read.ok ? [] : read.problems)),
  ];
  if (problems.length > 0 || !mail.ok || !token.ok || !oidc.ok || !logo.ok || !https.ok) return { ok: false, problems };
  return {
    ok: true,
    warnings: strangersIn(given, SETTING_NAMES),
    config: {
      dataDirectory: values.UMPIRE_DATA,
      listen: values.UMPIRE_LISTEN,
      tls: https.tls,
      publicUrl: URL.parse(values.UMPIRE_PUBLIC_URL ?? '')?.origin ?? null,
      referenceLinks: values.UMPIRE_REF_LINKS ?? {},
      adminToken: values.UMPIRE_ADMIN_TOKEN ?? null,
      kekFile: values.UMPIRE_KEK_FILE ?? join(values.UMPIRE_DATA, 'kek'),
      pkcs11: token.pkcs11,
      databaseUrl: values.DATABASE_URL ?? null,
      redisUrl: values.REDIS_URL ?? null,
      role: values.UMPIRE_ROLE,
      tunnels: tunnelsOf(values),
      webhookAllow: values.UMPIRE_WEBHOOK_ALLOW ?? [],
      customerRanges: { allow: values.UMPIRE_CUSTOMER_ALLOW ?? [], deny: values.UMPIRE_CUSTOMER_DENY ?? [] },
      smtp: mail.smtp,
      qnetdPorts: values.UMPIRE_QNETD_PORTS,
      access: {
        requestsPerMinute: values.UMPIRE_RATE_LIMIT_PER_MINUTE,
        lockAfter: values.UMPIRE_LOCKOUT_AFTER,
        trustProxy: values.UMPIRE_TRUST_PROXY ?? [],
        metricsAllow: values.UMPIRE_METRICS_ALLOW ?? [],
        requireApproval: values.UMPIRE_REQUIRE_APPROVAL ?? [],
      },
      oidc: oidc.oidc,
      cadence: {
        arbiterEveryMs: values.UMPIRE_ARBITER_EVERY_SECONDS,
        nodesEveryMs: values.UMPIRE_NODES_EVERY_SECONDS,
      },
      rotations: {
        perArbiter: values.UMPIRE_ROTATIONS_PER_ARBITER,
        perCustomer: values.UMPIRE_ROTATIONS_PER_CUSTOMER,
      },
      arbiterTestsCron: values.UMPIRE_ARBITER_TESTS_CRON === 'off' ? null : values.UMPIRE_ARBITER_TESTS_CRON,
      resumesJobs: values.UMPIRE_RESUME_JOBS === 'yes',
      startFrozen: values.UMPIRE_START_FROZEN,
      backups: backupsOf(values),
      runsAs: runsAsIn(given),
      readingsDays: values.UMPIRE_READINGS_DAYS,
      transitionsDays: values.UMPIRE_TRANSITIONS_DAYS,
      audit: {
        checkpointEvery: values.UMPIRE_AUDIT_CHECKPOINT_EVERY,
        checkpointDirectory: values.UMPIRE_AUDIT_CHECKPOINT_DIR ?? null,
      },
      reportsDays: values.UMPIRE_REPORTS_DAYS,
      reportsIssuer: values.UMPIRE_REPORTS_ISSUER ?? null,
      brand: { color: values.UMPIRE_REPORTS_COLOR, logo: logo.logo },
      heartbeat: heartbeatOf(values.UMPIRE_HEARTBEAT_URL, values.UMPIRE_HEARTBEAT_EVERY_SECONDS),
    },
  };
};

/** Every report contains a copy. */
const MAX_BYTES = 512 * 1024;
const MAX_PIXELS = 16_000_000;

/** A damaged PNG would fail every report, so each chunk is checked against its checksum. */
const isPng = (bytes: Buffer): boolean => {
  if (bytes.toString('latin1', 1, 4) !== 'PNG') return false;
  for (let at = 8; at + 12 <= bytes.length;) {
    const end = at + 8 + bytes.readUInt32BE(at);
    if (end + 4 > bytes.length || crc32(bytes.subarray(at + 4, end)) !== bytes.readUInt32BE(end)) return false;
    if (bytes.toString('latin1', at + 4, at + 8) === 'IEND') return at > 24;
    at = end + 4;
  }
  return false;
};

const isJpeg = (bytes: Buffer): boolean => bytes.toString('hex', 0, 3) === 'ffd8ff' && bytes.includes('ffd9', 0, 'hex');

const problem = (text: string): SettingsResult<never> => unusable(`UMPIRE_REPORTS_LOGO_FILE ${text}`);

const readLogo = (file: string | undefined): SettingsResult<{ logo: Uint8Array | null }> => {
  if (file === undefined) return { ok: true, logo: null };
  let logo: Buffer;
  try {
    if (statSync(file).size > MAX_BYTES) return problem('is larger than 512 KiB. 600 pixels in width are enough');
    logo = readFileSync(file);
  } catch {
    return problem(`cannot be read: ${file}`);
  }
  if (isJpeg(logo)) return { ok: true, logo };
  if (!isPng(logo)) return problem('is not a PNG or JPEG file, or is damaged. Export the logo as PNG');
  const pixels = logo.readUInt32BE(16) * logo.readUInt32BE(20);
  return pixels > MAX_PIXELS ? problem('has too many pixels. 600 in width are enough') : { ok: true, logo };
};

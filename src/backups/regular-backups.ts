import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import {
  Inject,
  Injectable,
  Logger,
  type BeforeApplicationShutdown,
  type OnApplicationBootstrap,
} from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import type { AuditKind } from '../audit/rules/event.ts';
import { TunnelKeys } from '../inventory/tunnels/tunnel-keys.ts';
import type { Caller } from '../kernel/caller.ts';
import { isTrusted } from '../kernel/clock-change.ts';
import { conflict } from '../kernel/refusal.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { HOUR_MS, SECOND_MS, type Clock, type Instant } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { Loops } from '../platform/clock/loops.ts';
import type { Repeat } from '../platform/clock/repeat.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Database } from '../platform/database/database.ts';
import { Metrics } from '../platform/metrics/metrics.ts';
import { makeBackup, readBackupName } from './make-backup.ts';
import {
  backupsToDelete,
  CHANGES_TO_BACK_UP,
  decisionDueAt,
  DECISIONS_TO_BACK_UP,
  extraDueAt,
  newestOf,
  regularDueAt,
  statusOf,
  type BackupStatus,
  type StoredBackup,
} from './rules/schedule.ts';

type BackupSettings = NonNullable<Config['backups']>;

const refuseAsFailed = (thrown: unknown): never => {
  throw conflict('backup_failed', { cause: thrown instanceof Error ? thrown.message : String(thrown) });
};

/** Makes a backup on a schedule, and soon after a change that must not be lost. Deletes old ones only after it has succeeded. */
@Injectable()
export class RegularBackups implements OnApplicationBootstrap, BeforeApplicationShutdown {
  private readonly log = new Logger('backups');
  private readonly repeat: Repeat;
  private dueAt = Infinity;
  /** Backups that were made while the clock was ahead. They are older than their names say, even once that time has come. */
  private readonly misdated = new Set<string>();
  private requested: Promise<void> | null = null;

  constructor(
    private readonly database: Database,
    private readonly audit: AuditStore,
    private readonly metrics: Metrics,
    @Inject(CONFIG) private readonly config: Config,
    @Inject(CLOCK) private readonly clock: Clock,
    loops: Loops,
    tunnelKeys: TunnelKeys,
  ) {
    this.repeat = loops.add('make-backups', () => this.run());
    const { backups } = config;
    if (backups) tunnelKeys.backUp = () => this.makeExtra(backups, clock.now()).catch(refuseAsFailed);
  }

  onApplicationBootstrap(): void {
    const overdueS = (): number => Math.max(0, this.clock.now() - this.dueAt) / SECOND_MS;
    this.metrics.gauge({
      name: 'umpire_backup_overdue_seconds',
      help: 'For how long a regular backup has been due.',
      collect() {
        this.set(overdueS());
      },
    });
    if (!this.repeat.runsHere) return;
    this.dueAt = this.clock.now();
    this.repeat.start();
    void this.repeat.again();
  }

  beforeApplicationShutdown(): Promise<void> {
    return this.repeat.stop();
  }

  async status(): Promise<BackupStatus> {
    if (this.config.backups === null) return { state: 'off', everyHours: null, lastAt: null };
    return statusOf(newestOf(await this.list()), this.config.backups.everyHours, this.clock.now());
  }

  /** The backups whose names have the right time. */
  async list(): Promise<StoredBackup[]> {
    const backups = this.config.backups ? await backupsIn(this.config.backups.directory) : [];
    const now = this.clock.now();
    return backups.filter(({ at, name }) => at <= now && !this.misdated.has(name));
  }

  /** Makes an extra backup. Simultaneous requests share one. @throws Refusal `backups_off`, `backup_failed` */
  async request({ actor }: Caller): Promise<void> {
    const { backups } = this.config;
    if (backups === null) throw conflict('backups_off');
    await this.database.write((tx) => this.audit.record(tx, actor, null, { kind: 'backup.requested', data: {} }));
    this.requested ??= this.makeRequested(backups).finally(() => (this.requested = null));
    await this.requested.catch(refuseAsFailed);
  }

  private async makeRequested(backups: BackupSettings): Promise<void> {
    // Names have whole seconds, so the loop or an earlier request may have just made this one.
    await this.makeExtra(backups, this.clock.now()).catch((thrown: NodeJS.ErrnoException) => {
      if (thrown.code !== 'EEXIST' || thrown.syscall !== 'link') throw thrown;
    });
  }

  private async makeExtra({ directory, days }: BackupSettings, now: Instant): Promise<void> {
    this.log.log(`made the backup ${await makeBackup(this.config, directory, now, true)}`);
    await this.deleteOld(directory, days, now);
  }

  private async run(): Promise<void> {
    if (this.config.backups === null) return;
    const { directory, everyHours, days } = this.config.backups;
    const now = this.clock.now();
    const all = await backupsIn(directory);
    for (const { name, at } of all) if (at > now) this.misdated.add(name);
    const dated = all.filter(({ name }) => !this.misdated.has(name));
    const regularAt = regularDueAt(dated, everyHours) ?? Math.min(this.dueAt, now);
    this.dueAt = Math.min(
      regularAt,
      extraDueAt(dated, await this.latestOf(CHANGES_TO_BACK_UP, now)) ?? Infinity,
      decisionDueAt(dated, await this.latestOf(DECISIONS_TO_BACK_UP, now)) ?? Infinity,
    );
    if (now < this.dueAt) return;
    const isExtra = now < regularAt;
    this.log.log(`made the backup ${await makeBackup(this.config, directory, now, isExtra)}`);
    this.dueAt = isExtra ? regularAt : now + everyHours * HOUR_MS;
    await this.deleteOld(directory, days, now);
  }

  private async deleteOld(directory: string, days: number, now: Instant): Promise<void> {
    if (!isTrusted(this.clock)) return;
    for (const { name } of backupsToDelete(await backupsIn(directory), days, now))
      await rm(join(directory, name), { force: true });
  }

  /** From the audit log, which also has what other processes did, and what happened before a restart. */
  private async latestOf(kinds: readonly AuditKind[], now: Instant): Promise<Instant | null> {
    const times: Instant[] = [];
    for (const kind of kinds) {
      const { items } = await this.audit.page(
        this.database.read,
        EVERYTHING,
        { kind, to: now },
        { after: null, limit: 1 },
      );
      times.push(...items.map(({ at }) => at));
    }
    return times.toSorted((a, b) => b - a)[0] ?? null;
  }
}

const backupsIn = async (directory: string): Promise<StoredBackup[]> =>
  (await readdir(directory).catch(() => [])).flatMap((name) => readBackupName(name) ?? []);

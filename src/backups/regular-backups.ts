import { readFile, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import {
  Inject,
  Injectable,
  Logger,
  type BeforeApplicationShutdown,
  type OnApplicationBootstrap,
} from '@nestjs/common';
import type { SymptomVerdict } from '../alerts/rules/symptom.ts';
import { AuditStore } from '../audit/audit.store.ts';
import type { AuditKind } from '../audit/rules/event.ts';
import { Installation } from '../inventory/hosts/installation.ts';
import { TunnelKeys } from '../inventory/tunnels/tunnel-keys.ts';
import type { Caller } from '../kernel/caller.ts';
import { isTrusted } from '../kernel/clock-change.ts';
import { conflict } from '../kernel/refusal.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Clock, HOUR_MS, SECOND_MS, type Instant } from '../kernel/time.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Database } from '../platform/database/database.ts';
import { packageFile } from '../platform/files/package-file.ts';
import { Metrics } from '../platform/metrics/metrics.ts';
import { removeDeadDrafts, backupsIn } from './stored-backups.ts';
import { makeBackup } from './make-backup.ts';
import { ownBackups, type FoundBackup } from './rules/ownership.ts';
import {
  backupsToDelete,
  CHANGES_TO_BACK_UP,
  decisionDueAt,
  DECISIONS_TO_BACK_UP,
  extraDueAt,
  isCopyOutdated,
  newestOf,
  regularDueAt,
  statusOf,
  type BackupStatus,
  type StoredBackup,
} from './rules/schedule.ts';

type BackupSettings = NonNullable<Config['backups']>;

interface Outcome {
  readonly verdict: SymptomVerdict;
  /** Why it is bad. */
  readonly reason?: string;
}

const reasonOf = (thrown: unknown): string => (thrown instanceof Error ? thrown.message : String(thrown));

const refuseAsFailed = (thrown: unknown): never => {
  throw conflict('backup_failed', { cause: reasonOf(thrown) });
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
  private lastRound: Outcome = { verdict: 'unclear' };
  /** In elapsed time, which no jump of the clock changes. */
  private roundBegunAt = Infinity;

  constructor(
    private readonly database: Database,
    private readonly audit: AuditStore,
    private readonly installation: Installation,
    private readonly metrics: Metrics,
    @Inject(CONFIG) private readonly config: Config,
    private readonly clock: Clock,
    loops: Loops,
    tunnelKeys: TunnelKeys,
  ) {
    this.repeat = loops.add('make-backups', () => this.runRound());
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

  /** Whether the backups that were due have been made. */
  outcome(): Outcome {
    if (this.config.backups === null) return { verdict: 'fine' };
    const isStuck = performance.now() - this.roundBegunAt >= HOUR_MS;
    return isStuck ? { verdict: 'bad', reason: 'a backup has not ended within an hour' } : this.lastRound;
  }

  /** The backups of this installation whose names have the right time. */
  async list(): Promise<StoredBackup[]> {
    const backups = this.config.backups ? await this.ownIn(this.config.backups.directory) : [];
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

  private async runRound(): Promise<void> {
    const { backups } = this.config;
    if (backups === null) return;
    this.roundBegunAt = performance.now();
    try {
      // A process that dies in every backup never sees one fail.
      if (await removeDeadDrafts(backups.directory)) this.lastRound = { verdict: 'bad', reason: 'a backup was killed' };
      await this.makeIfDue(backups);
      this.lastRound = { verdict: 'fine' };
    } catch (thrown) {
      this.lastRound = { verdict: 'bad', reason: reasonOf(thrown) };
      throw thrown;
    } finally {
      this.roundBegunAt = Infinity;
    }
  }

  private async makeIfDue({ directory, everyHours, days }: BackupSettings): Promise<void> {
    const all = await this.ownIn(directory);
    const now = this.clock.now();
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
    const backups = await this.ownIn(directory);
    const copies = (await this.earlierDatabases()).filter((copy) => isCopyOutdated(copy, backups, days, now));
    for (const { path } of [...backupsToDelete(backups, days, now), ...copies])
      for (const suffix of ['', '-wal', '-shm']) await rm(path + suffix, { force: true });
  }

  /** Those from before restores and upgrades, except for the one that `umpire install --rollback` would restore. */
  private async earlierDatabases(): Promise<FoundBackup[]> {
    const restores = await this.ownIn(this.config.dataDirectory, 'before-restore-');
    // scripts/install.sh writes this file.
    const forRollback = (await readFile(packageFile('backup-before'), 'utf8').catch(() => '')).trim();
    const upgrades = forRollback === '' ? [] : await this.ownIn(dirname(forRollback));
    return [...restores, ...upgrades.filter(({ path }) => path !== forRollback)];
  }

  /** This also makes sure that the installation has its id before its first backup. */
  private async ownIn(directory: string, prefix?: string): Promise<FoundBackup[]> {
    return ownBackups(await backupsIn(directory, prefix), await this.installation.id());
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

import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import {
  Inject,
  Injectable,
  Logger,
  type BeforeApplicationShutdown,
  type OnApplicationBootstrap,
} from '@nestjs/common';
import { isTrusted } from '../kernel/clock-change.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS, type Clock, type Instant } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { Repeat } from '../platform/clock/repeat.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Metrics } from '../platform/metrics/metrics.ts';
import { makeBackup, timeOfBackup } from './make-backup.ts';

/** Makes a backup whenever the newest one in the directory is too old, and deletes old ones only after it has succeeded. */
@Injectable()
export class RegularBackups implements OnApplicationBootstrap, BeforeApplicationShutdown {
  private readonly log = new Logger('backups');
  private readonly repeat = new Repeat({
    everyMs: 5 * MINUTE_MS,
    what: 'making a backup',
    log: this.log,
    run: () => this.run(),
  });
  private dueAt = Infinity;
  /** Backups that were made while the clock was ahead. They are older than their names say, even once that time has come. */
  private readonly misdated = new Set<string>();

  constructor(
    private readonly metrics: Metrics,
    @Inject(CONFIG) private readonly config: Config,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  onApplicationBootstrap(): void {
    const overdueS = (): number => Math.max(0, this.clock.now() - this.dueAt) / SECOND_MS;
    this.metrics.gauge({
      name: 'umpire_backup_overdue_seconds',
      help: 'For how long a regular backup has been due.',
      collect() {
        this.set(overdueS());
      },
    });
    if (this.config.backups === null || this.config.role === 'api') return;
    this.dueAt = this.clock.now();
    this.repeat.start();
    void this.backUpIfDue();
  }

  beforeApplicationShutdown(): Promise<void> {
    return this.repeat.stop();
  }

  /** Never rejects. */
  backUpIfDue(): Promise<void> {
    return this.repeat.again();
  }

  async status(): Promise<{ everyHours: number | null; lastAt: Instant | null }> {
    if (this.config.backups === null) return { everyHours: null, lastAt: null };
    const { directory, everyHours } = this.config.backups;
    const dates = (await backupsIn(directory))
      .filter(({ name, at }) => at <= this.clock.now() && !this.misdated.has(name))
      .map(({ at }) => at);
    return { everyHours, lastAt: dates.toSorted((a, b) => b - a)[0] ?? null };
  }

  private async run(): Promise<void> {
    if (this.config.backups === null) return;
    const { directory, everyHours, days } = this.config.backups;
    const now = this.clock.now();
    const all = await backupsIn(directory);
    for (const { name, at } of all) if (at > now) this.misdated.add(name);
    const dates = all.filter(({ name }) => !this.misdated.has(name)).map(({ at }) => at);
    this.dueAt = dates.length > 0 ? Math.max(...dates) + everyHours * HOUR_MS : Math.min(this.dueAt, now);
    if (now < this.dueAt) return;
    this.log.log(`made the backup ${await makeBackup(this.config, directory, now)}`);
    this.dueAt = now + everyHours * HOUR_MS;
    if (!isTrusted(this.clock)) return;
    for (const { name, at } of all) if (now - at >= days * DAY_MS) await rm(join(directory, name), { force: true });
  }
}

const backupsIn = async (directory: string): Promise<{ name: string; at: Instant }[]> =>
  (await readdir(directory).catch(() => [])).flatMap((name) => {
    const at = timeOfBackup(name);
    return at === null ? [] : [{ name, at }];
  });

import { existsSync } from 'node:fs';
import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import { Installation } from '../../inventory/hosts/installation.ts';
import { MINUTE_MS, type Instant } from '../../kernel/time.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import { bytesForBackup } from '../../platform/database/database-space.ts';
import type { Session } from '../../platform/database/database.ts';
import { bytesIn, formatBytes, reserveOf, spaceAt, type DiskSpace } from '../../platform/files/disk-space.ts';
import { Metrics } from '../../platform/metrics/metrics.ts';
import type { AlertSource, SubjectStatus } from '../alert-source.ts';
import { diskSymptom, type DiskUse } from '../rules/disk-symptoms.ts';
import type { AlertRuleName } from '../rules/rule.ts';
import type { AlertSubject } from '../rules/symptom.ts';

/** The disks of the embedded database and of the backups. */
@Injectable()
export class DisksSource implements AlertSource, OnModuleInit {
  readonly everyMs = MINUTE_MS;
  readonly rules: readonly AlertRuleName[] = ['disk_low'];
  private use: DiskUse = { low: [], usage: '', free: '', isBlind: true };

  constructor(
    private readonly installation: Installation,
    private readonly metrics: Metrics,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  onModuleInit(): void {
    const disk = 'the disk of the embedded database, or of the backups';
    this.addGauge('umpire_disk_free_bytes', `Free space on ${disk}.`, 'freeBytes');
    this.addGauge('umpire_disk_size_bytes', `The size of ${disk}.`, 'totalBytes');
  }

  /** Measures here, because `statusOf` may run in a unit of work. */
  async due(): Promise<readonly AlertSubject[]> {
    this.use = await this.measure();
    return [{ kind: 'service', id: await this.installation.id() }];
  }

  statusOf(_session: Session, _subject: AlertSubject, now: Instant): Promise<SubjectStatus> {
    const symptoms = [diskSymptom(this.use, now)];
    return Promise.resolve({ customerId: null, clusterId: null, arbiterId: null, jobId: null, symptoms });
  }

  private directories(): { readonly of: 'data' | 'backups'; readonly path: string }[] {
    const { databaseUrl, dataDirectory, backups } = this.config;
    return [
      ...(databaseUrl === null ? [{ of: 'data' as const, path: dataDirectory }] : []),
      ...(backups && existsSync(backups.directory) ? [{ of: 'backups' as const, path: backups.directory }] : []),
    ];
  }

  private addGauge(name: string, help: string, field: keyof DiskSpace): void {
    const directories = () => this.directories();
    this.metrics.gauge({
      name,
      help,
      labelNames: ['of'],
      async collect() {
        const spaces = await Promise.all(
          directories().map(async ({ of, path }) => ({ of, space: await spaceAt(path) })),
        );
        this.reset();
        for (const { of, space } of spaces) if (space) this.set({ of }, space[field]);
      },
    });
  }

  private async measure(): Promise<DiskUse> {
    const needs = new Map<string, number>();
    for (const { of, path } of this.directories())
      needs.set(path, of === 'backups' ? await bytesForBackup(this.config) : 0);
    const disks = await Promise.all([...needs].map(([directory, needed]) => measureDisk(directory, needed)));
    const low = disks.filter(({ isLow }) => isLow);
    const bySize = disks.toSorted((a, b) => b.used - a.used);
    return {
      low: low.map(({ directory }) => directory),
      free: low.length > 0 ? formatBytes(Math.min(...low.map(({ free }) => free))) : '',
      usage: bySize.map(({ directory, used }) => `${directory}: ${formatBytes(used)}`).join(', '),
      isBlind: disks.some(({ isKnown }) => !isKnown),
    };
  }
}

/** It is low at twice the reserve, so that the warning comes before a backup is refused. */
const measureDisk = async (directory: string, neededBytes: number) => {
  const space = await spaceAt(directory);
  return {
    directory,
    isKnown: space !== null,
    isLow: space !== null && space.freeBytes - neededBytes < 2 * reserveOf(space),
    free: space?.freeBytes ?? 0,
    used: space === null ? 0 : await bytesIn(directory),
  };
};

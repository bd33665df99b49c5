import { existsSync } from 'node:fs';
import { Inject, Injectable } from '@nestjs/common';
import { Installation } from '../../inventory/hosts/installation.ts';
import { MINUTE_MS, type Instant } from '../../kernel/time.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import { bytesForBackup } from '../../platform/database/database-space.ts';
import type { Session } from '../../platform/database/database.ts';
import { bytesIn, formatBytes, reserveOf, spaceAt } from '../../platform/files/disk-space.ts';
import type { AlertSource, SubjectStatus } from '../alert-source.ts';
import { diskSymptom, type DiskUse } from '../rules/disk-symptoms.ts';
import type { AlertRuleName } from '../rules/rule.ts';
import type { AlertSubject } from '../rules/symptom.ts';

/** The disks of the embedded database and of the backups. */
@Injectable()
export class DisksSource implements AlertSource {
  readonly everyMs = MINUTE_MS;
  readonly rules: readonly AlertRuleName[] = ['disk_low'];
  private use: DiskUse = { low: [], usage: '', isBlind: true };

  constructor(
    private readonly installation: Installation,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  /** Measures here, because `statusOf` may run in a unit of work. */
  async due(): Promise<readonly AlertSubject[]> {
    this.use = await this.measure();
    return [{ kind: 'service', id: await this.installation.id() }];
  }

  statusOf(_session: Session, _subject: AlertSubject, now: Instant): Promise<SubjectStatus> {
    const symptoms = [diskSymptom(this.use, now)];
    return Promise.resolve({ customerId: null, clusterId: null, arbiterId: null, jobId: null, symptoms });
  }

  private async measure(): Promise<DiskUse> {
    const { databaseUrl, dataDirectory, backups } = this.config;
    const needs = new Map<string, number>(databaseUrl === null ? [[dataDirectory, 0]] : []);
    if (backups && existsSync(backups.directory)) needs.set(backups.directory, await bytesForBackup(this.config));
    const disks = await Promise.all([...needs].map(([directory, needed]) => measureDisk(directory, needed)));
    const bySize = disks.toSorted((a, b) => b.used - a.used);
    return {
      low: disks.filter(({ isLow }) => isLow).map(({ directory }) => directory),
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
    used: space === null ? 0 : await bytesIn(directory),
  };
};

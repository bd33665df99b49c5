import { X509Certificate } from 'node:crypto';
import { existsSync } from 'node:fs';
import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import { Installation } from '../../inventory/hosts/installation.ts';
import { PermitsStore } from '../../inventory/permits/permits.store.ts';
import { Permits } from '../../inventory/permits/permits.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { DAY_MS, instant, iso, MINUTE_MS, plus, type Instant } from '../../kernel/time.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import { readKeyPair } from '../../platform/config/tls-config.ts';
import { bytesForBackup } from '../../platform/database/database-space.ts';
import type { Session } from '../../platform/database/database.ts';
import { bytesIn, formatBytes, reserveOf, spaceAt, type DiskSpace } from '../../platform/files/disk-space.ts';
import { Metrics } from '../../platform/metrics/metrics.ts';
import type { AlertSource, SubjectStatus } from '../alert-source.ts';
import type { AlertRuleName } from '../rules/rule.ts';
import { signatureSymptoms, diskSymptom, type DiskUse } from '../rules/service-symptoms.ts';
import { bad, type AlertSubject, type Symptom } from '../rules/symptom.ts';
import { WatchedStore } from '../watched.store.ts';

const NO_OWNER = { customerId: null, clusterId: null, arbiterId: null, jobId: null };

const theService = async (installation: Installation): Promise<AlertSubject[]> => [
  { kind: 'service', id: await installation.id() },
];

const SOON_MS = 14 * DAY_MS;
/** Programs such as certbot renew when a third of the lifetime is left. They get time to do that first. */
const SOON_SHARE = 1 / 5;

/** The certificate with which the service itself answers over HTTPS. */
@Injectable()
export class OwnTlsSource implements AlertSource {
  readonly everyMs = MINUTE_MS;
  readonly rules: readonly AlertRuleName[] = ['tls_ends_soon'];

  constructor(
    private readonly installation: Installation,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  due(): Promise<readonly AlertSubject[]> {
    return theService(this.installation);
  }

  statusOf(_session: Session, _subject: AlertSubject, now: Instant): Promise<SubjectStatus> {
    return Promise.resolve({ ...NO_OWNER, symptoms: [this.symptom(now)] });
  }

  private symptom(now: Instant): Symptom {
    const summary = 'Umpire’s own TLS certificate needs to be renewed.';
    const symptom = { rule: 'tls_ends_soon', since: now, summary, findings: [], details: {} } as const;
    if (this.config.tls === null) return { ...symptom, verdict: 'fine' };
    const pair = readKeyPair(this.config.tls);
    // While the files are unusable, the earlier certificate stays in use.
    if (typeof pair === 'string') return { ...symptom, verdict: 'unclear' };
    const { validFromDate, validToDate } = new X509Certificate(pair.cert);
    const end = instant(validToDate.getTime());
    const soon = plus(end, -Math.min(SOON_MS, Math.round((end - validFromDate.getTime()) * SOON_SHARE)));
    return { ...symptom, verdict: bad(now >= soon), details: { tls: { notAfter: iso(end) } } };
  }
}

/** Whether restricted nodes run the scripts on the allow-list of this release. One signature is enough for all, so it is one alert. */
@Injectable()
export class SignatureSource implements AlertSource {
  readonly everyMs = MINUTE_MS;
  readonly rules: readonly AlertRuleName[] = ['signature_needed', 'signature_overdue'];

  constructor(
    private readonly installation: Installation,
    private readonly permits: Permits,
    private readonly store: PermitsStore,
    private readonly watched: WatchedStore,
  ) {}

  due(): Promise<readonly AlertSubject[]> {
    return theService(this.installation);
  }

  async statusOf(session: Session, _subject: AlertSubject, now: Instant): Promise<SubjectStatus> {
    const { routine } = await this.permits.stored(session);
    const isNeeded = !routine?.isComplete && (await this.store.restrictedClusters(session, EVERYTHING)).length > 0;
    const symptoms = signatureSymptoms(isNeeded ? await this.watched.renewalsAwaitingSignature(session) : null, now);
    return { ...NO_OWNER, symptoms };
  }
}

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
    return theService(this.installation);
  }

  statusOf(_session: Session, _subject: AlertSubject, now: Instant): Promise<SubjectStatus> {
    return Promise.resolve({ ...NO_OWNER, symptoms: [diskSymptom(this.use, now)] });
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

import { randomBytes } from 'node:crypto';
import { vi } from 'vitest';
import { z } from 'zod';
import { Certificate, CertificateAuthority } from '../../../src/certificates/certificate.entity.ts';
import type { Finding } from '../../../src/kernel/finding.ts';
import { refusal } from '../../../src/changes/rules/jobs/plan.ts';
import type { PlanRequest } from '../../../src/changes/engine/job-kind.ts';
import { JobKinds } from '../../../src/changes/engine/job-kinds.ts';
import { Job } from '../../../src/changes/engine/records/job.entity.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { CertificatesInUseStore } from '../../../src/renewal/certificates-in-use.store.ts';
import { instant, plus } from '../../../src/kernel/time.ts';
import type { TestApp, TestOptions } from '../app.ts';
import { startJobsApp, type JobsApp } from '../changes/jobs-app.ts';

/** A renewal as the API shows it. */
export interface ShownRenewal {
  readonly id: string;
  readonly state: string;
  readonly reason: string | null;
  readonly message: string | null;
  readonly dueAt: string | null;
  readonly endsAt: string | null;
  readonly lastCallAt: string | null;
  readonly serials: readonly string[];
  readonly waitsFor: string | null;
  readonly readyAt: string | null;
  readonly failures: number;
  readonly finding: { readonly code: string } | null;
  readonly jobId: string | null;
}

export interface RenewalApp extends JobsApp {
  /** What the rotations of this test do: replace the certificates, change nothing, or refuse with this finding. */
  rotations: 'replace' | 'change-nothing' | Finding;
  /** The target of this test's rotations. A kind of job has only one kind of target. */
  about: 'cluster' | 'arbiter';
  /** Runs one renewal pass. */
  pass(): Promise<void>;
  /** Keeps the vote `ok`, however far the clock moves. */
  holdVote(): void;
  renewal(id?: string): Promise<ShownRenewal>;
  /** All stored rotations. */
  jobs(): Promise<Job[]>;
  certificates(): Promise<Certificate[]>;
  /** Changes the cluster's certificates in the database. */
  change(change: Partial<Certificate>): Promise<void>;
  changeAuthority(change: Partial<CertificateAuthority>): Promise<void>;
}

const options = z.strictObject({ proof: z.enum(['auto', 'handshake', 'restart']).optional() });

/** The service with one onboarded two-node cluster, and a fake `rotate` job that only stores what a real one would. */
export const startRenewalApp = async (start: (options: TestOptions) => Promise<TestApp>): Promise<RenewalApp> => {
  const jobsApp = await startJobsApp({ start });
  const { database, clusterId } = jobsApp;
  const onboarded = await jobsApp.ended(await jobsApp.onboard());
  if (onboarded.state !== 'done') throw new Error(`not onboarded: ${onboarded.finding?.message}`);
  const certificates = () =>
    database.read.manager.find(Certificate, { where: { clusterId, state: 'installed' }, order: { id: 'ASC' } });
  const app: RenewalApp = Object.assign(jobsApp as RenewalApp, {
    rotations: 'replace' as const,
    about: 'cluster' as const,
    certificates,
    pass: () => jobsApp.tick('watch-renewals'),
    holdVote: () => {
      const inUse = jobsApp.umpire.app.get(CertificatesInUseStore, { strict: false });
      vi.spyOn(inUse, 'voteOf').mockResolvedValue('ok');
    },
    renewal: async (id = clusterId) => (await jobsApp.admin.get(`/v1/renewals/${id}`).expect(200)).body as ShownRenewal,
    jobs: () => database.read.manager.find(Job, { where: { kind: 'rotate' }, order: { id: 'ASC' } }),
    change: (change: Partial<Certificate>) =>
      database.write(
        async (tx) => void (await tx.manager.update(Certificate, { clusterId, state: 'installed' }, change)),
      ),
    changeAuthority: (change: Partial<CertificateAuthority>) =>
      database.write(async (tx) => void (await tx.manager.update(CertificateAuthority, { generation: 1 }, change))),
  });
  const kinds = jobsApp.umpire.app.get(JobKinds, { strict: false });
  const named = kinds.named.bind(kinds);
  vi.spyOn(kinds, 'named').mockImplementation((name) =>
    (name as string) === 'rotate'
      ? {
          name: 'rotate',
          description: '',
          about: app.about,
          changes: true,
          options,
          plan: (request) => planOf(app, request),
        }
      : named(name),
  );
  return app;
};

const planOf = async (app: RenewalApp, { jobId, target }: PlanRequest<unknown>) => {
  if (typeof app.rotations === 'object') return refusal([app.rotations]);
  if (app.rotations === 'replace') await replace(app, jobId, target.cluster?.id ?? '');
  return { steps: [], findings: [], quorum: null };
};

/** Stores what a rotation would: for each node, a certificate with a new key and serial and the same lifetime. */
const replace = async (app: RenewalApp, jobId: string, clusterId: string): Promise<void> => {
  const now = app.clock.now();
  await app.database.write(async (tx) => {
    const old = await tx.manager.findBy(Certificate, { clusterId, state: 'installed' });
    for (const certificate of old) {
      const life = (certificate.notAfter ?? 0) - (certificate.notBefore ?? 0);
      await tx.manager.update(Certificate, { id: certificate.id }, { state: 'superseded' });
      await tx.manager.insert(Certificate, {
        ...certificate,
        id: randomUUIDv7(),
        serial: `01${randomBytes(15).toString('hex')}`,
        jobId,
        createdAt: now,
        notBefore: now,
        notAfter: plus(now, life),
      });
    }
  });
};

export const epoch = (text: string | null) => instant(Date.parse(text ?? ''));

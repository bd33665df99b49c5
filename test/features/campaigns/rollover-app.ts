import { vi } from 'vitest';
import { QnetdInstance } from '../../../src/inventory/arbiters/arbiter.entity.ts';
import { Authorities } from '../../../src/certificates/authorities.ts';
import { Certificate, CertificateAuthority } from '../../../src/certificates/certificate.entity.ts';
import { CertificatesStore } from '../../../src/certificates/certificates.store.ts';
import { Cluster, Node } from '../../../src/inventory/clusters/cluster.entity.ts';
import { THE_SERVICE } from '../../../src/kernel/actor.ts';
import { SERVER_COMMON_NAME } from '../../../src/certificates/rules/subject.ts';
import { DAY_MS, plus } from '../../../src/kernel/time.ts';
import { Job } from '../../../src/changes/engine/records/job.entity.ts';
import { RequestJob } from '../../../src/changes/engine/plan/request-job.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { randomSerialNumber } from '../../../src/certificates/x509/random-serial.ts';
import { insertRows } from '../../../src/platform/database/rows.ts';
import type { Refusal } from '../../../src/kernel/refusal.ts';
import type { TestApp } from '../app.ts';
import type { Start } from '../each-database.ts';
import { created } from '../changes/jobs-app.ts';
import { certificateRow, jobRow } from '../stored-rows.ts';
import { startCampaignApp, type CampaignApp } from './campaign-app.ts';

export interface ShownRollover {
  readonly id: string;
  readonly state: string;
  readonly rollover: {
    readonly phase: string;
    readonly fromCaId: string;
    readonly toCaId: string;
    readonly overSince: string | null;
    readonly waitsFor: readonly { code: string; subject: string }[];
    readonly phases: readonly { phase: string; state: string; members: Readonly<Record<string, number>> }[];
  };
}

/** The service with a prepared arbiter and four onboarded clusters. Their fake jobs immediately store what real ones would. */
export interface RolloverApp extends CampaignApp {
  readonly arbiterId: string;
  readonly instanceId: string;
  /** The clusters of that arbiter, by name. */
  readonly ids: ReadonlyMap<string, string>;
  /** The requested jobs: `rotate c0`, `trust-ca arbiter`. */
  readonly did: readonly string[];
  /** The refusals that the next job requests get, by keys such as `rotate c0`. */
  readonly refusals: Map<string, Refusal>;
  begin(changes?: object): Promise<string>;
  /** Drives the campaigns until nothing is left to do. */
  settle(id: string): Promise<ShownRollover>;
  authorities(): Promise<CertificateAuthority[]>;
  /** Gives a cluster's nodes certificates from the current CA, as an onboarding or a rotation does. */
  equip(clusterId: string): Promise<void>;
}

export const startRolloverApp = async (start?: Start): Promise<RolloverApp> => {
  const app = await startCampaignApp(start);
  const [arbiterId = ''] = app.arbiterIds;
  const { database } = app;
  await database.write((tx) => tx.manager.update(QnetdInstance, { arbiterId }, { state: 'prepared' }));
  const instance = await database.read.manager.findOneByOrFail(QnetdInstance, { arbiterId });
  const clusters = await database.read.manager.find(Cluster, { where: { arbiterId }, order: { id: 'ASC' } });
  const names = new Map<string, string>(clusters.map(({ id, name }) => [id, name]));
  await app.umpire.app.get(Authorities, { strict: false }).ensure(instance.id, THE_SERVICE);
  const equip = (clusterId: string | null): Promise<void> => giveCertificates(app, instance, clusterId);
  await equip(null);
  for (const { id } of clusters) await equip(id);
  app.clock.advance(DAY_MS);
  const did: string[] = [];
  const refusals = new Map<string, Refusal>();
  const requests = app.umpire.app.get(RequestJob, { strict: false });
  vi.spyOn(requests, 'run').mockImplementation(async (caller, { kind, clusterId = null }) => {
    const what = `${kind} ${clusterId === null ? 'arbiter' : names.get(clusterId)}`;
    did.push(what);
    const refusal = refusals.get(what);
    if (refusal) throw refusal;
    app.clock.advance(1_000);
    if (kind === 'rotate') await equip(clusterId);
    const job = doneJob(app, caller.newResourceId ?? '', { kind, clusterId, arbiterId });
    await database.write((tx) => insertRows(tx, Job, job));
    return { kind: 'job', job, steps: [] };
  });
  const shown = async (id: string) => (await app.admin.get(`/v1/campaigns/${id}`).expect(200)).body as ShownRollover;
  return Object.assign(app as RolloverApp, {
    arbiterId,
    instanceId: instance.id,
    did,
    refusals,
    equip,
    ids: new Map(clusters.map(({ id, name }) => [name, id])),
    begin: (changes: object = {}) =>
      created(app.admin, '/v1/campaigns', { kind: 'ca-rollover', arbiterId, reason: 'a test', ...changes }, 202),
    settle: async (id: string) => {
      for (let before = '', calm = 0; calm < 4;) {
        await app.tick('drive-campaigns');
        const now = JSON.stringify([await shown(id), did]);
        calm = now === before ? calm + 1 : 0;
        before = now;
      }
      return shown(id);
    },
    authorities: () => database.read.manager.find(CertificateAuthority, { order: { generation: 'ASC' } }),
  });
};

const doneJob = (
  app: TestApp,
  id: string,
  { kind, clusterId, arbiterId }: Pick<Job, 'kind' | 'clusterId' | 'arbiterId'>,
): Job =>
  jobRow(app.clock.now(), {
    id,
    kind,
    clusterId,
    arbiterId,
    state: 'done',
    endedAt: app.clock.now(),
  });

/** Certificates for a cluster's nodes or for the arbiter, in the database only. */
const giveCertificates = async (
  { database, clock, umpire }: TestApp,
  { id: instanceId, arbiterId }: QnetdInstance,
  clusterId: string | null,
): Promise<void> => {
  const certificates = umpire.app.get(CertificatesStore, { strict: false });
  const nodes = clusterId === null ? [] : await database.read.manager.findBy(Node, { clusterId });
  const cluster = clusterId === null ? null : await database.read.manager.findOneByOrFail(Cluster, { id: clusterId });
  // Automatic renewal evaluates them too, so none must be due.
  const commonName = cluster?.name ?? SERVER_COMMON_NAME;
  const hostIds = clusterId === null ? [arbiterId] : nodes.map(({ id }) => id);
  await database.write(async (tx) => {
    const ca = await certificates.issuerOf(tx, instanceId);
    for (const nodeId of hostIds) {
      await tx.manager.update(Certificate, { nodeId, state: 'installed' }, { state: 'superseded' });
      const made = certificateRow(clock.now(), {
        caId: ca?.id ?? '',
        arbiterId,
        clusterId,
        nodeId,
        purpose: clusterId === null ? 'server' : 'client',
        subject: `CN=${commonName}`,
        serial: randomSerialNumber(),
        sha256: randomUUIDv7(),
        notBefore: clock.now(),
        notAfter: plus(clock.now(), 90 * DAY_MS),
      });
      await certificates.insert(tx, made);
      if (clusterId === null)
        await tx.manager.update(QnetdInstance, { id: instanceId }, { serverCertificateId: made.id });
    }
  });
};

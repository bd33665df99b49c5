import { Approval } from '../../../src/access/approvals/approval.entity.ts';
import { Campaign, CampaignMember } from '../../../src/campaigns/campaign.entity.ts';
import { Certificate } from '../../../src/certificates/certificate.entity.ts';
import { SightedCertificate } from '../../../src/certificates/sighted-certificate.entity.ts';
import { GuestEvidenceRow, GuestState } from '../../../src/guests/guests.entity.ts';
import { reportIn } from '../../../src/guests/rules/evidence/read-report.ts';
import { firstState, nextState } from '../../../src/guests/rules/next-state.ts';
import { Node } from '../../../src/inventory/clusters/cluster.entity.ts';
import { RebootLock } from '../../../src/inventory/reboot-locks/reboot-lock.entity.ts';
import { InvitationLine, Tunnel } from '../../../src/inventory/tunnels/tunnel.entity.ts';
import { DAY_MS, HOUR_MS, plus } from '../../../src/kernel/time.ts';
import { Job, JobEvent, JobStep, TranscriptEntry } from '../../../src/changes/engine/records/job.entity.ts';
import { Delivery, NoticeRow } from '../../../src/delivery/delivery.entity.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { insertRows } from '../../../src/platform/database/rows.ts';
import type { Transaction } from '../../../src/platform/database/database.ts';
import { Renewal } from '../../../src/renewal/renewal.entity.ts';
import { Report, ReportPart } from '../../../src/reports/report.entity.ts';
import { anyError } from '../../unit/any-finding.ts';
import type { TestApp } from '../app.ts';
import { certificateRow, jobRow, lockRow } from '../stored-rows.ts';
import { putState, putTransition, takeForOnboarded } from '../vote-rows.ts';
import { putAlert } from './world-alerts.ts';

export interface Whose {
  /** The customer's name in lower case. All its resources contain it, so that leaks can be found. */
  readonly low: string;
  readonly customerId: string;
  readonly clusterId: string;
  readonly arbiterId: string;
  readonly nodeId: string;
  readonly webhookId: string;
  readonly recipientId: string;
}

/** Resources that the service creates in the background. */
export interface OwnRows {
  readonly nodeId: string;
  readonly jobId: string;
  readonly certificateId: string;
  readonly sightingId: string;
  readonly alertId: string;
  readonly incidentId: string;
  readonly campaignId: string;
  readonly deliveryId: string;
  readonly mailDeliveryId: string;
  readonly approvalId: string;
  readonly reportId: string;
  readonly invitationId: string;
  readonly tunnelId: string;
  readonly lockId: string;
}

/** Inserts the rows that the service would create: jobs, certificates, alerts and so on. */
export const putRowsOf = async (app: TestApp, whose: Whose): Promise<OwnRows> => {
  const { low } = whose;
  const finding = anyError('node_offline', `${low}-1`, `A node of ${low} is away.`);
  await takeForOnboarded(app, whose.clusterId);
  await app.database.write((tx) => numberNodes(tx, whose.clusterId));
  await putState(app, whose, 'at-risk', { findings: [finding] });
  await putTransition(app, whose, app.clock.now(), 'at-risk', { findings: [finding] });
  const ids: OwnRows = {
    nodeId: whose.nodeId,
    jobId: randomUUIDv7(),
    certificateId: randomUUIDv7(),
    sightingId: randomUUIDv7(),
    alertId: randomUUIDv7(),
    incidentId: randomUUIDv7(),
    campaignId: randomUUIDv7(),
    deliveryId: randomUUIDv7(),
    mailDeliveryId: randomUUIDv7(),
    approvalId: randomUUIDv7(),
    reportId: randomUUIDv7(),
    invitationId: randomUUIDv7(),
    tunnelId: randomUUIDv7(),
    lockId: randomUUIDv7(),
  };
  await app.database.write(async (tx) => {
    await putJob(tx, app, whose, ids);
    await putCertificates(tx, app, whose, ids);
    await putAlert(tx, app, whose, ids);
    await putCampaign(tx, app, whose, ids);
    await putRenewal(tx, app, whose);
    await putApproval(tx, app, whose, ids);
    await putReport(tx, app, whose, ids);
    await putTunnel(tx, app, whose, ids);
    await putGuest(tx, app, whose);
    // One that is held would refuse every job.
    const { customerId, clusterId, nodeId } = whose;
    const lock = {
      customerId,
      clusterId,
      nodeId,
      id: ids.lockId,
      jobId: ids.jobId,
      nodeName: `${low}-1`,
      state: 'released',
    } as const;
    await insertRows(tx, RebootLock, lockRow(app.clock.now(), lock));
    for (const channel of ['webhook', 'mail'] as const) await putDelivery(tx, app, whose, ids, channel);
  });
  return ids;
};

const numberNodes = async (tx: Transaction, clusterId: string): Promise<void> => {
  for (const [position, nodeId] of [1, 2].entries()) await tx.manager.update(Node, { clusterId, position }, { nodeId });
};

const putGuest = async (tx: Transaction, { clock }: TestApp, { low, clusterId, customerId }: Whose): Promise<void> => {
  const at = clock.now();
  const report = reportIn(
    `format 2\nnode ${low}-1 quorate=1 time=1\nguest 100 node=${low}-1 name=${low}-mail\ntested -\nend`,
    at,
  );
  const { state, evidence } = nextState(firstState(at), null, { at, results: [report], failures: [], drained: [] }, []);
  await insertRows(tx, GuestState, { ...state, clusterId, customerId, evaluateAt: null });
  if (evidence) await insertRows(tx, GuestEvidenceRow, { clusterId, customerId, evidence });
};

const SINGLE_USE = { hostLimit: null, hostCount: 0, server: null, clusterId: null, arbiterId: null };

const putTunnel = async (tx: Transaction, { clock }: TestApp, whose: Whose, ids: OwnRows): Promise<void> => {
  const { low, customerId } = whose;
  const { invitationId, tunnelId } = ids;
  const line = { tokenHash: low, invitationId, customerId, tunnelId, tokenId: null, isRevoked: false };
  await insertRows(tx, InvitationLine, { ...line, ...SINGLE_USE, expiresAt: clock.now() });
  await insertRows(tx, Tunnel, {
    id: tunnelId,
    waitsUntil: plus(clock.now(), 300 * DAY_MS),
    customerId,
    invitationId,
    hostname: `${low}-3`,
    address: '192.168.1.13',
    sshPort: 22,
    fingerprint: `SHA256:${low.padEnd(43, 'A')}`,
    credentialId: randomUUIDv7(),
    wasUsed: false,
    version: 1,
    enrolledAt: clock.now(),
  });
};

const putJob = async (tx: Transaction, { clock }: TestApp, whose: Whose, { jobId }: OwnRows): Promise<void> => {
  const { low, customerId, clusterId, arbiterId } = whose;
  const at = clock.now();
  const finding = anyError('host_unreachable', `${low}-1`, `${low}-1 could not be reached.`);
  const job = jobRow(at, {
    id: jobId,
    kind: 'verify',
    customerId,
    clusterId,
    arbiterId,
    // In a final state: a resumed one would make later answers depend on its progress.
    state: 'undone',
    finding,
    endedAt: at,
  });
  await insertRows(tx, Job, job);
  await insertRows(tx, JobStep, {
    jobId,
    position: 0,
    stage: 0,
    name: 'look',
    subject: `${low}-1`,
    hostId: null,
    lasting: false,
    input: {},
    output: null,
    state: 'failed',
    attempts: 1,
    finding,
    startedAt: at,
    endedAt: at,
  });
  await insertRows(tx, JobEvent, { jobId, sequence: 1, at, kind: 'job', data: { subject: low } });
  const command = { step: 'gather', command: 'sh -s', exitCode: 0, stderr: '', failure: null, startedAt: at };
  const digests = { scriptSha256: null, stdoutSha256: null, stderrSha256: null, login: null };
  await insertRows(
    tx,
    TranscriptEntry,
    {
      id: randomUUIDv7(),
      jobId,
      host: `${low}-1.example`,
      ...command,
      ...digests,
      durationMs: 5,
      stdout: `the node of ${low} says so`,
    },
    {
      id: randomUUIDv7(),
      jobId,
      host: '192.0.2.9',
      ...command,
      ...digests,
      durationMs: 5,
      // An arbiter lists all its clients.
      stdout: 'Cluster "aurora-cluster":\nCluster "borealis-cluster":\n',
    },
  );
};

const putCertificates = async (tx: Transaction, { clock }: TestApp, whose: Whose, ids: OwnRows): Promise<void> => {
  const { low, customerId, clusterId, arbiterId, nodeId } = whose;
  const notBefore = clock.now();
  const notAfter = plus(clock.now(), 300 * DAY_MS);
  const subject = `CN=${low}-cluster`;
  const sha256 = low.charCodeAt(0).toString(16).repeat(32);
  const certificate = certificateRow(clock.now(), {
    id: ids.certificateId,
    customerId,
    arbiterId,
    clusterId,
    nodeId,
    purpose: 'client',
    subject,
    serial: `${sha256.slice(0, 8)}01`,
    pem: `PEM of ${low}`,
    sha256,
    keySha256: sha256,
    notBefore,
    notAfter,
    jobId: ids.jobId,
  });
  await insertRows(tx, Certificate, certificate);
  await insertRows(tx, SightedCertificate, {
    id: ids.sightingId,
    customerId,
    hostId: nodeId,
    host: `${low}-1.example`,
    arbiterId,
    clusterId,
    nodeId,
    nickname: 'stock',
    trust: 'u,u,u',
    sha256: sha256.replaceAll('1', '2'),
    origin: 'stock',
    certificateId: null,
    caId: null,
    purpose: 'client',
    subject,
    issuer: `CN=${low}-ca`,
    serial: '02',
    key: 'rsa-2048',
    notBefore,
    notAfter,
    pem: `PEM of ${low}`,
    firstSeenAt: notBefore,
    lastSeenAt: notBefore,
    goneAt: null,
  });
};

const putCampaign = async (tx: Transaction, { clock }: TestApp, whose: Whose, { campaignId }: OwnRows) => {
  const { low, customerId, clusterId, arbiterId } = whose;
  const at = clock.now();
  await insertRows(tx, Campaign, {
    id: campaignId,
    kind: 'rotation',
    customerId,
    reason: `for ${low}`,
    options: {},
    state: 'paused',
    askedBy: null,
    pace: { canaries: 1, growth: 2, largestWave: 10, perArbiter: 1, perCustomer: 1 },
    stoppedBecause: null,
    lossesSince: at,
    version: 1,
    createdAt: at,
    endedAt: null,
  });
  await insertRows(tx, CampaignMember, {
    id: randomUUIDv7(),
    campaignId,
    customerId,
    clusterId,
    arbiterId,
    phase: 'rotation',
    options: null,
    wave: 0,
    state: 'waiting',
    jobId: null,
    finding: null,
    retries: 0,
    // Once resumed, the campaign must still be running when it is aborted.
    notBefore: plus(at, DAY_MS),
    begunAt: null,
    endedAt: null,
  });
};

const putRenewal = (tx: Transaction, { clock }: TestApp, { low, customerId, clusterId, arbiterId }: Whose) =>
  insertRows(tx, Renewal, {
    id: clusterId,
    kind: 'cluster',
    customerId,
    arbiterId,
    state: 'resting',
    reason: null,
    since: null,
    dueAt: null,
    message: `${low} rests`,
    serials: [],
    dueCount: 0,
    rank: 0,
    endsAt: null,
    lastCallAt: null,
    windowMs: HOUR_MS,
    waitsFor: null,
    readyAt: null,
    nextCheckAt: plus(clock.now(), 300 * DAY_MS),
    failures: 0,
    heldUntil: null,
    essence: null,
    jobId: null,
    askedAt: null,
    finding: null,
    version: 1,
    updatedAt: clock.now(),
  });

const putApproval = (tx: Transaction, { clock }: TestApp, whose: Whose, { approvalId }: OwnRows): Promise<void> => {
  const { low, customerId, clusterId } = whose;
  const at = clock.now();
  const request = { kind: 'offboard', clusterId, options: {} };
  const party = { kind: 'token', tokenId: randomUUIDv7(), requestId: low, remoteAddress: '192.0.2.1' } as const;
  return insertRows(tx, Approval, {
    id: approvalId,
    customerId,
    kind: 'offboard',
    request,
    subject: `${low}-cluster`,
    digest: low,
    plan: { low },
    askedBy: { actor: party, bearer: { id: party.tokenId, lineage: [] }, scopes: ['operate'], customerId: null },
    askedAt: at,
    expiresAt: plus(at, DAY_MS),
    state: 'awaiting',
    decidedBy: null,
    decidedAt: null,
    reason: null,
    resultId: null,
    finding: null,
    version: 1,
  });
};

const putReport = async (tx: Transaction, { clock }: TestApp, whose: Whose, { reportId }: OwnRows): Promise<void> => {
  const { low, customerId } = whose;
  const at = clock.now();
  const run = randomUUIDv7();
  await insertRows(tx, Report, {
    id: reportId,
    kind: 'changes',
    timeZone: 'UTC',
    format: 'json',
    language: 'en',
    frameworks: [],
    customerId,
    from: at,
    to: at,
    state: 'done',
    finding: null,
    fileName: `changes-${low}.json`,
    byteCount: 2,
    sha256: low,
    checkpoint: { text: 'a note', size: 1, rootHash: 'AA==' },
    askedBy: { kind: 'service' },
    scheduleId: null,
    run,
    signature: { signature: 'AA==', keyId: '00000000', publicKey: 'PEM' },
    attempts: 1,
    dueAt: null,
    version: 1,
    createdAt: at,
    endedAt: at,
  });
  await insertRows(tx, ReportPart, { run, position: 0, content: Buffer.from('{}').toString('base64') });
};

const putDelivery = async (
  tx: Transaction,
  { clock }: TestApp,
  { low, customerId, webhookId, recipientId }: Whose,
  { deliveryId, mailDeliveryId }: OwnRows,
  channel: 'webhook' | 'mail',
): Promise<void> => {
  const at = clock.now();
  const noticeId = randomUUIDv7();
  const ofWebhook = channel === 'webhook';
  await insertRows(tx, NoticeRow, {
    id: noticeId,
    event: 'alert.opened',
    customerId,
    occurredAt: at,
    data: { low },
    subject: low,
    text: low,
    createdAt: at,
  });
  await insertRows(tx, Delivery, {
    id: ofWebhook ? deliveryId : mailDeliveryId,
    noticeId,
    channel,
    targetId: ofWebhook ? webhookId : recipientId,
    event: 'alert.opened',
    sequence: 1,
    state: 'delivered',
    urgency: 0,
    thread: null,
    attempts: 1,
    dueAt: null,
    claim: null,
    giveUpAt: plus(at, DAY_MS),
    createdAt: at,
    endedAt: at,
  });
};

/** @module-tag thorough */
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { Authorities } from '../../../../src/certificates/authorities.ts';
import { CertificateAuthority } from '../../../../src/certificates/certificate.entity.ts';
import type { ApprovalTopic } from '../../../../src/kernel/approval.ts';
import { THE_SERVICE } from '../../../../src/kernel/actor.ts';
import { GENEROUS, type IssuedToken } from '../../app.ts';
import { startJobsApp, type JobsApp } from '../../changes/jobs-app.ts';

let app: JobsApp;
let asker: IssuedToken;
let second: IssuedToken;
/** A generation of the arbiter's CA that nothing depends on yet. */
let caId: string;

const start = async (requireApproval: readonly ApprovalTopic[]): Promise<void> => {
  app = await startJobsApp({ app: { config: { access: { ...GENEROUS, requireApproval } } } });
  await app.ended(await app.onboard());
  const [issuer] = await app.database.read.manager.find(CertificateAuthority);
  if (!issuer) throw new Error('nothing was onboarded');
  caId = (await app.umpire.app.get(Authorities, { strict: false }).next(issuer, THE_SERVICE)).id;
  asker = await app.tokenFor({ scopes: ['operate'] });
  second = await app.tokenFor({ scopes: ['operate'] });
};

/** Every change of what hosts trust, and every campaign. */
const changes = (): readonly (readonly [path: string, body: object])[] => [
  ...['trust-ca', 'distrust-ca'].flatMap((kind) =>
    [{ arbiterId: app.arbiterId }, { clusterId: app.clusterId }].map(
      (about) => ['/v1/jobs', { kind, ...about, options: { caId } }] as const,
    ),
  ),
  ['/v1/campaigns', { kind: 'ca-rollover', reason: 'a test', arbiterId: app.arbiterId }],
  ['/v1/campaigns', { kind: 'rotation', reason: 'a test', selector: { everything: true } }],
];
const ask = async (path: string, body: object) => {
  const { status, body: answer } = await asker.agent.post(path).send(body);
  return { status, answer: answer as { id: string; subject: string; kind: string } };
};

describe('when a customer requires approvals', () => {
  beforeAll(async () => {
    await start([]);
    const path = `/v1/customers/${app.customerId}`;
    await app.admin.patch(path).set('If-Match', '*').send({ requiresApproval: true }).expect(200);
  });
  afterAll(() => app.close());

  it('every change to the CA of its clusters needs approval, including changes on the arbiter', async () => {
    for (const [path, body] of changes()) expect([body, (await ask(path, body)).status]).toEqual([body, 201]);
  });

  it('a change to the arbiter’s trust is shown by name, and starts on approval', async () => {
    const { answer } = await ask('/v1/jobs', { kind: 'trust-ca', arbiterId: app.arbiterId, options: { caId } });
    expect(answer).toMatchObject({ kind: 'trust-ca', subject: 'north', customerId: null });
    await asker.agent.post(`/v1/approvals/${answer.id}/approve`).expect(403);
    const approved = await second.agent.post(`/v1/approvals/${answer.id}/approve`).expect(200);
    expect(approved.body).toMatchObject({ state: 'approved', resultId: answer.id });
    await asker.agent.get(`/v1/jobs/${answer.id}`).expect(200);
  });
});

describe('when the configuration requires approvals', () => {
  afterEach(() => app.close());

  it.each([
    ['offboard', ['offboard']],
    ['campaigns', ['rotation']],
    ['ca-rollover', ['trust-ca', 'trust-ca', 'distrust-ca', 'distrust-ca', 'ca-rollover']],
  ] as const)('"%s" makes exactly these changes wait, for every customer', async (topic, waiting) => {
    await start([topic]);
    // Changes that need no approval are then refused or paused, so they do not block each other.
    await app.admin.post('/v1/freeze').send({ reason: 'a test' }).expect(200);
    const offboard = ['/v1/jobs', { kind: 'offboard', clusterId: app.clusterId }] as const;
    const waited: string[] = [];
    for (const [path, body] of [...changes(), offboard]) {
      const { status, answer } = await ask(path, body);
      if (status === 201) waited.push(answer.kind);
    }
    expect(waited).toEqual(waiting);
  });
});

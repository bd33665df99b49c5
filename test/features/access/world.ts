import { vi } from 'vitest';
import { GrantAgentToken } from '../../../src/access/grant-agent-token.ts';
import { mintToken } from '../../../src/access/token-text.ts';
import { Webhook } from '../../../src/delivery/webhook.entity.ts';
import { QnetdInstance } from '../../../src/inventory/arbiters/arbiter.entity.ts';
import { THE_SERVICE } from '../../../src/kernel/actor.ts';
import { HOUR_MS, iso, plus } from '../../../src/kernel/time.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import { WorkReports } from '../../../src/reports/work-reports.ts';
import type { Agent, TestApp } from '../app.ts';
import type { Start } from '../each-database.ts';
import { created, FINGERPRINT } from '../changes/jobs-app.ts';
import { putRowsOf, type OwnRows } from './world-rows.ts';
import { WebhookSender } from '../../../src/platform/webhook/webhook-sender.ts';

/** One of each resource that a customer can own, as identified in the route's path. */
export interface Things extends OwnRows {
  readonly name: string;
  readonly customerId: string;
  /** Its id in the ticket system. */
  readonly ref: string;
  readonly tokenId: string;
  readonly credentialId: string;
  readonly hostKeyId: string;
  readonly jumpHostId: string;
  readonly clusterId: string;
  readonly windowId: string;
  readonly onboardingId: string;
  readonly scheduleId: string;
  readonly webhookId: string;
  readonly recipientId: string;
  readonly arbiterId: string;
  readonly reportScheduleId: string;
  /** An audit event about this customer. */
  readonly eventId: string;
}

export const SCOPES = ['read', 'operate', 'admin', 'report'] as const;
export type HeldScope = (typeof SCOPES)[number];

/** A service with two customers that each own one of every resource, on a shared arbiter. */
export interface World extends TestApp {
  readonly ours: Things;
  readonly theirs: Things;
  /** Ids like those of `theirs` that do not exist. */
  readonly absent: Things;
  /** Clients with the first customer's tokens, and with the MSP's. */
  readonly customers: Readonly<Record<HeldScope, Agent>>;
  readonly msp: Readonly<Record<HeldScope, Agent>>;
  /** The agent on a node of the first customer. */
  readonly nodeAgent: Agent;
}

const SMTP = { host: '127.0.0.1', port: 9, isTls: false, login: null, from: 'umpire@example.net' };

export const startWorld = async (start: Start): Promise<World> => {
  // Requested reports stay queued, so that only requests change anything.
  vi.spyOn(WorkReports.prototype, 'wake').mockResolvedValue();
  // A customer's token can register only a public address, which must not be dialled.
  vi.spyOn(WebhookSender.prototype, 'send').mockResolvedValue({ kind: 'timeout' });
  const app = await start({ config: { webhookAllow: ['127.0.0.0/8'], smtp: SMTP } });
  app.ssh.answer = ({ address }) => Promise.reject(new SshFailure('ssh_connect_timeout', address));
  const arbiterId = await arbiterIn(app);
  const ours = await thingsOf(app, 'Aurora', arbiterId);
  const theirs = await thingsOf(app, 'Borealis', arbiterId);
  const tokens = async (customerId?: string) =>
    Object.fromEntries(
      await Promise.all(
        SCOPES.map(async (scope) => {
          const asked = { scopes: [scope], ...(customerId === undefined ? {} : { customerId }) };
          return [scope, (await app.tokenFor(asked)).agent] as const;
        }),
      ),
    ) as Record<HeldScope, Agent>;
  return {
    ...app,
    ours,
    theirs,
    absent: absentLike(theirs),
    customers: await tokens(ours.customerId),
    msp: await tokens(),
    nodeAgent: await agentOn(app, ours),
  };
};

const arbiterIn = async (app: TestApp): Promise<string> => {
  const credentialId = await created(app.admin, '/v1/ssh-credentials', { name: 'msp', user: 'root', generate: true });
  const arbiter = {
    name: 'north',
    address: '192.0.2.9',
    isolation: 'shared',
    credentialId,
    hostKeyFingerprint: FINGERPRINT,
  };
  const arbiterId = await created(app.admin, '/v1/arbiters', arbiter);
  await app.database.write((tx) => tx.manager.update(QnetdInstance, { arbiterId }, { state: 'prepared' }));
  return arbiterId;
};

const thingsOf = async (app: TestApp, name: string, arbiterId: string): Promise<Things> => {
  const { admin } = app;
  const low = name.toLowerCase();
  const ref = `${low}-4711`;
  const customerId = await created(admin, '/v1/customers', { name, externalRefs: [{ system: 'psa', id: ref }] });
  const { id: tokenId } = await app.tokenFor({ scopes: ['read'], customerId });
  const key = { name: `${low}-key`, user: 'root', generate: true, customerId };
  const credentialId = await created(admin, '/v1/ssh-credentials', key);
  const jumpHost = { name: `${low}-bastion`, customerId, address: `${low}-bastion.example`, credentialId };
  const jumpHostId = await created(admin, '/v1/jump-hosts', jumpHost);
  const nodes = [1, 2].map((number) => ({ address: `${low}-${number}.example`, credentialId }));
  for (const { address } of nodes) app.ssh.shown.set(address, FINGERPRINT);
  const cluster = { customerId, arbiterId, name: `${low}-cluster`, kind: 'corosync', nodes };
  const clusterId = await created(admin, '/v1/clusters', cluster);
  const shown = (await admin.get(`/v1/clusters/${clusterId}`).expect(200)).body as {
    nodes: { id: string; hostKeyId: string }[];
  };
  const [node] = shown.nodes;
  const [from, to] = [HOUR_MS, 2 * HOUR_MS].map((ms) => iso(plus(app.clock.now(), ms)));
  const windowId = await created(admin, '/v1/maintenance-windows', { clusterId, from, to, reason: `${low} moves` });
  const { agent: operator } = await app.tokenFor({ scopes: ['operate'], customerId });
  const onboardingId = await created(operator, '/v1/onboardings', {
    customerId,
    nodes: [{ address: `${low}-3.example` }],
  });
  const weekly = { cron: '30 2 * * 6', timeZone: 'Europe/Paris', durationMinutes: 120, reason: `${low} sleeps` };
  const scheduleId = await created(admin, '/v1/rotation-schedules', { customerId, ...weekly });
  const hook = { name: `${low}-hook`, url: `http://127.0.0.1:65000/${low}`, customerId };
  const webhookId = await created(admin, '/v1/webhooks', hook);
  // As if the customer had created it. That would need a public address, and tests must not contact one.
  await app.database.write((tx) => tx.manager.update(Webhook, { id: webhookId }, { mayBeInside: false }));
  const mailbox = { address: `noc@${low}.example`, customerId };
  const recipientId = await created(admin, '/v1/mail-recipients', mailbox);
  const monthly = { kind: 'changes', format: 'csv', covers: 'month', cron: '0 6 1 * *', timeZone: 'UTC' };
  const sending = { ...monthly, customerId, deliver: ['mail'] };
  const reportScheduleId = await created(admin, '/v1/report-schedules', sending);
  const policy = `/v1/renewal-policies/client?customerId=${customerId}`;
  await admin.put(policy).send({ validityMinutes: 20_160 }).expect(200);
  const rule = { enabled: true, severity: 'info', afterSeconds: 60, resolveAfterSeconds: 60 };
  await admin.put(`/v1/alert-rules/vote_absent?customerId=${customerId}`).send(rule);
  const whose = { low, customerId, clusterId, arbiterId, nodeId: node?.id ?? '', webhookId, recipientId };
  return {
    name,
    customerId,
    ref,
    tokenId,
    credentialId,
    jumpHostId,
    hostKeyId: node?.hostKeyId ?? '',
    clusterId,
    arbiterId,
    windowId,
    onboardingId,
    scheduleId,
    webhookId,
    recipientId,
    reportScheduleId,
    ...(await putRowsOf(app, whose)),
    eventId: await eventAbout(app, customerId),
  };
};

const eventAbout = async ({ admin }: TestApp, customerId: string): Promise<string> => {
  const { body } = await admin.get(`/v1/audit/events?customerId=${customerId}&limit=1`).expect(200);
  return (body as { items: { id: string }[] }).items[0]?.id ?? '';
};

const agentOn = async (app: TestApp, { nodeId, clusterId, customerId }: Things): Promise<Agent> => {
  const minted = mintToken();
  const grant = app.umpire.app.get(GrantAgentToken, { strict: false });
  await grant.run(THE_SERVICE, { nodeId, clusterId, customerId }, minted, null);
  return app.as(minted.text.reveal());
};

const absentLike = (things: Things): Things => {
  const ids = Object.keys(things).map((key, index) => [
    key,
    key.endsWith('Id') ? `01900000-0000-7000-8000-0000000000${String(index).padStart(2, '0')}` : `absent-${key}`,
  ]);
  return Object.fromEntries(ids);
};

import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { AgentToken } from '../../../src/access/agent-token.entity.ts';
import { GrantAgentToken } from '../../../src/access/grant-agent-token.ts';
import { RevokeAgentTokens } from '../../../src/access/revoke-agent-tokens.ts';
import { mintToken } from '../../../src/access/token-text.ts';
import { THE_SERVICE } from '../../../src/kernel/actor.ts';
import type { ToolOutput } from '../../../src/kernel/tool-output.ts';
import type { HostAddress } from '../../../src/kernel/names.ts';
import { HOUR_MS, iso, plus } from '../../../src/kernel/time.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import { Reading } from '../../../src/votes/store/vote.entity.ts';
import { forAllTests, forEachTest } from '../../runner/set-up.ts';
import type { Agent } from '../app.ts';
import { onEachDatabase } from '../each-database.ts';
import { eventually, startJobsApp, type JobsApp } from '../changes/jobs-app.ts';

interface ShownVote {
  readonly state: string;
  readonly since: string | null;
  readonly findings: readonly { code: string; severity: string }[];
  readonly sources: readonly { source: string }[];
}

const voteOf = async (app: JobsApp) =>
  (await app.admin.get(`/v1/clusters/${app.clusterId}/vote`).expect(200)).body as ShownVote;
const codesOf = async (app: JobsApp) => (await voteOf(app)).findings.map(({ code }) => code);

const NOT_RUNNING: ToolOutput = {
  exitCode: 3,
  stdout: '',
  stderr: "corosync-qdevice-tool: Can't connect to QDevice socket (is QDevice running?): No such file or directory\n",
};

/** What a test node would report now. */
const reportOf = (app: JobsApp, position: number, sequence: number, change: object = {}) => {
  const node = app.hosts.cluster.nodes[position];
  if (!node) throw new Error('no such node');
  return { sequence, sentAt: iso(app.clock.now()), tools: app.hosts.cluster.viewOf(node), ...change };
};

interface Installed {
  readonly nodeId: string;
  readonly bearer: Agent;
  readonly text: string;
  /** Sends what its node would report now. */
  report(sequence: number, change?: object): ReturnType<Agent['post']>;
}

/** An agent with a token, as installed by a job. */
const agentOn = async (app: JobsApp, position: number): Promise<Installed> => {
  const cluster = (await app.admin.get(`/v1/clusters/${app.clusterId}`).expect(200)).body as {
    nodes: { id: string }[];
  };
  const nodeId = cluster.nodes[position]?.id ?? '';
  const minted = mintToken();
  const { clusterId, customerId } = app;
  const grant = app.umpire.app.get(GrantAgentToken, { strict: false });
  await grant.run(THE_SERVICE, { nodeId, clusterId, customerId }, minted, null);
  const bearer = app.as(minted.text.reveal());
  const report = (sequence: number, change: object = {}) =>
    bearer.post(`/v1/clusters/${clusterId}/readings`).send(reportOf(app, position, sequence, change));
  return { nodeId, text: minted.text.reveal(), bearer, report };
};

const readings = (app: JobsApp) => app.database.read.manager.findBy(Reading, { source: 'push' });
const tokens = (app: JobsApp) => app.database.read.manager.find(AgentToken);
const revoke = (app: JobsApp, nodeId: string) => {
  const revoking = app.umpire.app.get(RevokeAgentTokens, { strict: false });
  return app.database.write((tx) => revoking.ofNode(tx, THE_SERVICE, nodeId));
};

const onboarded = async (app: JobsApp): Promise<void> => {
  await app.ended(await app.onboard());
  expect((await voteOf(app)).since).not.toBeNull();
};

describe('a report', () => {
  let agent: Installed;
  let path: string;
  const app = forEachTest(startJobsApp);
  beforeEach(async () => {
    await onboarded(app);
    agent = await agentOn(app, 1);
    path = `/v1/clusters/${app.clusterId}/readings`;
  });

  it('of a healthy node is accepted and listed as a source', async () => {
    await agent.report(1).expect(204);
    const vote = await voteOf(app);
    expect(vote).toMatchObject({ state: 'ok', findings: [] });
    expect(vote.sources.map(({ source }) => source)).toContain('push');
    expect(await tokens(app)).toMatchObject([{ sequence: 1, reportedAt: app.clock.now() }]);
  });

  /** The service checks a bad report on the node at once, so the history may already show the recovery. */
  const lastDecline = async (): Promise<unknown> => {
    const { body } = await app.admin.get(`/v1/clusters/${app.clusterId}/vote-history?limit=2`).expect(200);
    return body.items.find(({ to }: { to: string }) => to !== 'ok');
  };

  it('of a stopped device lowers the state immediately, and the history shows why', async () => {
    app.clock.advance(1_000);
    const tools = { ...app.hosts.cluster.viewOf(app.hosts.cluster.nodes[1]!), device: NOT_RUNNING };
    await agent.report(1, { tools }).expect(204);
    expect(await lastDecline()).toMatchObject({ to: 'at-risk', findings: [{ code: 'qdevice_down' }] });
    // The service then reads the node itself to confirm the report.
    await eventually(
      () => voteOf(app),
      ({ state }) => state === 'ok',
    );
  });

  it('that is replayed or out of order changes nothing and gets the same response (invariant 21)', async () => {
    const bad = { tools: { ...app.hosts.cluster.viewOf(app.hosts.cluster.nodes[1]!), device: NOT_RUNNING } };
    await agent.report(7).expect(204);
    const before = [await readings(app), await tokens(app)];
    app.clock.advance(1_000);
    for (const sequence of [7, 6, 1]) await agent.report(sequence, bad).expect(204);
    expect([await readings(app), await tokens(app)]).toEqual(before);
    expect(await voteOf(app)).toMatchObject({ state: 'ok' });
    const metrics = (await app.nobody.get('/metrics').expect(200)).text;
    expect(metrics).toMatch(/umpire_reports_total\{outcome="replayed"\} 3/);
    expect(metrics).toMatch(/umpire_reports_total\{outcome="taken"\} 1/);
  });

  it('that is sent many times concurrently is accepted once', async () => {
    const answers = await Promise.all(Array.from({ length: 20 }, () => agent.report(3)));
    expect(new Set(answers.map(({ status }) => status))).toEqual(new Set([204]));
    expect(await readings(app)).toHaveLength(1);
  });

  it.each([-24 * HOUR_MS, 24 * HOUR_MS])(
    'of a node whose clock is %i ms off counts from its time of receipt',
    async (off) => {
      await agent.report(1, { sentAt: iso(plus(app.clock.now(), off)) }).expect(204);
      expect(await readings(app)).toMatchObject([{ at: app.clock.now() }]);
      expect(await voteOf(app)).toMatchObject({
        state: 'ok',
        findings: [{ code: 'node_clock_differs', severity: 'info' }],
      });
    },
  );

  it('that is delayed does not count as a change each time, which would worsen an overload', async () => {
    for (const [index, lateMs] of [40_000, 44_000, 47_000, 55_000, 43_000].entries())
      await agent.report(index + 1, { sentAt: iso(plus(app.clock.now(), -lateMs)) }).expect(204);
    expect(await readings(app)).toMatchObject([{ looks: 5 }]);
    await agent.report(6, { sentAt: iso(plus(app.clock.now(), -HOUR_MS)) }).expect(204);
    expect(await readings(app)).toHaveLength(2);
    expect(await voteOf(app)).toMatchObject({ findings: [{ code: 'node_clock_differs', params: { seconds: -3600 } }] });
  });

  it('is logged only if it is refused', async () => {
    await agent.report(1).expect(204);
    await agent.bearer.post(path).send({ sequence: 'many' }).expect(400);
    const lines = app.logged().split('\n');
    expect(lines.filter((line) => line.includes('/readings')).length).toBe(1);
    expect(lines.find((line) => line.includes('/readings'))).toContain('"status":400');
  });

  it('that contains another node’s view is detected', async () => {
    app.clock.advance(1_000);
    const ofAnother = reportOf(app, 0, 1);
    await agent.bearer.post(path).send(ofAnother).expect(204);
    expect(await lastDecline()).toMatchObject({ to: 'at-risk', findings: [{ code: 'node_is_another' }] });
  });

  it('never raises a state that the service’s own reading has lowered (invariant 21)', async () => {
    app.hosts.before('look-node.sh', ({ address }) => {
      throw new SshFailure('ssh_connect_timeout', address as HostAddress);
    });
    app.clock.advance(3 * HOUR_MS);
    // All of our own readings have expired, and both nodes report good health.
    const other = await agentOn(app, 0);
    await agent.report(1).expect(204);
    await other.report(1).expect(204);
    const { body } = await app.admin.get(`/v1/clusters/${app.clusterId}/vote-history`).expect(200);
    expect(body.items[0]).toMatchObject({ to: 'unknown' });
    expect(await voteOf(app)).toMatchObject({ state: 'unknown' });
  });

  it('with a revoked token is refused immediately, even if the token was just used (invariant 27)', async () => {
    await agent.report(1).expect(204);
    await revoke(app, agent.nodeId);
    for (const sequence of [2, 3]) {
      const { body } = await agent.report(sequence).expect(401);
      expect(body).toMatchObject({ code: 'token_invalid' });
    }
    expect(await readings(app)).toHaveLength(1);
  });

  it('with unparsable output makes the node unreadable, not healthy', async () => {
    app.clock.advance(1_000);
    const garbage = { exitCode: 0, stdout: '\u0000Quorate: Yes\n', stderr: '' };
    const tools = { quorum: garbage, device: garbage };
    // The reading that follows an onboarding may come at once, and gets the same output.
    const { cluster } = app.hosts;
    const told = cluster.viewOf.bind(cluster);
    cluster.viewOf = (node) => (node === cluster.nodes[1] ? tools : told(node));
    await agent.report(1, { tools }).expect(204);
    const { body } = await app.admin.get(`/v1/clusters/${app.clusterId}/vote-history`).expect(200);
    expect(body.items[0]).toMatchObject({ to: 'unknown', findings: [{ code: 'node_unreadable' }] });
  });

  it('is deleted when its cluster is off-boarded', async () => {
    await agent.report(1).expect(204);
    expect(await app.ended(await app.offboard())).toMatchObject({ state: 'done' });
    expect(await tokens(app)).toEqual([]);
    expect(await readings(app)).toEqual([]);
    expect(await codesOf(app)).not.toContain('agent_silent');
    await agent.report(2).expect(401);
  });
});

describe('a report that does not match the schema', () => {
  let agent: Installed;
  const app = forAllTests(startJobsApp);
  beforeAll(async () => {
    agent = await agentOn(app, 1);
  });

  it.each([
    ['an unknown field', { color: 'red' }, 'unknown_field'],
    ['no sequence', { sequence: undefined }, 'invalid_request'],
    ['sequence 0', { sequence: 0 }, 'invalid_request'],
    ['a sequence number that is too large', { sequence: 2 ** 53 }, 'invalid_request'],
    ['a time without a zone', { sentAt: '2026-11-22T10:00:00' }, 'invalid_request'],
    ['one tool only', { tools: { quorum: { exitCode: 0, stdout: '' } } }, 'invalid_request'],
    [
      'an endless output',
      { tools: { quorum: { exitCode: 0, stdout: 'x'.repeat(40_000) }, device: NOT_RUNNING } },
      'invalid_request',
    ],
  ])('is refused entirely if it has %s', async (_, change, code) => {
    const { body } = await agent.report(1, change).expect(400);
    expect(body).toMatchObject({ code });
    expect(await readings(app)).toEqual([]);
  });
});

onEachDatabase('the token of an agent', (start) => {
  let agent: Installed;
  const app = forAllTests(() => startJobsApp({ start }));
  beforeAll(async () => {
    agent = await agentOn(app, 0);
  });

  it('is stored as a hash and deleted with its cluster', async () => {
    await agent.report(1).expect(204);
    expect(app.stored().includes(agent.text)).toBe(false);
    expect(app.logged()).not.toContain(agent.text);
    await app.admin.post(`/v1/clusters/${app.clusterId}/removal`).expect(200);
    expect(await tokens(app)).toEqual([]);
    await agent.report(2).expect(401);
  });
});

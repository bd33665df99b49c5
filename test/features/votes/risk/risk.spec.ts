import { beforeAll, describe, expect, it } from 'vitest';
import { Cluster } from '../../../../src/inventory/clusters/cluster.entity.ts';
import { MINUTE_MS } from '../../../../src/kernel/time.ts';
import { forAllTests } from '../../../runner/set-up.ts';
import type { Agent } from '../../app.ts';
import { failing } from '../../changes/interferences.ts';
import { onEachDatabasePreferringPostgres } from '../../each-database.ts';
import { addressOf } from '../../fake-cluster.ts';
import { created, FINGERPRINT, startJobsApp, startOnboardedApp } from '../../changes/jobs-app.ts';
import { putState, takeForOnboarded } from '../../vote-rows.ts';

describe('what-if for an onboarded cluster', () => {
  const app = forAllTests(startOnboardedApp);

  const whatIf = (query: string) => app.admin.get(`/v1/clusters/${app.clusterId}/what-if${query}`);

  it('explains that one node stays quorate with the arbiter’s vote if the other is down', async () => {
    const { body } = await whatIf('?down=1').expect(200);
    expect(body).toMatchObject({
      verdict: 'keeps-quorum',
      from: 'now',
      expectedVotes: 3,
      quorum: 2,
      quorate: [2],
      outcomes: [{ nodeId: 2, partition: [2], votes: 2, quorate: true }],
      assumed: {
        device: { algorithm: 'ffsplit', votes: 1 },
        tieBreaker: 'lowest',
        tieBreakerSeen: true,
        twoNode: false,
      },
    });
    expect(body.reasons.map(({ text }: { text: string }) => text).join(' ')).toContain('ffsplit');
    for (const reason of body.reasons) expect(reason.source).toMatch(/corosync|votequorum/);
  });

  it('leaves no node quorate if the arbiter is down too', async () => {
    expect((await whatIf('?down=1&arbiter=down').expect(200)).body).toMatchObject({ quorate: [] });
    expect((await whatIf('?arbiter=down').expect(200)).body).toMatchObject({ quorate: [1, 2] });
  });

  it('names the tie-breaker that decides a network split', async () => {
    const { body } = await whatIf('?partitions=1|2').expect(200);
    expect(body.quorate).toEqual([1]);
    expect(JSON.stringify(body.reasons)).toContain('tie-breaker (the lowest node id)');
  });

  it('refuses unknown nodes and nodes that are listed in two places', async () => {
    expect((await whatIf('?down=3').expect(400)).body).toMatchObject({ code: 'what_if_unknown_node' });
    expect((await whatIf('?partitions=1,2|2').expect(400)).body).toMatchObject({ code: 'what_if_bad_partitions' });
    await whatIf('?down=one').expect(400);
    await whatIf('?arbiter=maybe').expect(400);
  });

  it('is unknown once the views are stale, unless a healthy cluster is asked for (invariant 35)', async () => {
    app.clock.advance(60 * MINUTE_MS);
    expect((await whatIf('?down=1').expect(200)).body).toMatchObject({ verdict: 'unknown', quorate: [], asOf: null });
    const { body } = await whatIf('?down=1&from=healthy').expect(200);
    expect(body).toMatchObject({ verdict: 'keeps-quorum', from: 'healthy', quorate: [2] });
  });
});

describe('what-if for a cluster that was never read', () => {
  it('is refused while its node ids are unknown', async () => {
    const app = await startJobsApp();
    const { body } = await app.admin.get(`/v1/clusters/${app.clusterId}/what-if`).expect(409);
    expect(body).toMatchObject({ code: 'node_ids_unknown' });
    await app.close();
  });
});

onEachDatabasePreferringPostgres('an arbiter with clusters of two customers', (start) => {
  let customerId: string;
  let otherCluster: string;
  let customer: Agent;
  let other: Agent;

  const app = forAllTests(() => startOnboardedApp({ start }));
  beforeAll(async () => {
    await app.tick('read-after-job');
    expect((await app.admin.get(`/v1/arbiters/${app.arbiterId}/clients`)).body.items).toHaveLength(2);
    customerId = await app.customer('Another');
    otherCluster = await created(app.admin, '/v1/clusters', {
      customerId,
      arbiterId: app.arbiterId,
      name: 'theirs',
      kind: 'corosync',
      nodes: [11, 12].map((id) => ({
        address: addressOf(id),
        credentialId: app.credentialId,
        hostKeyFingerprint: FINGERPRINT,
      })),
    });
    await takeForOnboarded(app, otherCluster);
    customer = (await app.tokenFor({ scopes: ['read'], customerId: app.customerId })).agent;
    other = (await app.tokenFor({ scopes: ['read'], customerId })).agent;
    await putState(app, app, 'ok');
  });

  const impact = async (agent: Agent) =>
    (await agent.get(`/v1/arbiters/${app.arbiterId}/restart-impact`).expect(200)).body;
  const clients = (agent: Agent, query = '') => agent.get(`/v1/arbiters/${app.arbiterId}/clients${query}`);

  it('lists the clients of one customer or cluster', async () => {
    const queries = [`customerId=${app.customerId}`, `clusterId=${app.clusterId}`];
    for (const query of queries) expect((await clients(app.admin, `?${query}`)).body.items).toHaveLength(2);
    for (const query of [`customerId=${customerId}`, `clusterId=${otherCluster}`])
      expect((await clients(app.admin, `?${query}`)).body.items).toEqual([]);
  });

  it('is unsafe to stop while the impact on one cluster is unknown (invariant 21)', async () => {
    const { safe, instances } = await impact(app.admin);
    expect(safe).toBe(false);
    expect(instances).toMatchObject([
      {
        name: 'shared',
        port: 5403,
        safe: false,
        findings: [],
        staysQuorate: 1,
        wouldLose: [],
        lost: [],
        notKnown: [{ clusterId: otherCluster, customerId, reason: { code: 'restart_impact_unknown' } }],
      },
    ]);
  });

  it('is safe to stop when all clusters are healthy, but not if their views have expired', async () => {
    await putState(app, { clusterId: otherCluster, customerId }, 'ok');
    expect(await impact(app.admin)).toMatchObject({
      safe: true,
      verdict: 'safe',
      instances: [{ staysQuorate: 2, notKnown: [] }],
    });
    await putState(app, { clusterId: otherCluster, customerId }, 'ok', { freshUntil: null });
    expect(await impact(app.admin)).toMatchObject({ safe: false });
    await putState(app, { clusterId: otherCluster, customerId }, 'lost');
    expect(await impact(app.admin)).toMatchObject({ safe: false, instances: [{ lost: [] }] });
  });

  it('is unsafe to stop while a connected cluster is not onboarded, and names it', async () => {
    await putState(app, { clusterId: otherCluster, customerId }, 'ok');
    const turn = (state: Cluster['state']) =>
      app.database.write(async (tx) => void (await tx.manager.update(Cluster, { id: app.clusterId }, { state })));
    await turn('registered');
    const notKnown = [
      { clusterId: app.clusterId, customerId: app.customerId, reason: { code: 'restart_impact_unknown' } },
    ];
    expect(await impact(app.admin)).toMatchObject({
      safe: false,
      verdict: 'unknown',
      instances: [{ staysQuorate: 1, notKnown }],
    });
    expect(await impact(customer)).toMatchObject({ safe: false, instances: [{ staysQuorate: 0, notKnown }] });
    expect(await impact(other)).toMatchObject({ safe: true, instances: [{ staysQuorate: 1, notKnown: [] }] });
    await turn('onboarded');
  });

  it('shows each customer its own clusters, and counts no others', async () => {
    await putState(app, { clusterId: otherCluster, customerId }, 'unknown');
    expect(await impact(customer)).toMatchObject({ safe: true, instances: [{ staysQuorate: 1, notKnown: [] }] });
    const theirs = await impact(other);
    expect(theirs).toMatchObject({ safe: false, instances: [{ staysQuorate: 0 }] });
    expect(JSON.stringify(theirs)).not.toContain(app.clusterId);
  });

  it('lists its clients with the cluster that each belongs to, TLS and the vote', async () => {
    const { body } = await clients(app.admin).expect(200);
    expect(body.nextCursor).toBeNull();
    expect(body.instances).toMatchObject([{ name: 'shared', fresh: true, finding: null }]);
    expect(body.items).toMatchObject(
      [1, 2].map((nodeId) => ({
        nodeId,
        clusterId: app.clusterId,
        customerId: app.customerId,
        address: addressOf(nodeId),
        tls: { active: true, certificateVerified: true },
        vote: { stands: 'ack' },
      })),
    );
  });

  it('lists them page by page', async () => {
    const first = (await clients(app.admin, '?limit=1').expect(200)).body;
    expect(first.items).toMatchObject([{ nodeId: 1 }]);
    const second = (await clients(app.admin, `?limit=1&cursor=${first.nextCursor}`).expect(200)).body;
    expect(second).toMatchObject({ items: [{ nodeId: 2 }], nextCursor: null });
    expect((await clients(app.admin, '?cursor=abc').expect(400)).body).toMatchObject({ code: 'invalid_cursor' });
  });

  it('shows customers only their own clients, and hides the total', async () => {
    expect((await clients(customer).expect(200)).body.items).toHaveLength(2);
    const { body } = await clients(other).expect(200);
    expect(body).toMatchObject({ items: [], instances: [{ connected: null }] });
  });

  it('does not exist for a customer that it does not serve', async () => {
    const { agent } = await app.tokenFor({ scopes: ['read'], customerId: await app.customer('A third') });
    await agent.get(`/v1/arbiters/${app.arbiterId}/restart-impact`).expect(404);
    await clients(agent).expect(404);
  });

  it('is unsafe to stop while the last node of a cluster depends on its vote, and says so', async () => {
    await putState(app, { clusterId: otherCluster, customerId }, 'ok');
    const address = addressOf(2);
    app.hosts.cluster.down.add(2);
    app.hosts.before('look-node.sh', failing('ssh_connect_timeout'), address);
    await app.tick('look-at-nodes', 'look-at-arbiter');
    const { findings } = (await app.admin.get(`/v1/clusters/${app.clusterId}/vote`)).body;
    expect(findings).toContainEqual(expect.objectContaining({ code: 'one_failure_from_loss' }));
    await putState(app, app, 'at-risk');
    const { safe, instances } = await impact(app.admin);
    expect(safe).toBe(false);
    expect(instances).toMatchObject([
      {
        wouldLose: [
          {
            clusterId: app.clusterId,
            reason: { code: 'restart_loses_quorum', params: { votesWithoutDevice: 1, quorum: 2 } },
          },
        ],
      },
    ]);
  });

  it('is unsafe to stop if it was never read, because unregistered clusters may depend on it', async () => {
    await putState(app, { clusterId: otherCluster, customerId }, 'ok');
    app.hosts.before('look-arbiter.sh', () => Promise.reject(new Error('nobody looks')));
    app.clock.advance(10 * MINUTE_MS);
    const { safe, instances } = await impact(app.admin);
    expect(safe).toBe(false);
    expect(instances).toMatchObject([{ findings: [{ code: 'connected_clusters_unknown' }] }]);
  });
});

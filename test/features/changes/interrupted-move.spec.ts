import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { FleetSummary, Vote } from '../../../client/umpire.ts';
import { Certificate } from '../../../src/certificates/certificate.entity.ts';
import { placeOf } from '../../../src/corosync/qnetd/instance-place.ts';
import { revokedNickname } from '../../../src/corosync/qnetd/nss.ts';
import { Arbiter, QnetdInstance } from '../../../src/inventory/arbiters/arbiter.entity.ts';
import { ClustersStore } from '../../../src/inventory/clusters/clusters.store.ts';
import { EVERYTHING } from '../../../src/kernel/scope.ts';
import { ReadVotes } from '../../../src/votes/read/read-votes.ts';
import { ReadingSessions } from '../../../src/votes/read/reading-sessions.ts';
import { addressOf, FakeCluster, told } from '../fake-cluster.ts';
import { report } from '../../unit/corosync/facts/frames.ts';
import { created, startJobsApp, type JobsApp } from './jobs-app.ts';
import { takeOwnForPrepared } from './own-instance.ts';

let app: JobsApp;
let next: string, jobId: string;

const readVote = async (): Promise<Vote> => {
  const [votes, sessions] = [app.umpire.app.get(ReadVotes), app.umpire.app.get(ReadingSessions)];
  const { manager } = app.database.read;
  const cluster = await app.umpire.app.get(ClustersStore).find(app.database.read, EVERYTHING, app.clusterId);
  const arbiter = await manager.findOneByOrFail(Arbiter, { id: app.arbiterId });
  app.clock.advance(1_000);
  await votes.ofInstances(await manager.find(QnetdInstance), sessions.to(arbiter));
  await votes.ofNodes(cluster ?? expect.fail(), cluster?.nodes ?? []);
  return (await app.admin.get(`/v1/clusters/${app.clusterId}/vote`).expect(200)).body as Vote;
};
const summary = async () => (await app.admin.get('/v1/fleet/summary').expect(200)).body as FleetSummary;
const declareDead = () => ({ kind: 'reconcile', clusterId: app.clusterId, options: { deadNodes: [addressOf(2)] } });

/** What the old qnetd would print with so many nodes of the cluster as its clients. */
const oldQnetdWith = (nodeCount: number) => {
  const cluster = new FakeCluster(nodeCount);
  for (const node of cluster.nodes) node.runsDevice = true;
  return cluster;
};

const expectTruth = async (repair: string): Promise<void> => {
  const { findings, ...vote } = await readVote();
  expect(vote).toMatchObject({ state: 'at-risk', diagnosis: { cause: 'node_down' } });
  expect(findings.map(({ code }) => code)).toEqual([
    'one_failure_from_loss',
    'move_unfinished',
    'node_unreachable',
    'node_offline',
  ]);
  expect(findings[1]?.message).toMatch(new RegExp(`vote from the qnetd at 10.77.0.2:5403.*"umpire ${repair} `));
  expect(await summary()).toMatchObject({ worst: [{ presence: 'degraded' }], arbiters: { notOk: [] } });
};

/* Each test continues where the one before has ended. */
describe('a move during which a node dies, and whose survivor is back at the old qnetd', () => {
  beforeAll(async () => {
    app = await startJobsApp();
    await app.ended(await app.onboard());
    next = placeOf(await takeOwnForPrepared(app, app.arbiterId, app.customerId)).key;
    app.hosts.before('hold-device.sh', () => void app.hosts.cluster.down.add(2), addressOf(2));
    jobId = await created(app.admin, '/v1/jobs', { kind: 'move', clusterId: app.clusterId }, 202);
    expect(await app.ended(jobId)).toMatchObject({ state: 'frozen' });
  });
  afterAll(() => app.close());

  it('has a vote that is neither missing nor forged, and no unauthorised client', () => expectTruth('retry'));

  it('still has after the job was given up', async () => {
    await app.admin.post(`/v1/jobs/${jobId}/abandon`).expect(200);
    await expectTruth('reconcile');
  });

  it('does not hide a stranger at the old qnetd', async () => {
    const sections = { ...app.hosts.cluster.instanceViews([next]), ...oldQnetdWith(4).instanceViews(['stock']) };
    app.hosts.before('look-arbiter.sh', ({ args: [nonce = ''] }) => told(report(sections, nonce)));
    await readVote();
    app.hosts.leave('look-arbiter.sh');
    expect((await summary()).arbiters?.notOk).toMatchObject([
      { findings: expect.arrayContaining([expect.objectContaining({ code: 'unexpected_client' })]) },
    ]);
  });

  it('takes no node for dead that is connected to the old qnetd', async () => {
    const { cluster } = app.hosts;
    const own = cluster.arbiterView.bind(cluster);
    cluster.arbiterView = (key) => (key === next ? own(key) : oldQnetdWith(2).arbiterView());
    const { body } = await app.admin.post('/v1/jobs').send({ ...declareDead(), dryRun: true });
    cluster.arbiterView = own;
    expect(body).toMatchObject({ allowed: false, findings: [{ code: 'dead_node_online' }] });
  });

  it('revokes both certificates of the dead node at both qnetds, and none of the survivor', async () => {
    expect(await app.ended(await created(app.admin, '/v1/jobs', declareDead(), 202))).toMatchObject({ state: 'done' });
    const { nodes } = (await app.admin.get(`/v1/clusters/${app.clusterId}`)).body as { nodes: { id: string }[] };
    const revoked = await app.database.read.manager.findBy(Certificate, { state: 'revoked' });
    expect(revoked.map(({ nodeId }) => nodeId)).toEqual([nodes[1]?.id, nodes[1]?.id]);
    const distrusted = app.hosts.changes
      .filter(({ script }) => script === 'distrust-certificate.sh')
      .map(({ args }) => args.slice(-2).join(' at '));
    const expected = revoked.flatMap(({ serial }) =>
      ['stock', next].map((key) => `${revokedNickname(serial)} at ${key}`),
    );
    expect(distrusted.toSorted()).toEqual(expected.toSorted());
    await expectTruth('reconcile');
  });
});

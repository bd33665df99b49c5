import { expect, it } from 'vitest';
import { Assess } from '../../../src/diagnosis/assess.ts';
import type { Vote } from '../../../src/diagnosis/rules/cluster-facts.ts';
import { ArbitersStore } from '../../../src/inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../../../src/inventory/clusters/clusters.store.ts';
import { EVERYTHING } from '../../../src/kernel/scope.ts';
import { DAY_MS, MINUTE_MS } from '../../../src/kernel/time.ts';
import { ReadVotes } from '../../../src/votes/read/read-votes.ts';
import { ReadingSessions } from '../../../src/votes/read/reading-sessions.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { startOnboardedApp } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { ARBITER_ADDRESS } from '../fake-cluster.ts';
import { found } from './troubled-votes.ts';

const REFUSED: Vote = {
  state: 'at-risk',
  presence: 'absent',
  arbiterVote: 'none',
  findings: [found('cluster_absent_at_arbiter', 'duo')],
};

onEachDatabase('the clock of an arbiter', (start) => {
  const app = forAllTests(() => startOnboardedApp({ start }));

  const get = <T>(type: abstract new (...args: never[]) => T): T => app.umpire.app.get<T>(type, { strict: false });

  /** @returns the first causes of the arbiter, and of a cluster that it does not list */
  const causesWith = async (offsetMs: number) => {
    const session = app.database.read;
    const clock = { exitCode: 0, stdout: String(app.clock.now() + offsetMs), stderr: '' };
    app.hosts.printed.set(ARBITER_ADDRESS, { clock });
    const arbiter = (await get(ArbitersStore).find(session, EVERYTHING, app.arbiterId)) ?? expect.fail('no arbiter');
    const cluster = (await get(ClustersStore).find(session, EVERYTHING, app.clusterId)) ?? expect.fail('no cluster');
    const instances = await get(ArbitersStore).instancesOf(session, EVERYTHING, arbiter.id);
    await get(ReadVotes).ofInstances(instances, get(ReadingSessions).to(arbiter));
    const ofClusters = await get(Assess).clusters([{ cluster, vote: REFUSED }]);
    return [await get(Assess).arbiter(arbiter), ofClusters.get(cluster.id)].map((one) => one?.causes[0]);
  };

  it.each([-2, 20 * 365])('is the arbiter’s own fault if it is off by %i days', async (days) => {
    const cause = { code: 'arbiter_clock_wrong', key: `arbiter:${app.arbiterId}` };
    expect(await causesWith(days * DAY_MS)).toMatchObject([cause, cause]);
  });

  it.each([-10 * MINUTE_MS, 2 * DAY_MS, 0])('is no cause if the certificates are valid by it: %i ms', async (ms) => {
    const [ofArbiter, ofCluster] = await causesWith(ms);
    expect(ofArbiter).toBeUndefined();
    expect(ofCluster).toMatchObject({ isAboutArbiter: false });
  });
});

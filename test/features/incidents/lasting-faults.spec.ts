import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Incident } from '../../../client/umpire.ts';
import { Cluster } from '../../../src/inventory/clusters/cluster.entity.ts';
import { startAlertsApp, type AlertsApp } from '../alerts/alerts-app.ts';
import {
  absent,
  ARBITER_AWAY,
  failure,
  found,
  nodeDown,
  onBoth,
  reconnecting,
  rejoined,
  silent,
  stopped,
  withoutArbiter,
  type Vote,
} from '../alerts/troubled-votes.ts';

const DEVICES_STOPPED = absent(...onBoth('duo', 'qdevice_down'));
const STOPPED_WITHOUT_DEVICES = stopped('duo', found('qdevice_down', 'duo-1.example'));
const SITE_DARK = silent('duo', found('cluster_absent_at_arbiter', 'duo'));
const RUNS_ALONE = absent(found('node_runs_alone', 'duo-1.example'), found('node_offline', 'duo-2.example'));

describe('a fault that outlasts the cause of its incident', () => {
  let app: AlertsApp;
  beforeEach(async () => {
    app = await startAlertsApp();
    await app.instance({});
    await app.pass(60);
  });
  afterEach(() => app.close());

  const incidents = async (state: Incident['state'] = 'open'): Promise<Incident[]> =>
    (await app.admin.get(`/v1/incidents?state=${state}`).expect(200)).body.items;
  const messages = () => app.incidentNotices.filter((one) => !one.isForCustomerOnly);
  /** Such as "Resolved" or "[critical]". */
  const kinds = () =>
    messages().map(({ subject }) => /\[\w+\]( Update)?|Resolved|Continued in another incident/.exec(subject)?.[0]);
  const lasts = async (vote: Vote, seconds: number) => {
    await app.vote(vote);
    await app.pass();
    for (let passed = 0; passed < seconds; passed += 10) await app.pass(10);
  };
  /** Fails if any incident is shown as over meanwhile, or none names this cause. */
  const lastsVisibly = async (vote: Vote, seconds: number, cause: string) => {
    await app.vote(vote);
    for (let passed = 0; passed <= seconds; passed += 10) {
      await app.pass(passed === 0 ? 2 : 10);
      const shown = (await incidents()).map(({ clearedAt, diagnosis }) => [diagnosis.cause, clearedAt]);
      expect(new Set(shown.map(String)), `after ${passed} s`).toEqual(new Set([`${cause},`]));
    }
  };

  it('is not shown as over when the quorum returns, and is told within a minute, without "Resolved"', async () => {
    await lasts(STOPPED_WITHOUT_DEVICES, 10);
    await lastsVisibly(DEVICES_STOPPED, 60, 'device_stopped');
    expect(kinds().toSorted()).toEqual(['Continued in another incident', '[critical]', '[critical]']);
    const [, ...later] = messages().map(({ subject, text }) => `${subject} ${text}`);
    expect(later.join()).toContain('The cluster has its quorum again.');
    expect(later.join()).not.toMatch(/has stopped|The problem is over/);
    expect(await incidents('resolved')).toMatchObject([
      { resolution: 'merged', diagnosis: { meaning: expect.stringContaining('has stopped') } },
    ]);
    await lasts(DEVICES_STOPPED, 200);
    expect(messages()).toHaveLength(3);
  });

  it('is not shown as over when one node stays off after a power cut', async () => {
    await lasts(SITE_DARK, 200);
    await lastsVisibly(nodeDown('duo'), 70, 'node_down');
    expect(kinds().toSorted()).toEqual(['Continued in another incident', '[error]', '[error]']);
    await lasts({}, 130);
    expect(messages().at(-1)?.subject).toMatch(/Resolved: duo-2.example is down/);
  });

  it('causes no message if the second node only boots a little later', async () => {
    await lasts(SITE_DARK, 200);
    await lastsVisibly(nodeDown('duo'), 40, 'node_down');
    await lasts({}, 130);
    expect(kinds()).toEqual(['[error]', 'Resolved']);
    expect(await incidents('resolved')).toMatchObject([{ diagnosis: { cause: 'site_dark' } }]);
  });

  it('leaves the incident of an arbiter that is back within a minute, and is told as if it were alone', async () => {
    await app.instance({ state: 'unreachable', findings: [found('ssh_connect_timeout', 'north')] });
    await lasts(withoutArbiter('duo'), 200);
    await app.instance({});
    await lasts(DEVICES_STOPPED, 60);
    expect(await incidents()).toMatchObject([{ clearedAt: null, diagnosis: { cause: 'device_stopped' } }]);
    await lasts(DEVICES_STOPPED, 110);
    expect(messages().map(({ subject }) => subject)).toContainEqual(
      expect.stringContaining('[critical] The quorum device is not running'),
    );
  });

  it('is told at once if somebody has let a node run alone', async () => {
    await lasts(stopped('duo', ARBITER_AWAY), 10);
    await lastsVisibly(RUNS_ALONE, 0, 'runs_alone');
    expect(messages().map(({ subject }) => subject)).toContainEqual(
      expect.stringMatching(/\] duo-1.example runs alone/),
    );
    await lastsVisibly(RUNS_ALONE, 70, 'runs_alone');
    expect(kinds()).toEqual(['[critical]', '[critical]', 'Continued in another incident']);
  });

  it('is no longer stated as a fact when Umpire cannot see it', async () => {
    await lasts(RUNS_ALONE, 20);
    await lasts(silent('duo'), 20);
    const unseen = expect.stringMatching(/ That is what Umpire saw last, and it cannot check it now\.$/);
    expect(await incidents()).toMatchObject([{ clearedAt: null, diagnosis: { cause: 'runs_alone', meaning: unseen } }]);
    await lasts(RUNS_ALONE, 0);
    expect(await incidents()).toMatchObject([{ diagnosis: { meaning: expect.not.stringContaining('saw last') } }]);
  });

  it('gets one end time, although the node seems to have several faults while it boots', async () => {
    await lasts(nodeDown('duo'), 200);
    const ends = new Set<string | null>();
    const deviceStarting = {
      ...nodeDown('duo'),
      findings: [...failure('duo'), found('qdevice_down', 'duo-2.example')],
    };
    for (const vote of [rejoined('duo', 'ssh_connection_refused'), deviceStarting, reconnecting('duo'), {}]) {
      await lasts(vote, 10);
      ends.add((await incidents()).at(-1)?.clearedAt ?? null);
    }
    expect([...ends]).toEqual([null, expect.any(String)]);
  });

  describe('a lost quorum that has returned', () => {
    it('ends after a minute, and says so', async () => {
      await lasts(nodeDown('duo'), 0);
      await lasts(stopped('duo'), 10);
      await lasts({}, 60);
      expect(await incidents()).toEqual([]);
      expect(messages().at(-1)?.subject).toMatch(/Resolved: .*The cluster has its quorum again\./);
      await lasts({}, 120);
      expect(await app.alerts('?state=open')).toEqual([]);
      expect(kinds()).toEqual(['[critical]', 'Resolved']);
    });

    it('is told also if another host cannot be checked', async () => {
      await lasts(stopped('duo'), 10);
      const findings = [found('node_unreachable', 'duo-2.example', { reason: 'ssh_connection_refused' })];
      await lasts({ state: 'unknown', presence: 'unknown', findings }, 70);
      expect(messages().at(-1)?.subject).toMatch(/Resolved: .*The cluster has its quorum again/);
    });

    it('does not page again each time it is lost within that minute', async () => {
      for (let round = 0; round < 4; round += 1) {
        await lasts(STOPPED_WITHOUT_DEVICES, 10);
        await lasts(DEVICES_STOPPED, 20);
      }
      expect(kinds()).toEqual(['[critical]']);
    });

    it('pages again if it is lost later', async () => {
      await lasts(STOPPED_WITHOUT_DEVICES, 10);
      await lasts(DEVICES_STOPPED, 70);
      await lasts(STOPPED_WITHOUT_DEVICES, 0);
      const pages = messages().filter(({ subject }) => /\[critical\] .*has stopped/.test(subject));
      expect(pages).toHaveLength(2);
    });
  });

  it('is a change of the cluster, once the stopped nodes answer as other nodes', async () => {
    await lasts({ state: 'lost', presence: 'absent', findings: onBoth('duo', 'corosync_down') }, 20);
    await lasts({ state: 'unknown', presence: 'unknown', findings: onBoth('duo', 'node_is_another') }, 200);
    expect(await incidents()).toMatchObject([{ clearedAt: null, diagnosis: { cause: 'cluster_changed' } }]);
    expect(kinds()).toEqual(['[critical]', '[critical] Update']);
    expect(messages().at(-1)?.text).toContain('umpire reconcile');
    expect(messages().at(-1)?.text).not.toMatch(/has stopped|is not running|has its quorum again/);
    await lasts({}, 200);
    expect(await incidents()).toEqual([]);
    expect(kinds().slice(2)).toEqual(['Resolved']);
  });

  it('ends with its cluster, when that is removed', async () => {
    await lasts(DEVICES_STOPPED, 10);
    await app.database.write((tx) => tx.manager.update(Cluster, { id: app.clusterId }, { state: 'registered' }));
    await app.admin.post(`/v1/clusters/${app.clusterId}/removal`).send({ keepKey: true }).expect(200);
    expect(await app.alerts('?state=open')).toEqual([]);
    expect(app.notices.at(-1)).toMatchObject({ event: 'alert.resolved', data: { cluster: { name: 'duo' } } });
  });
});

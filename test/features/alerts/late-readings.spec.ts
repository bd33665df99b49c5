import { describe, expect, it } from 'vitest';
import { forEachTest } from '../../runner/set-up.ts';
import { startAlertsApp } from './alerts-app.ts';
import { Timeline } from './timeline.ts';
import { absent, dark, disconnected, found, nodeDown, onBoth, type Vote } from './troubled-votes.ts';

const ONE_DEVICE_GONE: Vote = {
  state: 'at-risk',
  presence: 'degraded',
  findings: [found('client_absent', 'duo-1.example'), found('views_disagree', 'duo-1.example', { nodeSays: 'cast' })],
};
const ARBITER_NOT_READ_YET = absent(
  found('cluster_absent_at_arbiter', 'duo'),
  ...onBoth('duo', 'views_disagree', { nodeSays: 'cast' }),
);
const NODE_NOT_READ_YET: Vote = {
  state: 'unknown',
  presence: 'unknown',
  findings: [found('node_view_stale', 'duo-2.example')],
};

const app = forEachTest(startAlertsApp);
const timeline = forEachTest(() => new Timeline(app));

describe('with short delays', () => {
  const setRule = (rule: string, severity: string, afterSeconds: number) =>
    app.admin
      .put(`/v1/alert-rules/${rule}`)
      .send({ enabled: true, severity, afterSeconds, resolveAfterSeconds: 0 })
      .expect(200);

  const expectOneIncident = async (cause: string) => {
    await timeline.heal();
    expect((await timeline.incidents()).map(({ diagnosis }) => diagnosis.cause)).toEqual([cause]);
    expect(timeline.messages.map(({ event }) => event)).toEqual(['incident.opened', 'incident.resolved']);
  };

  it('a returning site whose nodes are read before the arbiter causes no second incident', async () => {
    await setRule('vote_at_risk', 'warning', 15);
    await setRule('vote_unknown', 'warning', 15);
    await timeline.play([5, ONE_DEVICE_GONE], [15, dark('duo')], [15, ARBITER_NOT_READ_YET]);
    await expectOneIncident('site_dark');
  });

  it('a returning node that is read late causes no second incident', async () => {
    await setRule('vote_unknown', 'error', 15);
    await timeline.play([65, nodeDown('duo')], [30, NODE_NOT_READ_YET]);
    await expectOneIncident('node_down');
  });

  it('an alert opens no incident if the vote has returned since the alert was evaluated', async () => {
    await setRule('vote_at_risk', 'warning', 15);
    await setRule('next_failure_fatal', 'error', 0);
    await timeline.play([20, disconnected('duo', { reason: 'attempt_pending' })]);
    expect(await app.alerts('?state=open')).toHaveLength(2);
    await app.vote({});
    await app.tick('update-incidents');
    await timeline.heal();
    expect(await timeline.incidents()).toEqual([]);
  });
});

describe('with default settings, a site that goes dark after a late reading is reported', () => {
  it.each<[string, Vote]>([
    ['while a node is down', nodeDown('duo')],
    ['if the cluster was healthy', {}],
  ])('%s', async (_, before) => {
    await timeline.play([60, before], [130, NODE_NOT_READ_YET], [180, dark('duo')]);
    expect(timeline.messages.filter(({ subject }) => subject.includes('reach neither'))).toMatchObject([
      { event: 'incident.opened' },
    ]);
  });
});

import { expect, it, onTestFinished } from 'vitest';
import { startAlertsApp } from './alerts-app.ts';
import { Timeline } from './timeline.ts';
import { absent, dark, found, onBoth, type Vote } from './troubled-votes.ts';

const ONE_DEVICE_GONE: Vote = {
  state: 'at-risk',
  presence: 'degraded',
  findings: [found('client_absent', 'duo-1.example'), found('views_disagree', 'duo-1.example', { nodeSays: 'cast' })],
};
const ARBITER_NOT_READ_YET = absent(
  found('cluster_absent_at_arbiter', 'duo'),
  ...onBoth('duo', 'views_disagree', { nodeSays: 'cast' }),
);

it('with short delays, a site whose nodes are read before the arbiter causes no second incident when it returns', async () => {
  const app = await startAlertsApp();
  onTestFinished(() => app.close());
  for (const rule of ['vote_at_risk', 'vote_unknown'])
    await app.admin
      .put(`/v1/alert-rules/${rule}`)
      .send({ enabled: true, severity: 'warning', afterSeconds: 15, resolveAfterSeconds: 0 })
      .expect(200);
  const timeline = new Timeline(app);
  await timeline.play([5, ONE_DEVICE_GONE], [15, dark('duo')], [15, ARBITER_NOT_READ_YET]);
  await timeline.heal();
  expect((await timeline.incidents()).map(({ diagnosis }) => diagnosis.cause)).toEqual(['site_dark']);
  expect(timeline.messages.map(({ event }) => event)).toEqual(['incident.opened', 'incident.resolved']);
});

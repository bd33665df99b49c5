import { expect, it, onTestFinished } from 'vitest';
import { startAlertsApp } from './alerts-app.ts';
import { Timeline } from './timeline.ts';
import { found, nodeDown, type Vote } from './troubled-votes.ts';

const NOT_READ_YET: Vote = {
  state: 'unknown',
  presence: 'unknown',
  findings: [found('node_view_stale', 'duo-2.example')],
};

it('with short delays, a node that is read late causes no second incident when it returns', async () => {
  const app = await startAlertsApp();
  onTestFinished(() => app.close());
  await app.admin
    .put('/v1/alert-rules/vote_unknown')
    .send({ enabled: true, severity: 'error', afterSeconds: 15, resolveAfterSeconds: 0 })
    .expect(200);
  const timeline = new Timeline(app);
  await timeline.play([45, nodeDown('duo')], [30, NOT_READ_YET]);
  await timeline.heal();
  expect((await timeline.incidents()).map(({ diagnosis }) => diagnosis.cause)).toEqual(['node_down']);
  expect(timeline.messages.map(({ event }) => event)).toEqual(['incident.opened', 'incident.resolved']);
});

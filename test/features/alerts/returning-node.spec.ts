import { expect, it, onTestFinished } from 'vitest';
import { startAlertsApp } from './alerts-app.ts';
import { Timeline } from './timeline.ts';
import { disconnected, found, nodeDown, type Vote } from './troubled-votes.ts';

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

it('an alert that waits for its cause opens no incident in the moment between the return of the vote and its own end', async () => {
  const app = await startAlertsApp();
  onTestFinished(() => app.close());
  await app.admin
    .put('/v1/alert-rules/vote_at_risk')
    .send({ enabled: true, severity: 'warning', afterSeconds: 15, resolveAfterSeconds: 0 })
    .expect(200);
  await app.admin
    .put('/v1/alert-rules/next_failure_fatal')
    .send({ enabled: true, severity: 'error', afterSeconds: 0, resolveAfterSeconds: 0 })
    .expect(200);
  const timeline = new Timeline(app);
  await timeline.play([20, disconnected('duo', { reason: 'attempt_pending' })]);
  expect(await app.alerts('?state=open')).toHaveLength(2);
  await app.vote({});
  await app.tick('update-incidents');
  await timeline.heal();
  expect(await timeline.incidents()).toEqual([]);
});

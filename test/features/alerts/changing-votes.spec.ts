import { describe, expect, it } from 'vitest';
import { SECOND_MS } from '../../../src/kernel/time.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { startAlertsApp } from './alerts-app.ts';
import { Timeline } from './timeline.ts';
import { ARBITER_AWAY, found, nodeDown, silent, stopped, type Vote } from './troubled-votes.ts';

const TWO_QNETDS: Vote = { state: 'lost', presence: 'absent', findings: [found('nodes_on_two_qnetds', 'duo')] };
const SUSPECTED: Vote = {
  state: 'at-risk',
  presence: 'degraded',
  findings: [
    { ...found('split_brain_suspected', 'duo', { reason: 'two-qnetds' }), severity: 'warning' },
    found('client_absent', 'duo-1.example'),
  ],
};
const PROBABLY_STOPPED: Vote = {
  state: 'unknown',
  presence: 'unknown',
  findings: [found('quorum_unproven', 'duo'), found('node_offline', 'duo-2.example'), ARBITER_AWAY],
};

describe('when the vote changes between an alert about the quorum and its incident', () => {
  const app = forEachTest(startAlertsApp);
  const timeline = forEachTest(() => new Timeline(app));

  const change = async (seenByAlert: Vote, seenByIncident: Vote) => {
    await app.vote(seenByAlert);
    app.clock.advance(2 * SECOND_MS);
    await app.tick('evaluate-alerts');
    await app.vote(seenByIncident);
    await app.tick('update-incidents');
  };

  it.each([
    ['two qnetds are only suspected', TWO_QNETDS, SUSPECTED, 'umpire reconcile Bakery/duo'],
    ['a cluster on two qnetds is silent', TWO_QNETDS, silent('duo'), 'umpire reconcile Bakery/duo'],
    ['a stopped cluster is silent', stopped('duo'), silent('duo'), 'duo-2.example is down'],
    ['a stopped cluster runs', stopped('duo'), nodeDown('duo'), 'duo-2.example is down'],
  ])('the first message is complete if %s for a moment', async (_, lasting, passing, words) => {
    await change(lasting, passing);
    expect(app.incidentNotices[0]?.text).toContain(words);

    await timeline.play([90, lasting]);
    expect(timeline.messages).toMatchObject([{ second: 2, event: 'incident.opened' }]);
  });

  it.each([
    ['is silent', silent('duo')],
    ['is well', {}],
  ])('a cluster that has probably stopped, and then %s, is not said to have stopped for certain', async (_, next) => {
    await change(PROBABLY_STOPPED, next);
    expect(app.incidentNotices[0]?.text).toContain('has probably stopped');
  });

  it('the first message names what is worse now', async () => {
    const split = found('two_quorate_partitions', 'duo', { keep: ['duo-1'], stop: ['duo-2'], command: 'poweroff' });
    await change(TWO_QNETDS, { ...TWO_QNETDS, findings: [split] });
    expect(await timeline.incidents()).toMatchObject([{ diagnosis: { cause: 'split_brain' } }]);
  });
});

import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { startAlertsApp, type AlertsApp } from './alerts-app.ts';
import { Timeline } from './timeline.ts';
import { found, nodeDown, stopped, type Vote } from './troubled-votes.ts';

const SIDES = { keep: ['duo-1'], stop: ['duo-2'], command: 'poweroff' };
const SPLIT: Vote = { state: 'lost', presence: 'absent', findings: [found('two_quorate_partitions', 'duo', SIDES)] };
const TAKEN_BACK: Vote = {
  ...nodeDown('duo'),
  findings: [found('node_runs_alone', 'duo-1.example'), found('peer_got_vote', 'duo-1.example')],
};
const CHECK = expect.stringContaining('has had a split brain') as string;

describe('after a split brain', () => {
  let app: AlertsApp;
  let timeline: Timeline;

  beforeEach(async () => {
    app = await startAlertsApp();
    timeline = new Timeline(app);
  });
  afterEach(() => app.close());

  const resolve = async (rule = 'split_brain_unchecked') => {
    const [alert] = await app.alerts(`?rule=${rule}`);
    return app.admin.post(`/v1/alerts/${alert?.id}/resolve`);
  };
  const untilOnlyTheCheckIsLeft = async (): Promise<void> => {
    await timeline.play([20, SPLIT], [40, {}]);
    await timeline.heal();
  };

  it('the incident stays open and asks for a check of the guests, until a person confirms it', async () => {
    await untilOnlyTheCheckIsLeft();
    await app.pass(7 * 24 * 3600);
    const [incident, ...others] = await timeline.incidents();
    expect([incident, others]).toMatchObject([{ state: 'open', clearedAt: null, severity: 'critical' }, []]);
    expect(incident?.diagnosis.action?.command).toBe('umpire resolve Bakery/duo');
    expect(timeline.messages).toMatchObject([
      { event: 'incident.opened' },
      { event: 'incident.updated', subject: CHECK },
    ]);

    await app.admin.post(incident?.diagnosis.action?.request?.path ?? '').expect(200);
    await timeline.heal();
    expect(await timeline.incidents()).toMatchObject([{ state: 'resolved', resolution: 'healthy' }]);
    expect(timeline.messages.slice(2)).toMatchObject([{ event: 'incident.resolved' }]);
    expect((await resolve()).status).toBe(200);
    const { body } = await app.admin.get('/v1/audit/events?kind=alert.guests-checked').expect(200);
    expect(body.items).toMatchObject([{ actor: { kind: 'token' } }]);
  });

  it('the alert about the split brain itself still ends by itself', async () => {
    await untilOnlyTheCheckIsLeft();
    expect(await app.alerts('?state=open')).toMatchObject([{ rule: 'split_brain_unchecked' }]);
    expect((await resolve('split_brain')).body).toMatchObject({ code: 'alert_ends_by_itself' });
  });

  it.each([
    ['two sides are quorate', SPLIT, 'split_brain'],
    ['a node that runs alone has taken the vote back', TAKEN_BACK, 'split_brain_unchecked'],
  ])('nobody can confirm the check while %s', async (_, vote, cause) => {
    await timeline.play([20, vote]);
    expect((await resolve()).body).toMatchObject({ status: 409, code: 'split_brain_continues' });
    expect((await timeline.incidents()).map(({ diagnosis }) => diagnosis.cause)).toContain(cause);
  });

  it('a node that fails before the check gets an incident of its own', async () => {
    await untilOnlyTheCheckIsLeft();
    timeline = new Timeline(app);
    await timeline.play([60, nodeDown('duo')]);
    expect(timeline.messages).toMatchObject([
      { event: 'incident.opened', subject: expect.stringContaining('is down') },
    ]);
  });

  it.each([
    ['a lost quorum', stopped('duo'), 'is down'],
    ['another split brain', SPLIT, 'stop duo-2 now'],
  ])('%s before the check is reported at once', async (_, vote, words) => {
    await untilOnlyTheCheckIsLeft();
    timeline = new Timeline(app);
    await timeline.play([5, vote]);
    expect(timeline.messages).toMatchObject([{ second: 5, subject: expect.stringContaining(words) }]);
  });
});

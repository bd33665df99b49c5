import { beforeEach, expect, it } from 'vitest';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { VoteStateRow, VoteTransition } from '../../../src/votes/store/vote.entity.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { onEachDatabase } from '../each-database.ts';
import { startAlertsApp } from '../alerts/alerts-app.ts';
import { Timeline } from '../alerts/timeline.ts';
import { dark, found, stopped, type Vote } from '../alerts/troubled-votes.ts';

/** The first node answers. Its corosync has not found the other one yet, and its device has not reconnected. */
const FIRST_ANSWER = stopped(
  'duo',
  found('cluster_absent_at_arbiter', 'duo'),
  found('device_not_connected', 'duo-1.example'),
);

onEachDatabase('a site whose switch returns', (start) => {
  const app = forEachTest(() => startAlertsApp(start));
  beforeEach(async () => {
    await app.vote({});
    await app.pass(150);
  });
  const timeline = forEachTest(() => new Timeline(app));

  /** Also stores the change in the history, as an evaluation does. */
  const play = async (seconds: number, vote: Vote): Promise<void> => {
    await app.database.write(async ({ manager }) => {
      const { clusterId, customerId, state: from } = await manager.findOneByOrFail(VoteStateRow, {});
      const change = { from, to: vote.state, presence: vote.presence, findings: vote.findings };
      await manager.insert(VoteTransition, {
        id: randomUUIDv7(),
        clusterId,
        customerId,
        at: app.clock.now(),
        ...change,
      });
    });
    await timeline.play([seconds, vote]);
  };

  it.each([20, 100])(
    'after %i s pages nobody for the seconds until its nodes have found each other',
    async (seconds) => {
      await play(seconds, dark('duo'));
      await play(10, FIRST_ANSWER);
      await timeline.heal();
      expect(timeline.messages).toEqual([]);
    },
  );

  it('pages within 30 s if it stays without quorum', async () => {
    await play(40, dark('duo'));
    await play(30, FIRST_ANSWER);
    expect(timeline.messages).toMatchObject([{ second: 55, subject: expect.stringContaining('[critical]') }]);
  });

  it('pages at once if Umpire has seen the cluster all the time', async () => {
    await play(20, { state: 'at-risk', presence: 'absent', findings: [] });
    await play(5, FIRST_ANSWER);
    expect(timeline.messages).toMatchObject([{ second: 25, subject: expect.stringContaining('[critical]') }]);
  });

  // Two nodes that have joined need no vote for their quorum.
  it.each<[string, Vote]>([
    [
      'no device runs',
      stopped('duo', found('cluster_absent_at_arbiter', 'duo'), found('qdevice_down', 'duo-1.example')),
    ],
    [
      'its qnetd is stopped',
      stopped('duo', found('qnetd_down', 'arbiter'), found('device_not_connected', 'duo-1.example')),
    ],
  ])('waits only for its nodes to join if %s', async (_, vote) => {
    await play(20, dark('duo'));
    await play(15, vote);
    expect(timeline.messages).toMatchObject([{ second: 30, subject: expect.stringContaining('[critical]') }]);
  });
});

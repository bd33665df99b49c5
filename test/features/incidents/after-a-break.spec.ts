import { describe, expect, it } from 'vitest';
import { DAY_MS, SECOND_MS } from '../../../src/kernel/time.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { startAlertsApp } from '../alerts/alerts-app.ts';
import { ARBITER_DOWN, QNETD_DOWN, STEP_SECONDS, Timeline, type Phase } from '../alerts/timeline.ts';
import {
  dark,
  degraded,
  disconnected,
  found,
  nodeDown,
  reconnecting,
  uncalled,
  withoutArbiter,
  withoutQnetd,
  type Vote,
} from '../alerts/troubled-votes.ts';

const DEVICE_STOPPED = degraded('duo', found('qdevice_down', 'duo-2.example'));

/** The alert of each is cleared at once, but still open when the next event begins. */
const BREAKS: [string, number, Vote][] = [
  ['a device has reconnected within 4 s', 4, disconnected('duo')],
  ['both devices have reconnected within 16 s', 16, reconnecting('duo')],
];

const lineAway = (seconds: number): Phase[] => [
  [10, reconnecting('duo')],
  [seconds, dark('duo')],
];

const EVENTS: [string, Phase[], count: number][] = [
  ['a line that is away for 2 minutes', lineAway(120), 0],
  ['a line that stays away', lineAway(180), 2],
  ['a site that goes dark without a first sign', [[180, dark('duo')]], 2],
  ['tunnels that stay away', [[180, uncalled('duo')]], 2],
  ['a restart of a device', [[120, DEVICE_STOPPED]], 0],
  ['a device that stays stopped', [[180, DEVICE_STOPPED]], 2],
  ['a restart of qnetd', [[120, withoutQnetd('duo'), QNETD_DOWN]], 0],
  ['a reboot of the arbiter', [[130, withoutArbiter('duo'), ARBITER_DOWN]], 0],
  ['an arbiter that stays off', [[180, withoutArbiter('duo'), ARBITER_DOWN]], 2],
  ['a crash', [[90, nodeDown('duo')]], 2],
];

describe.each(BREAKS)('50 s after %s', (_, breakSeconds, broken) => {
  const app = forAllTests(startAlertsApp);

  /** Those to the customer too. "Resolved" gets no second, because it waits for all alerts, including the earlier one. */
  const messagesOf = async (phases: Phase[]) => {
    const [begun, earlier] = [app.clock.now(), app.incidentNotices.length];
    const timeline = new Timeline(app);
    await timeline.play(...phases);
    await timeline.heal();
    return app.incidentNotices.slice(earlier).map(({ event, occurredAt, subject, isForCustomerOnly = false }) => ({
      second: event === 'incident.resolved' ? null : (occurredAt - begun) / SECOND_MS,
      subject,
      isForCustomerOnly,
    }));
  };

  it.each(EVENTS)('%s is reported as if it were alone', async (_name, phases, count) => {
    await app.pass(DAY_MS / SECOND_MS);
    const alone = await messagesOf(phases);
    expect(alone.filter(({ isForCustomerOnly }) => !isForCustomerOnly)).toHaveLength(count);

    await app.pass(DAY_MS / SECOND_MS);
    await app.vote(broken);
    for (let second = 0; second < breakSeconds; second += 2) await app.pass(2);
    await app.vote({});
    await app.pass(2);
    await new Timeline(app).play([50, {}]);
    expect(await app.alerts('?state=open')).toMatchObject([{ clearedAt: expect.any(String) }]);
    // A problem that returns counts from the round that finds it, which is one step after it began.
    const expected = alone.map(({ second, ...rest }) => ({
      ...rest,
      second: second === null ? null : expect.toBeOneOf([second, second + STEP_SECONDS]),
    }));
    expect(await messagesOf(phases)).toEqual(expected);
  });
});

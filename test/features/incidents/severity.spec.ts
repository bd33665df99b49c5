import { describe, expect, it } from 'vitest';
import { forEachTest } from '../../runner/set-up.ts';
import { startAlertsApp } from '../alerts/alerts-app.ts';
import { Timeline } from '../alerts/timeline.ts';
import { absent, degraded, failure, found, nodeDown, onBoth } from '../alerts/troubled-votes.ts';

const DEVICE_DOWN = found('qdevice_down', 'duo-2.example');
const MEMBERSHIP_CHANGES = found('memberships_differ', 'duo');
const BOTH_DEVICES_DOWN = absent(...failure('duo'), ...onBoth('duo', 'qdevice_down'));

describe('the severity in the messages of an incident', () => {
  const app = forEachTest(startAlertsApp);
  const timeline = forEachTest(() => new Timeline(app));

  /** Such as "[critical] Update" or "Resolved". */
  const kinds = () => timeline.messages.map(({ subject }) => /\[\w+\]( Update)?|Resolved/.exec(subject)?.[0]);

  it('is not critical if the vote has returned before the first message', async () => {
    await timeline.play(
      [40, degraded('duo', DEVICE_DOWN)],
      [10, absent(...failure('duo'), MEMBERSHIP_CHANGES, DEVICE_DOWN)],
      [150, nodeDown('duo')],
    );
    await timeline.heal();
    expect(kinds()).toEqual(['[error]', 'Resolved']);
  });

  it('does not rise because the vote was missing for a moment while the membership changed', async () => {
    await timeline.play([60, nodeDown('duo')], [5, absent(MEMBERSHIP_CHANGES)], [150, nodeDown('duo')]);
    await timeline.heal();
    expect(kinds()).toEqual(['[error]', 'Resolved']);
  });

  it('rises when the vote has been lost for the grace period, and does not fall while it comes and goes', async () => {
    await timeline.play([150, degraded('duo', DEVICE_DOWN)], [140, BOTH_DEVICES_DOWN]);
    expect(kinds()).toEqual(['[error]']);
    await timeline.play([5, BOTH_DEVICES_DOWN]);
    expect(kinds()).toEqual(['[error]', '[critical] Update']);
    await timeline.play([300, BOTH_DEVICES_DOWN], [50, degraded('duo', DEVICE_DOWN)]);
    expect(await timeline.incidents()).toMatchObject([{ severity: 'critical' }]);
    await timeline.play([20, degraded('duo', DEVICE_DOWN)]);
    expect(await timeline.incidents()).toMatchObject([{ severity: 'error' }]);
  });
});

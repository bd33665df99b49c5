import { expect, it } from 'vitest';
import { seenNodes } from '../../../../src/changes/rules/gates/situation.ts';
import { handOverObstacles } from '../../../../src/changes/steps/hand-over/rules/sides.ts';
import { known } from '../../votes/rules/worlds.ts';
import { onboarded, onEach } from '../offboard/rules/situations.ts';
import { healthy } from '../onboard/rules/situations.ts';

const obstaclesWith = (heartbeatMs: number) => {
  const change = onEach(
    ({ device }) => (device.kind === 'known' ? { device: known({ ...device.value, heartbeatMs }) } : {}),
    2,
  );
  return handOverObstacles(seenNodes(change(onboarded()).nodes));
};

it('a hand-over needs a device timeout of ten seconds on every node, so that a vote outlasts its device by five', () => {
  expect(obstaclesWith(10_000)).toEqual([]);
  expect(obstaclesWith(9_999)).toMatchObject([
    { code: 'device_timeout_too_short', severity: 'error', subject: '10.77.1.2', params: { timeoutMs: 9_999 } },
  ]);
});

it('a device that does not run has no vote to lose in a hand-over', () => {
  expect(handOverObstacles(seenNodes(healthy().nodes))).toEqual([]);
});

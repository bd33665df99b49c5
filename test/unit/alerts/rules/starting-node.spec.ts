import { expect, it } from 'vitest';
import { voteSymptoms } from '../../../../src/alerts/rules/vote-symptoms.ts';
import { voteState } from '../../../../src/votes/rules/evaluate-vote.ts';
import type { ClusterViews } from '../../../../src/votes/rules/views.ts';
import { parseNodeReading, withoutUptime } from '../../../../src/votes/store/raw-reading.ts';
import { faults, NOW, readingOfNode, withClient, world } from '../../votes/rules/worlds.ts';

const stateAndAlert = (views: ClusterViews, isCorosyncStarting: boolean): unknown[] => {
  const nodes = views.nodes.map((view, at) => (at === 0 ? { ...view, details: { isCorosyncStarting } } : view));
  const vote = voteState({ ...views, nodes });
  const figures = { arbiterVote: null, lossesWithArbiter: null, lossesWithoutArbiter: null };
  const symptoms = voteSymptoms({ ...vote, ...figures, clusterName: 'duo', since: NOW, judgedAt: NOW });
  return [vote.state, symptoms.find(({ rule }) => rule === 'vote_lost')?.verdict];
};

const ALONE = world({ nodeCount: 2, down: [2], disconnected: [1] });
const withoutCorosync = faults(readingOfNode(1, 'quorum', 'down'), readingOfNode(1, 'device', 'down'));

it.each([
  ['before its corosync answers', withoutCorosync(ALONE)],
  ['before its device has connected', ALONE],
])('the first node to boot after a power cut raises no alarm %s', (_when, views) => {
  expect(stateAndAlert(views, true)).toEqual(['lost', 'unclear']);
  expect(stateAndAlert(views, false)).toEqual(['lost', 'bad']);
});

it('the alarm does not wait for a vote that cannot come', () => {
  expect(stateAndAlert(world({ nodeCount: 2, down: [2], arbiter: 'down' }), true)).toEqual(['lost', 'bad']);
  const refused = {
    ...ALONE,
    arbiter: withClient(1, { vote: { sent: 'nack', stands: 'nack' } })(world({ nodeCount: 2, down: [2] })).arbiter,
  };
  expect(stateAndAlert(refused, true)).toEqual(['lost', 'bad']);
});

const output = (stdout: string, exitCode = 0) => ({ exitCode, stdout, stderr: '' });
const upFor = (seconds: number) => output(`0b7c1c1e-6d1f-4c5e-9a53-5a1f0d2b9e17 ${seconds}.00\n`);
const EXITED = '[CMAP  ] Received config version (8) is different than my config version (7)! Exiting\n';

it.each([
  ['systemd is starting it', { versionExit: output('', 1), boot: upFor(9000) }, true],
  ['the node has just booted', { versionExit: output(''), boot: upFor(30) }, true],
  ['it was stopped', { versionExit: output(''), boot: upFor(9000) }, undefined],
  ['it has run for a while', { boot: upFor(50) }, undefined],
  ['it has exited because its configuration is old', { versionExit: output(EXITED), boot: upFor(30) }, undefined],
])('whether corosync is starting if %s', (_why, tools, isStarting) => {
  const view = parseNodeReading({ tools: withoutUptime(tools) }, 'duo-1');
  expect('quorum' in view && view.details?.isCorosyncStarting).toBe(isStarting);
});

import { idOf, onboarded, onEach, withText, type Break } from '../../offboard/rules/situations.ts';
import { healthy } from '../../onboard/rules/situations.ts';
import { describe, expect, it } from 'vitest';
import type { OffboardingSituation } from '../../../../../src/changes/kinds/offboard/rules/rules.ts';
import { decideReconciliation } from '../../../../../src/changes/kinds/reconcile/rules/decide.ts';
import type { DeviceWork } from '../../../../../src/changes/steps/device/rules/device-work.ts';
import type { ReconcilingSituation } from '../../../../../src/changes/kinds/reconcile/rules/membership.ts';
import { configOf } from '../../../../../src/changes/rules/gates/node-config.ts';
import { seenNodes, type SeenNode } from '../../../../../src/changes/rules/gates/situation.ts';
import { openQuestionsIn, requireAnswers } from '../../../../../src/changes/rules/jobs/questions.ts';
import type { QdeviceNet } from '../../../../../src/corosync/tools/qdevice-tool-net.ts';
import type { QdeviceStatus } from '../../../../../src/corosync/tools/qdevice-tool.ts';

const situation = (base: OffboardingSituation, more: Partial<ReconcilingSituation> = {}): ReconcilingSituation => {
  const [config] = seenNodes(base.nodes).map(configOf);
  if (!config?.ok) throw new Error('the file cannot be read');
  return {
    ...base,
    config: config.value,
    dead: config.value.view.nodes.filter(({ nodeId }) => base.absent.some((node) => node.nodeId === nodeId)),
    certified: base.nodes.map(({ id }) => id),
    isNewThere: false,
    namesThere: [],
    connected: [],
    nodesWillChange: false,
    acceptOddNodeRisk: false,
    ...more,
  };
};

const workFor = (...given: Parameters<typeof situation>): DeviceWork => {
  const { decision, findings } = decideReconciliation(situation(...given));
  if (!decision) throw new Error(JSON.stringify(findings));
  return decision;
};
const ids = (nodes: readonly SeenNode[]): string[] => nodes.map(({ id }) => id);
const running = (change: Partial<QdeviceStatus>, net: Partial<QdeviceNet> = {}, only?: number): Break =>
  onEach(
    ({ device }) =>
      device.kind === 'known'
        ? { device: { ...device, value: { ...device.value, ...change, net: { ...device.value.net, ...net } } } }
        : {},
    only,
  );

describe('what a cluster lacks', () => {
  it.each([2, 3, 4, 5])('is nothing for %i healthy nodes', (nodeCount) => {
    expect(workFor(onboarded({ nodeCount }))).toMatchObject({ edit: null, certify: [], start: [], stop: [] });
  });

  it('concerns only the node that has no certificate', () => {
    const { edit, certify, start } = workFor(onboarded(), { certified: [idOf(1)] });
    expect([edit, ids(certify), ids(start)]).toEqual([null, [idOf(2)], [idOf(2)]]);
  });

  it('concerns all nodes if one device runs with other settings than the file has (invariant 7)', () => {
    const { edit, certify, start } = workFor(running({}, { algorithm: 'lms' }, 2)(onboarded()));
    expect([edit, certify, ids(start)]).toEqual([null, [], [idOf(1), idOf(2)]]);
  });

  it('is a new database for every node if the devices ask another host, even one with the same CA (invariant 32)', () => {
    const { certify, start, sides } = workFor(running({}, { host: '10.77.0.9' })(onboarded()));
    expect([ids(certify), ids(start)]).toEqual([
      [idOf(1), idOf(2)],
      [idOf(1), idOf(2)],
    ]);
    expect(sides?.previous).toMatchObject({ host: '10.77.0.9' });
  });

  it.each<[string, Break]>([
    ['the devices ask two qnetds', running({}, { host: '10.77.0.9' }, 2)],
    ['a device is held', onEach(({ files }) => ({ files: [...files, '/etc/corosync/qdevice/umpire-hold'] }), 2)],
  ])('is a hand-over of all nodes, with no way back, if %s (invariant 32)', (_, broken) => {
    const { start, sides } = workFor(broken(onboarded()));
    expect([ids(start), sides?.previous]).toEqual([[idOf(1), idOf(2)], null]);
  });

  it('leaves the administrator’s own settings and comments in the device (invariant 13)', () => {
    const own = withText((text) => text.replace('    model: net\n', '$&    # slow line\n    timeout: 20000\n'))(
      onboarded(),
    );
    expect(workFor(own).edit).toBeNull();
    const { edit } = workFor(withText((text) => text.replace('tls: required', 'tls: on'))(own));
    expect(edit?.after.text).toBe(
      edit?.before.text.replace('tls: on', 'tls: required').replace('version: 8', 'version: 9'),
    );
  });

  it('removes two_node beside a device, with which corosync would not start again', () => {
    const { edit } = workFor(withText((text) => text.replace('quorum {\n', '$&  two_node: 1\n'))(onboarded()));
    expect(edit?.after.text).not.toContain('two_node');
  });

  it('is ffsplit for three nodes that are about to change', () => {
    const { decision, findings } = decideReconciliation(
      situation(onboarded({ nodeCount: 3 }), { nodesWillChange: true }),
    );
    expect(decision).toMatchObject({
      device: { algorithm: 'ffsplit', votes: 1 },
      votes: 3,
      edit: { how: 'in-gap' },
    });
    expect(findings.map(({ code }) => code)).toEqual(['device_provisional']);
  });

  it('asks before it switches to lms, unless that risk was accepted', () => {
    const questions = (base: OffboardingSituation, acceptOddNodeRisk = false) =>
      openQuestionsIn(
        requireAnswers(
          { ...decideReconciliation(situation(base, { acceptOddNodeRisk })), steps: [] },
          { acceptOddNodeRisk },
        ).findings,
      );
    const shrunk = onboarded({ nodeCount: 4, dead: [1] });
    expect(questions(shrunk)).toMatchObject([
      {
        code: 'switches_to_lms',
        alternative: { jobs: [{ options: { nodesWillChange: true } }, { kind: 'offboard' }] },
      },
    ]);
    expect([questions(shrunk, true), questions(onboarded({ nodeCount: 3 })), questions(onboarded())]).toEqual([
      [],
      [],
      [],
    ]);
  });

  it.each([
    [3, [3], 'ffsplit', 'shorten'],
    [4, [1], 'lms', 'in-gap'],
    [4, [3, 4], 'ffsplit', 'shorten'],
    [5, [2], 'ffsplit', 'shorten'],
    [5, [4, 5], 'lms', 'shorten'],
    [6, [4, 5, 6], 'ffsplit', 'shorten'],
  ])(
    'of %i nodes with %j dead is %s, and no device ends while quorum needs it (invariant 4)',
    (nodeCount, dead, algorithm, how) => {
      const { device, edit, votes } = workFor(onboarded({ nodeCount, dead }));
      const left = nodeCount - dead.length;
      expect([device.algorithm, edit?.how]).toEqual([algorithm, how]);
      expect(Math.max(votes, edit?.votesRestored ?? Infinity)).toBeLessThanOrEqual(left);
      const listed = [edit?.before, edit?.after, edit?.restored].map((one) => one?.text.match(/nodeid:/g)?.length);
      expect(listed).toEqual([nodeCount, left, left]);
      for (const id of dead) expect(edit?.after.text).not.toContain(`nodeid: ${id}\n`);
    },
  );
});

describe('a reconciliation is refused (invariant 3)', () => {
  const plainTrio = { ...healthy({ nodeCount: 3 }), absent: [], device: null, setAside: null };

  it.each<[string, ReconcilingSituation, string]>([
    [
      'if a dead node is connected to the arbiter',
      situation(onboarded({ nodeCount: 3, dead: [3] }), { connected: [3] }),
      'dead_node_online',
    ],
    ['if another cluster has the name', situation(onboarded(), { namesThere: ['OFFICE'] }), 'name_taken'],
    [
      'if a killed device would lose its vote too soon',
      situation(running({ heartbeatMs: 4_000 })(onboarded()), { certified: [] }),
      'device_timeout_too_short',
    ],
    [
      'while no node runs under the new name',
      situation(onEach(() => ({ runningName: 'old' }))(onboarded())),
      'rename_pending',
    ],
    ['for the first device of three nodes', situation(plainTrio), 'odd_node_risk_not_accepted'],
    [
      'for an option that rules out a device',
      situation(withText((text) => text.replace('quorum {\n', '$&  auto_tie_breaker: 1\n'))(onboarded())),
      'auto_tie_breaker_set',
    ],
  ])('%s', (_, wrong, code) => {
    const { decision, findings } = decideReconciliation(wrong);
    expect([decision, findings.find(({ severity }) => severity === 'error')?.code]).toEqual([null, code]);
  });
});

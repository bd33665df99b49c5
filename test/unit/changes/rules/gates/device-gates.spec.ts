import { describe, expect, it } from 'vitest';
import { DEVICE_GATES, gateFindings } from '../../../../../src/changes/rules/gates/gates.ts';
import { anyError } from '../../../any-finding.ts';
import { world } from '../../../votes/rules/worlds.ts';
import { healthy, ofCluster, onNode, onNodes, type Break } from '../../onboard/rules/situations.ts';

const unit = (active: string) => ({ active, enabled: 'enabled' });

/** An onboarded cluster whose device runs on every node. */
const onboarded = () => {
  const view = world({ nodeCount: 2 }).nodes[0];
  if (!view || !('device' in view)) throw new Error('no device in this world');
  const { device } = view;
  const units = new Map(['corosync.service', 'corosync-qdevice.service'].map((name) => [name, unit('active')]));
  return onNodes({ device, units })(ofCluster({ onboarded: true })(healthy()));
};
const codes = (breaks: Break, unwrap?: boolean) =>
  gateFindings(breaks(onboarded()), undefined, unwrap).map(({ code, subject }) => `${code} ${subject}`);

const stopped = onNode(2, {
  units: new Map([
    ['corosync.service', unit('active')],
    ['corosync-qdevice.service', unit('failed')],
  ]),
});
const silent = onNode(2, { device: { kind: 'down', finding: anyError('qdevice_down', '', 'It is down.') } });
const hung = onNode(2, {
  device: { kind: 'unknown', finding: anyError('qdevice_unreadable', '', 'exit code 137') },
  signs: [{ kind: 'hung', detail: 'qdevice' }],
});

describe('a cluster that has its device is not changed (invariant 3)', () => {
  it.each([
    ['if the device’s unit is not running', stopped, 'qdevice_down'],
    ['if the device runs but its socket is missing', silent, 'qdevice_down'],
    ['if the device hangs', hung, 'qdevice_hung'],
  ])('%s', (_, breaks, code) => {
    expect(codes(breaks)).toEqual([`${code} 10.77.1.2`]);
  });

  it('unless nothing is wrong', () => {
    expect(codes((situation) => situation)).toEqual([]);
  });
});

it('a change that adds or removes the device ignores the device’s state', () => {
  for (const breaks of [stopped, silent, hung]) expect(codes(breaks, false)).toEqual([]);
  expect(codes((situation) => ofCluster({ onboarded: false })(stopped(situation)))).toEqual([]);
});

it('every device gate states its rationale', () => {
  expect(DEVICE_GATES.filter(({ because }) => because.length < 20)).toEqual([]);
});

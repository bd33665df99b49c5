import { describe, expect, it } from 'vitest';
import { seenNodes, type ClusterSituation, type SeenNode } from '../../../../src/changes/rules/gates/situation.ts';
import {
  watchdogsWithDevice,
  watchdogsWithoutDevice,
  type WatchdogPlan,
} from '../../../../src/changes/steps/watchdogs/watchdogs.ts';
import { nodeFacts } from '../../../../src/corosync/facts/node-facts.ts';
import { readSections } from '../../../../src/corosync/facts/sections.ts';
import { raisedSettings } from '../../../../src/corosync/sbd/raised-settings.ts';
import type { Instant } from '../../../../src/kernel/time.ts';
import { NONCE, report, told } from '../../corosync/facts/frames.ts';
import { onboarded } from '../offboard/rules/situations.ts';
import { healthy } from '../onboard/rules/situations.ts';

type Printed = Parameters<typeof report>[0];

const SHORT = 'SBD_WATCHDOG_TIMEOUT=5\n';
const LONG = 'SBD_WATCHDOG_TIMEOUT=35\n';
const WAIT = 'stonith-watchdog-timeout';
const waits = (value: string): string => `<nvpair id="a" name="${WAIT}" value="${value}"/>\n`;

const sbd = (settings = SHORT, pacemaker: string | null = waits('10'), state = ''): Printed => ({
  sbd: told(`ActiveState=active\nUnitFileState=enabled\nStarted=2\nSettings=${btoa(settings)}\n${state}`),
  ...(pacemaker === null ? {} : { pacemaker: told(pacemaker) }),
});
const stopped = sbd(SHORT, null, 'ActiveState=failed');

const configIn = ({ nodes }: ClusterSituation): Printed => {
  const facts = seenNodes(nodes)[0]?.facts;
  return {
    config: told(facts?.config ?? ''),
    runningVersion: told(`totem.config_version (u64) = ${facts?.runningVersion}`),
  };
};
const nodeOf = (printed: Printed, at: number): SeenNode => ({
  id: `id${at}`,
  address: `n${at}`,
  facts: nodeFacts(readSections(report({ ...configIn(healthy()), ...printed }), NONCE), 0 as Instant, `n${at}`),
});
const changeOf = (...nodes: Printed[]) => ({
  cluster: 'duo',
  nodes: nodes.map(nodeOf),
  options: { adjustSbd: true },
  jobId: 'job',
  changesConfig: true,
});
const adding = (...nodes: Printed[]) => watchdogsWithDevice(changeOf(...nodes));
const removing = (...nodes: Printed[]) => watchdogsWithoutDevice(changeOf(...nodes), true);
const names = (stages: WatchdogPlan['before']) =>
  stages.flatMap((steps) => (steps[0] ? `${steps[0].name} ${steps.map(({ subject }) => subject).join()}` : []));
const codes = ({ findings }: WatchdogPlan) => findings.map(({ code }) => code);
const files = ({ before }: WatchdogPlan) =>
  before.flat().flatMap(({ name, input }) => (name === 'set-sbd-timeout' ? input : []));

describe('adjustSbd', () => {
  it('raises Pacemaker’s timeouts first, then sbd’s on one node at a time (invariant 31)', () => {
    const plan = adding(sbd(), sbd());
    expect(names(plan.before)).toEqual([
      'pause-pacemaker n0,n1',
      'set-fencing-timeout n0',
      'set-fencing-timeout n0',
      'set-sbd-timeout n0',
      'set-sbd-timeout n1',
      'resume-pacemaker n0,n1',
    ]);
    expect(names(plan.after)).toEqual(['refresh-sbd n0,n1']);
    expect(plan.findings[0]?.message).toMatch(/from 5 to 35.* from unset to 84.* from 10 to 70/);
  });

  it('restarts nothing unasked, or where the timeout is long enough', () => {
    expect(watchdogsWithDevice({ ...changeOf(sbd()), options: {} }).before).toEqual([]);
    expect(adding(sbd(LONG)).before).toEqual([]);
  });

  it('gives a stopped node the longest timeout of the others, and starts nothing there', () => {
    expect(files(adding(sbd('SBD_WATCHDOG_TIMEOUT=40', waits('80')), stopped))).toMatchObject([
      { to: { seconds: 40 }, nodes: 0 },
    ]);
  });

  it('is not undone if the previous values would reset nodes', () => {
    expect(files(adding(sbd()))).toMatchObject([{ isReversible: true }]);
    expect(files(adding(sbd(LONG, waits('10'), 'Changed=3')))).toMatchObject([{ isReversible: false }]);
    expect(files(adding({ ...sbd(), ...configIn(onboarded()) }))).toMatchObject([{ isReversible: false }]);
  });

  it.each([
    ['SBD_OPTS', sbd('SBD_OPTS="-1 5"')],
    ['on a disk', sbd('SBD_DEVICE=/dev/sdb\nSBD_OPTS=-z')],
    ['missing', sbd('')],
    ['does not answer', sbd(SHORT, null)],
    ['not enabled', sbd(SHORT, '', 'UnitFileState=disabled')],
    ['several values', sbd(SHORT, waits('10') + waits('20'))],
    ['remote nodes', sbd(SHORT, 'remote-nodes')],
    ['nowayout', sbd(SHORT, 'nowayout')],
    ['on no node', stopped],
  ])('is refused with the reason: %s', (reason, node) => {
    const plan = adding(node);
    expect(plan).toMatchObject({ before: [], findings: [{ code: 'sbd_not_adjustable', severity: 'error' }] });
    expect(plan.findings[0]?.message).toContain(reason);
  });
});

describe('removing the device', () => {
  const text = raisedSettings(SHORT, 35, [{ name: WAIT, from: '10', to: '70' }]);
  const raised = sbd(text, waits('70'));

  it('lowers sbd’s timeouts before Pacemaker’s, once no undo can bring the device back', () => {
    const { last } = removing(raised, raised);
    expect(names(last).slice(1, -1)).toEqual(['set-sbd-timeout n0', 'set-sbd-timeout n1', 'set-fencing-timeout n0']);
    expect(last.flat().every(({ lasting }) => lasting)).toBe(true);
  });

  it('leaves timeouts alone that it did not raise', () => {
    expect(watchdogsWithoutDevice(changeOf(sbd(LONG), sbd(LONG)), false)).toMatchObject({ last: [], findings: [] });
  });

  it('warns that with two_node, the loss of either node makes sbd reset the other', () => {
    const warning = { code: 'sbd_survives_no_loss', severity: 'warning' };
    expect(removing(sbd(LONG), sbd(LONG))).toMatchObject({ last: [], findings: [warning] });
  });

  it.each([
    ['a node is absent', [raised]],
    ['a file was edited', [raised, sbd(text.replace('=35', '=40'))]],
    ['a property was edited', [sbd(text, waits('90')), raised]],
    ['Pacemaker would wait less than another node’s watchdog', [raised, sbd(LONG)]],
  ])('keeps all timeouts if %s', (_, nodes) => {
    expect(removing(...nodes).last).toEqual([]);
    expect(codes(removing(...nodes))).toContain('sbd_timeout_kept');
  });

  it('is refused if two_node would reset the only node that runs sbd (invariant 31)', () => {
    expect(codes(removing(sbd(LONG), stopped))).toEqual(['sbd_needs_both_nodes']);
    expect(codes(removing(sbd(LONG)))).toEqual(['sbd_needs_both_nodes']);
    expect(codes(removing(stopped, stopped))).toEqual([]);
  });
});

describe('HA on Proxmox VE', () => {
  const NOW_S = 1_780_000_000;
  const ha = (manager: object | string, node: object | string = '', version = '5.2.0'): Printed => ({
    clock: told(`${NOW_S}000`),
    haManager: told(typeof manager === 'string' ? manager : JSON.stringify(manager)),
    haNode: told(typeof node === 'string' ? node : JSON.stringify(node)),
    haPackage: told(`pve-ha-manager installed ${version}\n`),
  });
  const RUNNING = { master_node: 'n0', timestamp: NOW_S - 9, service_status: { 'vm:100': { state: 'started' } } };
  const SILENT = { ...RUNNING, timestamp: NOW_S - 3_600 };
  const lrm = (state: string) => ({ state, mode: 'active', results: {}, timestamp: NOW_S - 4 });
  const disarming = (...nodes: Printed[]) =>
    watchdogsWithDevice({ ...changeOf(...nodes), options: { disarmHa: true } });

  it('stays armed unless the request says otherwise (invariant 37)', () => {
    for (const plan of [adding(ha(RUNNING)), removing(ha(RUNNING))]) {
      expect(names([...plan.before, ...plan.after])).toEqual([]);
      expect(plan.findings).toMatchObject([{ code: 'ha_stays_armed', severity: 'info' }]);
    }
  });

  it.each([true, false])(
    'may reset a survivor if Umpire dies in a hand-over, and the plan says so',
    (changesConfig) => {
      expect(watchdogsWithDevice({ ...changeOf(ha(RUNNING)), changesConfig, handsOver: true }).findings).toMatchObject([
        { severity: 'warning', message: expect.stringMatching(/If Umpire dies.*HA resets it after a minute/) },
      ]);
    },
  );

  it.each([
    ['its manager runs', ha(RUNNING, lrm('wait_for_agent_lock'))],
    ['only a node holds its lock', ha(SILENT, lrm('active'))],
    ['the clocks of the nodes differ', ha({ ...RUNNING, timestamp: NOW_S + 600 })],
    ['it is the first version that can', ha(RUNNING, '', '5.1.3')],
    ['it is a much later version', ha(RUNNING, '', '5.10.0')],
  ])('is disarmed on request, with a warning, around a change of corosync.conf if %s', (_, printed) => {
    const { before, after, findings } = disarming(printed);
    expect(findings).toMatchObject([{ code: 'ha_disarmed_meanwhile', severity: 'warning' }]);
    expect([names(before), names(after)]).toEqual([['disarm-ha duo'], ['arm-ha duo']]);
    expect(
      watchdogsWithDevice({ ...changeOf(printed), options: { disarmHa: true }, changesConfig: false }),
    ).toMatchObject({
      before: [],
      findings: [],
    });
  });

  it.each([
    ['it was never used', [ha('')], []],
    ['it is idle', [ha(SILENT, lrm('wait_for_agent_lock'))], []],
    ['one node is too old', [ha(RUNNING), ha(RUNNING, '', '4.0.7')], ['ha_stays_armed']],
    [
      'an administrator disarms it',
      [ha({ ...RUNNING, disarm: { mode: 'ignore', state: 'disarming' } })],
      ['ha_already_disarmed'],
    ],
  ])('is left alone if %s', (_, nodes, expected) => {
    const plan = disarming(...nodes);
    expect(codes(plan)).toEqual(expected);
    expect(names([...plan.before, ...plan.after])).toEqual([]);
  });

  it.each([
    ['is cut short', ha('{"timestamp":17')],
    ['is no object', ha('[]')],
    ['cannot be opened', { ...ha(''), haManager: { exitCode: 1, stdout: '', stderr: 'Input/output error' } }],
    ['of a node is damaged', ha(SILENT, '{')],
  ])('refuses to disarm if the status %s (invariant 36)', (_, printed) => {
    expect(disarming(printed).findings).toMatchObject([{ code: 'ha_state_unknown', severity: 'error' }]);
    expect(codes(watchdogsWithDevice({ ...changeOf(printed), options: { disarmHa: false } }))).toEqual([
      'ha_stays_armed',
    ]);
  });
});

import { describe, expect, it } from 'vitest';
import { restoredConfig, type FileAndRunning } from '../../../../src/corosync/conf/reverted.ts';
import { configText } from '../../changes/onboard/rules/situations.ts';

const TEMPLATE = configText(2);
const DEVICE = `  device {
    heuristics {
      exec_ping: /bin/ping -c 1 192.0.2.1
      mode: on
    }
    model: net
    net {
      host: 10.77.0.2
      tie_breaker: highest
    }
  }
`;
const RUNNING = TEMPLATE.replace('  two_node: 1\n', DEVICE).replace('config_version: 7', 'config_version: 9');
const RUNNING_DEVICE = new Map([
  ['quorum.device.model', 'net'],
  ['quorum.device.net.tie_breaker', 'highest'],
  ['quorum.device.net.host', '10.77.0.2'],
  ['quorum.device.heuristics.mode', 'on'],
  ['quorum.device.heuristics.exec_ping', '/bin/ping -c 1 192.0.2.1'],
]);

const nodeWith = (text: string, change: Partial<FileAndRunning> = {}): FileAndRunning => ({
  config: btoa(text),
  runningVersion: '9',
  runningName: 'office',
  runningNodes: [1, 2].map((nodeId) => ({ address: `10.77.1.${nodeId}`, nodeId, isLocal: false })),
  runningDevice: RUNNING_DEVICE,
  ...change,
});

const onBoth = (text: string, change?: Partial<FileAndRunning>) => [nodeWith(text, change), nodeWith(text, change)];
const withToken = (text: string): string => text.replace('  version: 2\n', '$&  token: 5000\n');

describe('a reverted corosync.conf', () => {
  it.each([
    ['both nodes have the template', onBoth(TEMPLATE)],
    ['one node has it', [nodeWith(RUNNING), nodeWith(TEMPLATE)]],
    ['it has the running version', onBoth(TEMPLATE.replace('config_version: 7', 'config_version: 9'))],
    ['it has an earlier device', onBoth(RUNNING.replace('10.77.0.2', '10.77.0.9').replace('version: 9', 'version: 8'))],
    ['the master copy is intact', onBoth(TEMPLATE, { master: btoa(RUNNING) })],
  ])('gets the running device with all its settings if %s', (_, nodes) => {
    expect(atob(restoredConfig(nodes) ?? '')).toBe(RUNNING);
  });

  it('keeps everything else that the template has (invariant 13)', () => {
    expect(atob(restoredConfig(onBoth(withToken(TEMPLATE))) ?? '')).toBe(withToken(RUNNING));
  });

  it.each([
    ['nothing was reverted', onBoth(RUNNING)],
    ['it has a later version', onBoth(TEMPLATE.replace('config_version: 7', 'config_version: 10'))],
    ['somebody is editing the device', onBoth(RUNNING.replace('10.77.0.2', '10.77.0.9'))],
    ['it has other nodes', onBoth(TEMPLATE.replace('10.77.1.2', '10.77.1.3'))],
    ['it has another name', onBoth(TEMPLATE.replace('office', 'shop'))],
    ['the nodes differ in more than the device', [nodeWith(RUNNING), nodeWith(withToken(TEMPLATE))]],
    ['the templates differ', [nodeWith(TEMPLATE), nodeWith(withToken(TEMPLATE))]],
    ['the master copy is reverted too', onBoth(TEMPLATE, { master: btoa(TEMPLATE) })],
    ['corosync has reloaded it', onBoth(TEMPLATE, { runningVersion: '7', runningDevice: null })],
    [
      'one node claims other settings',
      [
        nodeWith(TEMPLATE, { runningDevice: new Map([...RUNNING_DEVICE, ['quorum.device.votes', '2']]) }),
        nodeWith(TEMPLATE),
      ],
    ],
  ])('stays as it is if %s (invariant 12)', (_, nodes) => {
    expect(restoredConfig(nodes)).toBeNull();
  });
});

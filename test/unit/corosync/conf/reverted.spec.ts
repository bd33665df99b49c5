import { describe, expect, it } from 'vitest';
import { restorationOf, type FileAndRunning } from '../../../../src/corosync/conf/reverted.ts';
import { runningSettingsOf } from '../../../../src/corosync/facts/running-nodes.ts';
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

/** As corosync-cmapctl prints it, with the keys that corosync adds. */
const MAP = `${[...RUNNING_DEVICE].map(([key, value]) => `${key} (str) = ${value}`).join('\n')}
quorum.cancel_wait_for_all (u8) = 0
quorum.provider (str) = corosync_votequorum
nodelist.local_node_pos (u32) = 0
nodelist.node.0.nodeid (u32) = 1
nodelist.node.0.ring0_addr (str) = 10.77.1.1
nodelist.node.1.nodeid (u32) = 2
nodelist.node.1.ring0_addr (str) = 10.77.1.2
totem.cluster_name (str) = office
totem.config_version (u64) = 9
totem.interface.0.bindnetaddr (str) = 10.77.1.1
totem.interface.0.mcastport (u16) = 5405
totem.version (u32) = 2
`;

const nodeWith = (text: string, change: Partial<FileAndRunning> = {}): FileAndRunning => ({
  config: btoa(text),
  runningVersion: '9',
  runningName: 'office',
  runningNodes: [1, 2].map((nodeId) => ({ address: `10.77.1.${nodeId}`, nodeId, isLocal: false })),
  runningDevice: RUNNING_DEVICE,
  runningSettings: runningSettingsOf(MAP),
  ...change,
});

const onBoth = (text: string, change?: Partial<FileAndRunning>) => [nodeWith(text, change), nodeWith(text, change)];
const withToken = (text: string): string => text.replace('  version: 2\n', '$&  token: 5000\n');

const later = (version: number): string => TEMPLATE.replace('config_version: 7', `config_version: ${version}`);
const withLinkAndLogger = (text: string, link = 1): string =>
  `${text.replace('  version: 2\n', `$&  interface {\n    linknumber: ${link}\n    knet_link_priority: 05\n  }\n`)}logging {\n  logger_subsys {\n    subsys: QUORUM\n    debug: off\n  }\n}\n`;
const WITH_LINK_AND_LOGGER = {
  runningSettings: runningSettingsOf(`${MAP}totem.interface.1.knet_link_priority (u8) = 5
logging.logger_subsys.QUORUM.debug (str) = off
logging.logger_subsys.QUORUM.subsys (str) = QUORUM`),
};
const EARLIER_SCRIPT = { runningSettings: runningSettingsOf(MAP.replaceAll(/^totem.*\n/gm, '')) };

describe('a reverted corosync.conf', () => {
  it.each([
    ['both nodes have the template', onBoth(TEMPLATE)],
    ['one node has it', [nodeWith(RUNNING), nodeWith(TEMPLATE)]],
    ['it has the running version', onBoth(later(9))],
    ['it has a later version', onBoth(later(20))],
    ['one node has a later version', [nodeWith(later(20)), nodeWith(RUNNING)]],
    ['each node has another version', [nodeWith(later(20)), nodeWith(TEMPLATE)]],
    ['it has an earlier device', onBoth(RUNNING.replace('10.77.0.2', '10.77.0.9').replace('version: 9', 'version: 8'))],
    ['the master copy is intact', onBoth(later(20), { master: btoa(RUNNING) })],
    ['the nodes run an earlier script', onBoth(TEMPLATE, EARLIER_SCRIPT)],
  ])('gets the running device with all its settings if %s', (_, nodes) => {
    expect(restorationOf(nodes)).toEqual({ text: btoa(RUNNING) });
  });

  it('keeps everything else that the template has (invariant 13)', () => {
    const nodes = onBoth(`# managed\n${withLinkAndLogger(later(20))}`, WITH_LINK_AND_LOGGER);
    expect(restorationOf(nodes)).toEqual({ text: btoa(`# managed\n${withLinkAndLogger(RUNNING)}`) });
  });

  it.each([
    ['a new setting', onBoth(withToken(later(20))), ['totem.token']],
    ['a new setting and an earlier version', onBoth(withToken(TEMPLATE)), ['totem.token']],
    ['a setting less', onBoth(later(20).replace('  provider: corosync_votequorum\n', '')), ['quorum.provider']],
    ['other nodes', onBoth(TEMPLATE.replace('10.77.1.2', '10.77.1.3')), ['nodelist.node.1.ring0_addr']],
    ['another name', onBoth(TEMPLATE.replace('office', 'shop')), ['totem.cluster_name']],
    [
      'a setting on another link',
      onBoth(withLinkAndLogger(later(20), 0), WITH_LINK_AND_LOGGER),
      ['totem.interface.0.knet_link_priority', 'totem.interface.1.knet_link_priority'],
    ],
    ['an edit on the other node', [nodeWith(withToken(RUNNING)), nodeWith(later(20))], ['totem.token']],
    ['a comment on one node', [nodeWith(later(20)), nodeWith(`# mine\n${later(20)}`)], []],
  ])('stays as it is with %s, and the difference is named (invariants 12, 13)', (_, nodes, differences) => {
    expect(restorationOf(nodes)).toEqual({ differences });
  });

  it.each([
    ['nothing was reverted', onBoth(RUNNING)],
    ['it has a later version, and the other settings are unknown', onBoth(later(20), EARLIER_SCRIPT)],
    ['it has other nodes, and the other settings are unknown', onBoth(TEMPLATE.replace('1.2', '1.3'), EARLIER_SCRIPT)],
    ['somebody is editing the device', onBoth(RUNNING.replace('10.77.0.2', '10.77.0.9'))],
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
    expect(restorationOf(nodes)).toBeNull();
  });
});

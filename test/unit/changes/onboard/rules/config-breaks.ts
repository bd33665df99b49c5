import type { Row } from './breaks.ts';
import { onNode, onNodes, withConfig, type Break } from './situations.ts';

const afterLine = (line: string, added: string) => (text: string) => text.replace(line, `${line}\n${added}`);
const inQuorum = (line: string): Break => withConfig(afterLine('  provider: corosync_votequorum', `  ${line}`));
const replaced = (from: string, to: string): Break => withConfig((text) => text.replace(from, to));
const runningAt = (...addresses: readonly string[]): Break =>
  onNodes({ runningNodes: addresses.map((address, at) => ({ address, nodeId: at + 1, isLocal: false })) });

export const CONFIGS: readonly Row[] = [
  {
    what: 'an id that corosync does not run with',
    breaks: replaced('nodeid: 2', 'nodeid: 5'),
    code: 'node_id_differs',
  },
  {
    what: 'a name that corosync does not run under',
    breaks: onNodes({ runningName: 'old' }),
    code: 'config_not_running',
  },
  {
    what: 'an address that was changed only in the file',
    breaks: onNodes({ runningNodes: [{ address: '10.77.9.2', nodeId: 2, isLocal: false }] }),
    code: 'config_not_running',
  },
  {
    what: 'one of two addresses that was changed only in the file',
    breaks: runningAt('10.77.1.1', '10.77.9.2'),
    code: 'config_not_running',
  },
  {
    what: 'an address that was moved to the second link only in the file',
    breaks: (situation) =>
      runningAt(
        '10.77.1.1',
        '10.77.9.2',
      )(
        withConfig((text) => text.replaceAll(/ring0_addr: 10.77.1.(\d)/g, '$&\n    ring1_addr: 10.77.9.$1'))(situation),
      ),
    code: 'config_not_running',
  },
  {
    what: 'a device in the file',
    breaks: inQuorum('device {\n    model: net\nnet {\nhost: a\n}\n  }'),
    code: 'device_already_there',
  },
  {
    what: 'another provider',
    breaks: replaced('corosync_votequorum', 'corosync_other'),
    code: 'provider_not_votequorum',
  },
  { what: 'auto_tie_breaker (invariant 13)', breaks: inQuorum('auto_tie_breaker: 1'), code: 'auto_tie_breaker_set' },
  { what: 'last_man_standing (invariant 13)', breaks: inQuorum('last_man_standing: 1'), code: 'last_man_standing_set' },
  { what: 'allow_downscale (invariant 13)', breaks: inQuorum('allow_downscale: 1'), code: 'allow_downscale_set' },
  {
    what: 'expected_votes_tracking',
    breaks: inQuorum('expected_votes_tracking: 1'),
    code: 'expected_votes_tracking_set',
  },
  { what: 'too many expected_votes', breaks: inQuorum('expected_votes: 4'), code: 'expected_votes_set' },
  {
    what: 'node votes other than 1 (invariant 13)',
    breaks: withConfig(afterLine('    nodeid: 1', '    quorum_votes: 2')),
    code: 'node_votes_not_one',
  },
  {
    what: 'a file that lists only one node',
    breaks: withConfig((text) => text.replace(/ {2}node \{\n {4}nodeid: 2\n[^}]*\}\n/, '')),
    code: 'too_few_nodes',
  },
  {
    what: 'a file without a quorum section',
    breaks: withConfig((text) => text.replace(/quorum \{[^}]*\}/, '')),
    code: 'quorum_section_missing',
  },
  {
    what: 'an odd file where ffsplit was to be chosen (invariant 13)',
    breaks: withConfig(afterLine('nodelist {', '  node {\n    nodeid: 3\n    ring0_addr: 10.77.1.3\n  }')),
    code: 'ffsplit_with_odd_node_count',
  },
  {
    what: 'a file that Proxmox VE reads otherwise',
    wish: { kind: 'pve' },
    breaks: replaced('version: 2', 'version:2'),
    code: 'pve_value_not_one_word',
  },
  {
    what: 'the cluster’s key in the file',
    breaks: withConfig(afterLine('totem {', '  key: not-a-key')),
    code: 'inline_key',
  },
  {
    what: 'another cluster’s name',
    breaks: replaced('cluster_name: office', 'cluster_name: Office'),
    code: 'cluster_name_differs',
  },
  { what: 'a cluster without a name', breaks: replaced('  cluster_name: office\n', ''), code: 'cluster_name_missing' },
  {
    what: 'nodes in the file that are not registered',
    breaks: withConfig(
      afterLine(
        'nodelist {',
        '  node {\n    nodeid: 3\n    ring0_addr: 10.77.1.3\n  }\n  node {\n    nodeid: 4\n    ring0_addr: 10.77.1.4\n  }',
      ),
    ),
    code: 'node_set_differs',
  },
  {
    what: 'a file that is not what corosync runs',
    breaks: onNodes({ runningVersion: '6' }),
    code: 'config_not_running',
  },
  {
    what: 'a file that has lost its version',
    breaks: replaced('  config_version: 7\n', ''),
    code: 'config_not_running',
  },
  {
    what: 'a version that cannot be incremented',
    breaks: (situation) =>
      onNodes({ runningVersion: '9007199254740991' })(
        replaced('config_version: 7', 'config_version: 9007199254740991')(situation),
      ),
    code: 'config_version_not_higher',
  },
  {
    what: 'an sbd whose watchdog waits 5 s, and the device 30 s',
    breaks: onNode(2, { sbd: { watchdogSeconds: 5, isChangedSinceStart: false } }),
    code: 'sbd_timeout_too_short',
  },
  {
    what: 'an sbd that was started before its settings were changed',
    breaks: onNode(2, { sbd: { watchdogSeconds: 35, isChangedSinceStart: true } }),
    code: 'sbd_settings_not_applied',
  },
  {
    what: 'an sbd with a disk whose watchdog waits 5 s',
    breaks: onNode(2, { sbdDisk: { watchdogSeconds: 5, isReopened: false } }),
    code: 'sbd_would_need_its_disk',
  },
  { what: 'a file that cannot be parsed', breaks: withConfig(() => 'totem {\n'), code: 'closing_brace_missing' },
];

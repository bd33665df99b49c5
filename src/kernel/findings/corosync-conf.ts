import { reconcile } from './actions.ts';
import { COROSYNC_SYNTAX } from './corosync-syntax.ts';
import { reportBug, type Declarations } from './declaration.ts';
import { describeInFile, inFile, type InFile } from './in-file.ts';

const WRITE_AS_PVECM = 'Proxmox VE reads this line differently from corosync. Write it as `pvecm` would.';

export const COROSYNC_CONF = {
  cluster_name_differs: {
    message: (subject: string, { actual }: { actual: string }) =>
      `The name in corosync.conf is "${actual}", not "${subject}". Run "umpire reconcile", which takes the name from the cluster.`,
    remedy: "The cluster's name differs from the registration. Run `umpire reconcile`.",
    action: reconcile,
    see: ['how-to/nodes.md#after-the-cluster-has-changed'],
  },
  cluster_name_missing: {
    message: () => 'The file has no cluster name, which corosync-qdevice requires. Add totem.cluster_name.',
    remedy: 'Add `cluster_name` to the `totem` section of `corosync.conf` on every node.',
  },
  cluster_name_not_allowed: {
    message: inFile(
      'The cluster name must be 1 to 63 letters, digits, "-" or "_", because it is used in certificates. Change it on every node, then stop corosync on all nodes and start it again.',
    ),
    remedy: 'The name must be 1 to 63 letters, digits, `-` or `_`: it becomes the name in a certificate.',
  },
  node_set_differs: {
    message: (_subject: string, { configured, registered }: { configured: number; registered: number }) =>
      `corosync.conf lists ${configured} nodes, but ${registered} are registered. Run "umpire reconcile", which takes the nodes from the cluster.`,
    remedy: 'The nodelist differs from the registration. Run `umpire reconcile`.',
    action: reconcile,
    see: ['how-to/nodes.md#after-the-cluster-has-changed'],
  },
  nodelist_missing: {
    message: () => 'The file has no nodelist, which corosync-qdevice requires. Add one.',
    remedy: 'Add a nodelist; corosync-qdevice needs one.',
  },
  node_id_missing: {
    message: (_subject: string, params: InFile & { runningId?: number }) => {
      const id = params.runningId ?? 'the "Node ID" that corosync-quorumtool shows there';
      return describeInFile(
        params,
        `This node has no nodeid. Give it the one that it runs with, ${id}; any other needs a restart of corosync.`,
      );
    },
    remedy: 'Give the node the `nodeid` that it runs with. Only `udp` and `udpu` over IPv4 work without one.',
  },
  node_id_differs: {
    message: (subject: string, params: InFile & { running: number; configured: number }) =>
      describeInFile(
        params,
        `corosync on ${subject} runs as node ${params.running}, but the file makes it node ${params.configured}. Write "nodeid: ${params.running}" and reload, or restart corosync on all nodes.`,
      ),
    remedy:
      'A reload does not change the id of a node. Write the running id and reload, or restart corosync on all nodes.',
  },
  node_address_not_allowed: {
    message: inFile('Write one host name or IP address here, and nothing else.'),
    remedy: 'Write one host name or IP address. A comment needs a line of its own.',
  },
  node_id_not_allowed: {
    message: inFile('Give this node a nodeid from 1 to 4294967295.'),
    remedy: 'Give the node a `nodeid` from 1 to 4294967295.',
  },
  node_id_repeated: {
    message: (_subject: string, { id }: { id: number }) => `The nodeid ${id} is used twice. Give each node its own.`,
    remedy: 'Give each node its own `nodeid`.',
  },
  node_address_missing: {
    message: inFile('This node has no address. Add ring0_addr.'),
    remedy: 'Give the node a `ring0_addr`.',
  },
  node_votes_not_one: {
    message: inFile(
      'Every node must have exactly one vote. ffsplit refuses other values, and lms cannot calculate the votes of the device. Set quorum_votes of every node to 1.',
    ),
    remedy: 'Set `quorum_votes` of every node to 1.',
  },
  config_version_missing: {
    message: (_subject: string, params: InFile = {}) =>
      params.line === undefined
        ? 'The file has no totem section to hold a config_version. Add one.'
        : describeInFile(
            params,
            'Corosync ignores a config_version outside the totem section. Move it into that section.',
          ),
    remedy: 'Move `config_version` into the `totem` section, and add that section if the file has none.',
  },
  config_version_not_higher: {
    message: (_subject: string, _params: { version: number }) => 'The new config_version must be higher than the old.',
    remedy: 'Request the job again, so that it starts from the present `config_version`.',
  },
  config_version_too_high: {
    message: inFile(
      'The config_version is above 2^53, so it cannot be increased reliably. Set a smaller one on every node.',
    ),
    remedy: 'Set a smaller `config_version` on every node.',
  },
  inline_key: {
    message: () =>
      'corosync.conf contains the cluster’s key (totem.key), which must not leave the nodes. Keep it in /etc/corosync/authkey instead.',
    remedy:
      "The file holds the cluster's key (`totem.key`). Move it to `/etc/corosync/authkey`; it must not leave the nodes.",
  },
  quorum_section_missing: {
    message: inFile(
      'The file has no quorum section, so corosync counts no votes. Add one with "provider: corosync_votequorum" and restart corosync on every node.',
    ),
    remedy: 'Add a `quorum` section with `provider: corosync_votequorum`, and restart corosync on every node.',
  },
  provider_not_votequorum: {
    message: inFile(
      'Only the provider corosync_votequorum counts votes. Set quorum.provider to corosync_votequorum and restart corosync on every node.',
    ),
    remedy: 'Set `quorum.provider` to `corosync_votequorum`, and restart corosync on every node.',
  },
  auto_tie_breaker_set: {
    message: inFile(
      'auto_tie_breaker cannot be used together with a quorum device. Remove auto_tie_breaker and restart corosync on one node after another.',
    ),
    remedy: 'Remove `auto_tie_breaker`, restart corosync on one node after another.',
  },
  last_man_standing_set: {
    message: inFile(
      'last_man_standing cannot be used together with a quorum device. Remove last_man_standing and restart corosync on one node after another.',
    ),
    remedy: 'Remove `last_man_standing`, restart corosync on one node after another.',
  },
  allow_downscale_set: {
    message: inFile(
      'allow_downscale cannot be used together with a quorum device. Remove allow_downscale and restart corosync on one node after another.',
    ),
    remedy: 'Remove `allow_downscale`, restart corosync on one node after another.',
  },
  expected_votes_tracking_set: {
    message: inFile(
      'expected_votes_tracking replaces the number of expected votes with a stored one that does not include the device. Remove expected_votes_tracking and restart corosync on one node after another.',
    ),
    remedy: 'Remove `expected_votes_tracking`, restart corosync on one node after another.',
  },
  expected_votes_set: {
    message: inFile(
      'quorum.expected_votes is so high that quorum needs more than a majority of the listed nodes. Remove expected_votes; corosync counts the nodelist.',
    ),
    remedy: '`expected_votes` requires more than a majority of the nodes. Remove it; corosync counts the nodelist.',
  },
  ffsplit_with_odd_node_count: {
    message: inFile(
      'With an odd number of nodes, ffsplit makes the number of votes even. This has no benefit, and while the arbiter is unavailable the cluster survives one node loss less. Choose lms, or leave the cluster without a device.',
    ),
    remedy: 'Use `ffsplit` only with an even number of nodes. Add or remove a node, or remove the device.',
  },
  device_model_missing: {
    message: () => 'The device section has no model. Remove the section.',
    remedy: 'There is a `device` section without a model. Remove it.',
  },
  device_host_missing: {
    message: () => 'The device has no arbiter. Set quorum.device.net.host.',
    remedy: 'There is a device without an arbiter. Remove it, or complete it by hand.',
  },
  device_value_not_allowed: {
    message: (_subject: string, params: InFile & { allowed?: string }) =>
      describeInFile(params, `corosync-qdevice does not accept this value. Allowed: ${params.allowed}.`),
    remedy: 'Correct that value in the `quorum.device` section. corosync-qdevice(8) lists the allowed ones.',
  },
  device_port_not_allowed: {
    message: (_subject: string, _params: { port: number }) => 'The port must be a whole number from 1 to 65535.',
    remedy: 'Set `quorum.device.net.port` to a number from 1 to 65535.',
  },
  device_not_there: {
    message: (_subject: string, { wasExpected }: { wasExpected: boolean }) =>
      wasExpected
        ? 'Someone has removed the quorum device from corosync.conf. Run "umpire reconcile" to put it back, or "umpire offboard" to do without it.'
        : 'The file contains no quorum device, so there is nothing to remove or change.',
    remedy:
      'Another tool has removed the device. `umpire reconcile` restores it, and `umpire offboard` removes what is left.',
  },
  two_node_already_back: {
    message: (_subject: string, { key }: { key: string }) => `${key} is already in the file and was not changed.`,
    remedy: 'Nothing to do: `two_node` or `expected_votes` is in the file already, and was left there.',
  },
  two_node_left_out: {
    message: (_subject: string, { before, now, key }: { before: number; now: number; key: string }) =>
      `${key} was not restored, because the cluster had ${before} nodes then and has ${now} now.`,
    remedy:
      'The number of nodes has changed, so `two_node` or `expected_votes` was not put back. Nothing to do, unless you want it for the present nodes: then add it by hand.',
  },
  set_aside_not_usable: {
    message: () => 'The saved two_node lines no longer fit this file. Add two_node by hand if the cluster needs it.',
    remedy: 'The stored `two_node` lines are damaged. Add `two_node` by hand.',
  },
  forbidden_difference: {
    message: (_subject: string, _params: { line: number }) =>
      'The file contains changes other than to quorum.device, two_node, expected_votes and config_version. Another person or program has edited it. Compare both versions and start again.',
    ...reportBug(
      'More than the device, `two_node`, `expected_votes` and `config_version` would have changed. Nothing was written.',
    ),
  },
  pve_value_not_one_word: {
    message: inFile(
      'Proxmox VE requires "key: value", with a space after the colon and a value that is a single word without "#". For a command with arguments, use a wrapper script.',
    ),
    remedy: WRITE_AS_PVECM,
  },
  pve_brace_not_apart: {
    message: inFile(
      'Proxmox VE requires that a section begins with one word without "#", a space and "{". Correct the line.',
    ),
    remedy: WRITE_AS_PVECM,
  },
  pve_section_repeated: {
    message: inFile('Proxmox VE only reads one section of this name. Merge the sections.'),
    remedy: WRITE_AS_PVECM,
  },
  ...COROSYNC_SYNTAX,
} satisfies Declarations;

import { reconcile } from './actions.ts';
import { each, type Declarations } from './declaration.ts';

export const COROSYNC_CONF = {
  cluster_name_differs: {
    message: (subject: string, { actual }: { actual: string }) =>
      `The name in corosync.conf is "${actual}", not "${subject}". Run "umpire reconcile", which takes the name from the cluster.`,
    remedy: "The cluster's name differs from the registration. Run `umpire reconcile`.",
    action: reconcile,
    see: ['reconcile.md'],
  },
  cluster_name_missing: {
    message: () => 'The file has no cluster name, which corosync-qdevice requires. Add totem.cluster_name.',
    remedy: 'Add `totem.cluster_name`.',
  },
  cluster_name_not_allowed: {
    remedy: 'The name must be 1 to 63 letters, digits, `-` or `_`: it becomes the name in a certificate.',
  },
  node_set_differs: {
    message: (_subject: string, { configured, registered }: { configured: number; registered: number }) =>
      `corosync.conf lists ${configured} nodes, but ${registered} are registered. Run "umpire reconcile", which takes the nodes from the cluster.`,
    remedy: 'The nodelist differs from the registration. Run `umpire reconcile`.',
    action: reconcile,
    see: ['reconcile.md'],
  },
  nodelist_missing: {
    message: () => 'The file has no nodelist, which corosync-qdevice requires. Add one.',
    remedy: 'Add a nodelist; corosync-qdevice needs one.',
  },
  node_id_missing: {
    remedy: 'Give the node the `nodeid` that it runs with. Only `udp` and `udpu` over IPv4 work without one.',
  },
  node_id_differs: {
    remedy:
      'A reload does not change the id of a node. Write the running id and reload, or restart corosync on all nodes.',
  },
  node_address_not_allowed: { remedy: 'Write one host name or IP address. A comment needs a line of its own.' },
  node_id_not_allowed: { remedy: 'A `nodeid` is 1 to 4294967295.' },
  node_id_repeated: {
    message: (_subject: string, { id }: { id: number }) => `The nodeid ${id} is used twice. Give each node its own.`,
    remedy: 'Give each node its own `nodeid`.',
  },
  node_address_missing: { remedy: 'Give the node a `ring0_addr`.' },
  node_votes_not_one: { remedy: 'Set `quorum_votes` of every node to 1.' },
  config_version_missing: {
    remedy: 'A file needs no `config_version`, but if it has one, it must be inside the `totem` section.',
  },
  config_version_not_higher: {
    message: (_subject: string, _params: { version: number }) => 'The new config_version must be higher than the old.',
    remedy: 'The new version must be above the old one. Ask again.',
  },
  config_version_too_high: { remedy: 'Set a smaller `config_version` on every node.' },
  inline_key: {
    message: () =>
      'corosync.conf contains the cluster’s key (totem.key), which must not leave the nodes. Keep it in /etc/corosync/authkey instead.',
    remedy:
      "The file holds the cluster's key (`totem.key`). Move it to `/etc/corosync/authkey`; it must not leave the nodes.",
  },
  quorum_section_missing: {
    remedy: 'Add a `quorum` section with `provider: corosync_votequorum`, and restart corosync on every node.',
  },
  provider_not_votequorum: {
    remedy: 'Set `quorum.provider` to `corosync_votequorum`, and restart corosync on every node.',
  },
  auto_tie_breaker_set: { remedy: 'Remove `auto_tie_breaker`, restart corosync on one node after another.' },
  last_man_standing_set: { remedy: 'Remove `last_man_standing`, restart corosync on one node after another.' },
  allow_downscale_set: { remedy: 'Remove `allow_downscale`, restart corosync on one node after another.' },
  expected_votes_tracking_set: {
    remedy: 'Remove `expected_votes_tracking`, restart corosync on one node after another.',
  },
  expected_votes_set: {
    remedy: '`expected_votes` demands more than a majority of the nodes. Remove it; corosync counts the nodelist.',
  },
  ffsplit_with_odd_node_count: { remedy: 'ffsplit has no benefit with an odd number of nodes.' },
  device_model_missing: {
    message: () => 'The device section has no model. Remove the section.',
    remedy: 'There is a `device` section without a model. Remove it.',
  },
  device_host_missing: {
    message: () => 'The device has no arbiter. Set quorum.device.net.host.',
    remedy: 'There is a device without an arbiter. Remove it, or complete it by hand.',
  },
  device_value_not_allowed: { remedy: 'corosync-qdevice does not accept a value in the device section.' },
  device_port_not_allowed: {
    message: (_subject: string, _params: { port: number }) => 'The port must be a whole number from 1 to 65535.',
    remedy: 'A port is 1 to 65535.',
  },
  device_not_there: {
    remedy:
      'Another tool has removed the device. `umpire reconcile` restores it, and `umpire offboard` removes what is left.',
  },
  two_node_already_back: {
    remedy: 'Nothing to do: `two_node` or `expected_votes` is in the file already, and was left there.',
  },
  two_node_left_out: { remedy: 'The number of nodes has changed, so `two_node` or `expected_votes` was not put back.' },
  set_aside_not_usable: {
    message: () => 'The saved two_node lines no longer fit this file. Add two_node by hand if the cluster needs it.',
    remedy: 'The stored `two_node` lines are damaged. Add `two_node` by hand.',
  },
  forbidden_difference: {
    message: (_subject: string, _params: { line: number }) =>
      'The file contains changes other than to quorum.device, two_node, expected_votes and config_version. Another person or program has edited it. Compare both versions and start again.',
    remedy:
      'More than the device, `two_node`, `expected_votes` and `config_version` would have changed. Nothing was written. Report this as a bug.',
  },
  ...each(['pve_value_not_one_word', 'pve_brace_not_apart', 'pve_section_repeated'], {
    remedy: 'Proxmox VE reads this line differently from corosync. Write it as `pvecm` would.',
  }),
  ...each(['file_too_large', 'too_many_lines', 'sections_too_deep', 'nul_byte'], {
    remedy: 'This is not a `corosync.conf`. Look at the file.',
  }),
  not_a_byte_string: { remedy: 'The file was decoded before it was parsed.' },
  ...each(
    [
      'closing_brace_missing',
      'closing_brace_unexpected',
      'text_beside_closing_brace',
      'text_after_opening_brace',
      'section_name_missing',
    ],
    { remedy: 'Correct the braces; `{` ends a line, `}` stands alone.' },
  ),
  ...each(['line_too_long', 'path_too_long'], { remedy: 'Shorten the line, or the key with its sections.' }),
  ...each(['key_missing', 'line_not_understood', 'no_break_space'], {
    remedy: 'The line is neither a section, nor `key: value`, nor a comment, or it contains a no-break space.',
  }),
  ...each(['key_name_not_allowed', 'key_not_allowed_here', 'subsection_not_allowed_here'], {
    remedy: 'corosync does not allow this key or section here. Remove it.',
  }),
  value_not_allowed: { remedy: 'corosync refuses the value. See corosync.conf(5).' },
  ...each(['logger_subsys_missing', 'logging_daemon_name_missing'], { remedy: 'Add the missing `subsys` or `name`.' }),
} satisfies Declarations;

import { error, info, warning, type Finding, type FindingMaker, type Params } from '../../kernel/finding.ts';
import { MAX_NAMED } from '../../kernel/in-order.ts';

/**
 * Every code that a vote state can contain, in the order in which they are reported. Clients depend on them, so a code is never reused for
 * another meaning.
 */
export const VOTE_FINDING_CODES = [
  // two votes
  'two_quorate_partitions',
  'nodes_on_two_qnetds',
  'split_brain_suspected',
  // what Umpire's own firewall does
  'firewall_drops_node',
  'firewall_may_drop_node',
  // the verdict
  'quorum_lost',
  'quorum_unproven',
  'no_fresh_node_view',
  'one_failure_from_loss',
  'no_device',
  'unexpected_device',
  // whether HA on Proxmox VE would recover the guests
  'guests_frozen',
  'ha_disarmed',
  // whether the arbiter was seen
  'uses_former_host',
  'move_unfinished',
  'uses_other_qnetd',
  'arbiter_not_read',
  'arbiter_view_stale',
  'arbiter_unreadable',
  'qnetd_down',
  'arbiter_accepts_plaintext',
  // what the arbiter says about the cluster
  'cluster_absent_at_arbiter',
  'cluster_listed_twice',
  'cluster_name_collision',
  'arbiter_device_differs',
  'unexpected_client',
  // what all views say together
  'unexpected_member',
  'memberships_differ',
  'ring_ids_differ',
  'configured_nodes_differ',
  'parity_flipped',
  'config_versions_differ',
  'firewall_behind_nat',
  // whether a node was seen
  'node_not_read',
  'node_view_stale',
  'node_unreachable',
  'node_unreadable',
  'node_is_another',
  'corosync_down',
  // what a node's agent reports
  'agent_silent',
  'node_clock_differs',
  // what a node says
  'node_output_excessive',
  'node_runs_alone',
  'peer_got_vote',
  'votes_set_by_hand',
  'quorum_in_transition',
  'node_offline',
  'node_inquorate',
  'quorum_differs',
  'quorum_option_conflicts',
  'state_not_writable',
  'pve_cluster_stopped',
  // what a node's device says
  'device_not_configured',
  'device_held',
  'device_in_hand_over',
  'device_not_registered',
  'device_not_alive',
  'vote_not_cast',
  'qdevice_down',
  'qdevice_unreadable',
  'device_not_connected',
  'device_without_tls',
  'device_differs',
  // what the arbiter says about a node
  'client_absent',
  'client_duplicated',
  'client_not_verified',
  'client_from_elsewhere',
  'client_unconfirmed',
  'client_at_new_address',
  'site_address_changed',
  'client_undecided',
  'client_vote_refused',
  'views_disagree',
] as const;

export type VoteFindingCode = (typeof VOTE_FINDING_CODES)[number];

export interface VoteFinding extends Finding {
  readonly code: VoteFindingCode;
}

const isTooLong = (value: Params[string]): value is readonly string[] | readonly number[] =>
  Array.isArray(value) && value.length > MAX_NAMED;

/** Cuts long lists and adds their original length as `<name>Count`. */
export const shortened = (params: Params): Params => {
  const kept: Record<string, Params[string]> = {};
  for (const [name, value] of Object.entries(params)) {
    kept[name] = isTooLong(value) ? value.slice(0, MAX_NAMED) : value;
    if (isTooLong(value)) kept[`${name}Count`] = value.length;
  }
  return kept;
};

/** Limits the findings of each code. The last one of a code says how many more there are. */
export const firstOfEachCode = (findings: readonly Finding[]): readonly Finding[] =>
  [...Map.groupBy(findings, ({ code }) => code).values()].flatMap((alike) => {
    const named = alike.slice(0, MAX_NAMED);
    const last = named.at(-1);
    const more = alike.length - named.length;
    if (last === undefined || more === 0) return named;
    const message = `${last.message} There are ${more} more like it.`;
    return [...named.slice(0, -1), { ...last, message, params: { ...last.params, more } }];
  });

type VoteFindingMaker = FindingMaker<VoteFindingCode, VoteFinding>;

const typed =
  (make: FindingMaker): VoteFindingMaker =>
  (code, subject, ...params) => {
    const made = make(code, subject, ...params);
    return { ...made, code, params: shortened(made.params) };
  };

/** Votes are missing or may go to the wrong side. The state cannot be `ok`. */
export const voteError = typed(error);
/** Something is wrong or could not be read. The state cannot be `ok` either. */
export const voteWarning = typed(warning);
/** For information only. The state can still be `ok`. */
export const voteInfo = typed(info);

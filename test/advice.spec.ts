import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { remedyFor, SUBJECTS } from '../src/kernel/findings/catalogue.ts';
import { OF_THE_ARBITER } from './e2e/arbiter-situations.ts';
import { BAD_WORLDS } from './e2e/bad-worlds.ts';
import { OF_A_CLUSTER } from './e2e/cluster-situations.ts';
import { DEGRADED_WORLDS } from './e2e/degraded-worlds.ts';
import { CLUSTER_FAULTS } from './e2e/fault-table/cluster-faults.ts';
import { WIDE_FAULTS } from './e2e/fault-table/wide-faults.ts';
import { FAULTY_FILES } from './e2e/faulty-files.ts';
import { MISHAPS } from './e2e/life/mishaps.ts';
import { CHAPTERS } from './e2e/advice/chapters.ts';
import { NOT_TESTABLE } from './e2e/advice/not-testable.ts';

const textOf = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');
const wordsOf = (text: string): string[] => text.match(/\w+/g) ?? [];

/** Advice that is followed outside the tables, by the file in `e2e` that does it. */
const IN_SUITES = Object.entries({
  'advice.spec.ts':
    'node_not_read unexpected_device device_without_tls device_already_there arbiter_in_use instance_not_there',
  'agent.spec.ts': 'report_target_in_clear',
  '../features/inventory/tunnels/tunnels.spec.ts': 'tunnels_off tunnel_in_use tunnel_absent tunnel_server_unreachable',
  '../features/records/tunnel-keys.spec.ts': 'tunnel_keys_not_proven tunnel_keys_still_needed',
  'tunnel-keys.spec.ts': 'tunnel_keys_not_written',
  'backup.spec.ts': 'revocations_in_force',
  'boot-wait.spec.ts': 'device_waits',
  'bad-worlds.ts': 'same_node_id',
  'changed-sites.spec.ts': 'uses_other_qnetd takes_cluster_back config_reverted',
  'conformance.spec.ts': `port_open_to_nodes_only key_file_private no_foreign_ca client_certificate_valid tls_demanded
    server_certificate_valid client_certificates_demanded database_ours no_stock_certificate no_other_qnetd
    process_unprivileged clients_verified no_customer_key tls_in_config tls_in_corosync device_points_at_instance
    device_as_counted`,
  'debian-13.spec.ts': 'ssh_turned_away',
  'failover.spec.ts': `old_host_unconfirmed old_host_still_votes old_host_stopped no_standby standby_port_closed
    standby_in_use room_left runs_steadily split_decided standby_ready standby_test_failed
    uses_former_host old_hosts_harmless`,
  '../features/failover/former-hosts.spec.ts': 'old_host_certificate_ends new_host_certificate_ends',
  '../features/inventory/hosts/jump-hosts.spec.ts': `jump_host_failed ssh_forwarding_refused jump_host_in_use
    jump_host_name_taken`,
  '../features/inventory/hosts/routes.spec.ts': 'route_missing node_not_called_in',
  '../features/access/outgoing.spec.ts': 'address_not_allowed',
  '../features/votes/odd-nodes.spec.ts': 'node_output_excessive',
  'firewall.spec.ts': `firewall_drops_node firewall_may_drop_node firewall_behind_nat firewall_addresses_fixed
    firewall_list_full`,
  '../features/guests/command.spec.ts': 'nothing_to_confirm',
  '../features/guests/messages.spec.ts': 'guest_unprotected guest_down',
  '../features/changes/drain-node.spec.ts': `node_not_ready replication_failing guest_needs_node node_not_drained guest_not_running
    guest_command_failed ha_request_failed waited_in_vain node_not_back guest_not_returned lock_unknown lock_mark_missing lock_taken_back`,
  '../features/patching/locks.spec.ts': `lock_held lock_at_qnetd lock_missing lock_of_another arbiter_maintenance_near lock_withdrawn
    lock_broken lock_unsafe`,
  'patching.spec.ts': 'node_busy guest_cannot_move',
  'ha.spec.ts': 'guests_frozen ha_disarmed',
  'hand-over.spec.ts': 'stock_qnetd_kept hand_over_too_slow',
  'third-node.spec.ts': 'switches_to_lms',
  'hosts.spec.ts': 'arbiter_system_unsupported',
  'leaving-firewall.spec.ts': 'firewall_not_moved firewall_not_updated',
  'life/events.ts': 'rename_pending',
  'named-arbiter.spec.ts': 'arbiter_address_loopback',
  'new-connections.spec.ts': 'vote_not_restored can_reconnect',
  'next-start.spec.ts': 'state_not_writable corosync_keys_alike might_not_start',
  'login-rules.spec.ts': 'ssh_password_expired',
  'offboarding.spec.ts': 'node_left_behind corosync_to_be_started',
  'packages.spec.ts': 'packages_would_change',
  'proxmox-states.spec.ts': 'pve_cluster_stopped ha_state_unknown',
  'power-cuts.spec.ts': 'config_outdated node_rejoins node_cannot_rejoin',
  'real-files.spec.ts': 'quorum_section_missing arbiter_is_a_guest',
  'reconcile.spec.ts': 'awaiting_replacement host_key_unconfirmed',
  'recovery.spec.ts': 'qnetd_starts_at_boot device_starts_at_boot failover_incomplete',
  'records.spec.ts': 'authorized_keys_not_written key_not_removed key_left_on_node tunnel_left_on_node',
  'own-keys.spec.ts': 'customers_share_key tunnel_keys_only',
  'redirect.spec.ts': `redirect_needs_sources redirect_port_taken redirect_source_taken redirect_misses_node
    redirect_in_use clusters_use_old_port redirect_loaded boot_guard_current rules_come_back`,
  'refusals.spec.ts': 'arbiter_not_prepared inline_key',
  'regained-trust.spec.ts': 'trust_restorable',
  '../features/changes/restrict.spec.ts': `signers_missing routine_not_signed key_supplied key_shared key_has_command
    key_line_unknown sshd_bypasses_gate gate_of_other_installation other_key_opens_shell gate_test_failed
    gate_not_installed restriction_not_proven`,
  '../features/changes/lift.spec.ts':
    'restriction_not_lifted restriction_left_on_node gate_not_removed gate_left_on_node gate_missing',
  '../features/conformance/restriction.spec.ts':
    'key_opens_no_shell gate_as_recorded sshd_respects_gate node_not_restricted',
  'restricted-life.spec.ts': 'window_needed gate_refused',
  '../features/windows/unattended.spec.ts': 'signature_needed',
  'run-alone.spec.ts': 'node_runs_alone peer_got_vote votes_set_by_hand',
  'safeguards.spec.ts': 'change_in_progress other_umpire',
  'sbd.spec.ts': 'sbd_timeout_too_short sbd_settings_not_applied',
  'sbd-disk.spec.ts': 'sbd_would_need_its_disk sbd_survives_disk_outage',
  'second-server.spec.ts': 'standby_not_installed standby_has_data duplicate_address',
  'take-over-faults.spec.ts': 'standby_too_old standby_copy_ready',
  '../features/standby/copy.spec.ts':
    'no_local_arbiter standby_took_over standby_copy_failed standby_cannot_check vote_name_ttl_long nodes_dial_address',
  'site-upkeep.spec.ts': 'router_is_a_guest router_apart qnetd_outdated device_start_refused node_not_checked',
  'site-addresses.spec.ts': 'client_at_new_address tunnel_contested',
  'tunnel-changes.spec.ts': 'tunnels_use_old_address tunnel_address_not_proven tunnel_address_not_written',
  'split-alerts.spec.ts': 'nodes_on_two_qnetds device_held',
  'stranded.spec.ts': 'previous_qnetd_away move_unfinished',
  'vote-address.spec.ts': 'vote_address_taken rebuild_needed vote_address_unclear vote_path_closed vote_path_unproven',
  'support-files.spec.ts': 'device_restarts vote_without_dns can_run_alone support_files_current',
  '../features/campaigns/campaigns.spec.ts': 'campaign_incomplete',
  '../features/changes/revoke.spec.ts': 'certificate_to_revoke',
  '../features/inventory/arbiters/arbiters.spec.ts': 'arbiter_has_standby',
  '../features/onboardings/invitations.spec.ts': 'arbiter_has_invitations',
  '../features/dashboard/jobs.spec.ts': 'campaign_may_skip',
  '../features/conformance/restart-impact.spec.ts': 'restart_loses_vote',
  '../features/conformance/without-alert.spec.ts': 'support_files_due',
  'strangers.spec.ts': 'not_one_cluster membership_not_tested stranger_at_address node_not_vouched not_a_member',
});

const CHAPTER_ADVICE = Object.values(CHAPTERS)
  .flat()
  .flatMap((chapter) => ('obstacles' in chapter ? chapter.obstacles.map(({ advice }) => advice) : chapter.advice));
const TABLE_ADVICE = [...OF_A_CLUSTER, ...OF_THE_ARBITER, ...MISHAPS].map(({ advice = {} }) => advice);
const ADVICE = [...CHAPTER_ADVICE, ...TABLE_ADVICE].flatMap((advice) => Object.entries(advice));

/** Further reasons for a refusal that a chapter follows. `unit/certificates/x509` causes each of them. */
const SAME_REMEDY = Object.entries({
  request_too_large: 'request_unreadable key_unreadable possession_not_proven',
  key_kind_refused: `curve_refused point_compressed rsa_key_too_short rsa_key_too_long rsa_modulus_even
    rsa_exponent_refused`,
}).flatMap(([followed, codes]) => wordsOf(codes).filter((code) => remedyFor(code) === remedyFor(followed)));

const FOLLOWED = [
  ...SAME_REMEDY,
  ...[...BAD_WORLDS, ...DEGRADED_WORLDS].flatMap(({ codes, follow }) => (follow === null ? [] : codes[0])),
  ...[...Object.values(CLUSTER_FAULTS).flat(), ...WIDE_FAULTS].flatMap(({ findings = [] }) => findings),
  ...FAULTY_FILES.map(([code]) => code),
  ...ADVICE.map(([code]) => code),
  ...IN_SUITES.flatMap(([, codes]) => wordsOf(codes)),
];

/** These only describe something. */
const WITHOUT_ADVICE =
  wordsOf(`already_onboarded already_prepared already_there change_planned nodes_wait_at_boot nothing_to_do
  device_already_removed two_node_already_back two_node_left_out qdevice_strongly_recommended qdevice_recommended
  qdevice_single_point_of_failure last_node_overload ceph_stops_without_majority firewall_admits redirect_planned no_firewall ssh_aborted
  rollover_rests awaits_renewal phase_not_reached vote_not_watched vote_flapping vote_watched_no_more restart_keeps_quorum
  quorum_lost_already refusal_cannot_be_tried certificate_not_revocable sbd_timeout_raised sbd_timeout_restored
  sbd_timeout_kept split_brain_suspected device_in_hand_over ha_disarmed_meanwhile ha_stays_armed ha_already_disarmed already_revoked address_taken
  sbd_survives_no_loss guest_will_stop drain_left_to_owner no_peer_down
  devices_restart_too stock_qnetd_stops older_job_under_way restriction_unchanged site_address_changed client_unconfirmed`);

/** These are about the service, its own keys or the form of a request, and not about hosts, clusters or votes. */
const OTHER_SUBJECTS = new Set([
  'NOTIFICATIONS',
  'REPORTS',
  'API',
  'API_ACCESS',
  'API_CONFLICTS',
  'FLEET_FILE',
  'INCIDENTS',
  'ONBOARDINGS',
  'PERMITS',
  'SERVICE',
]);
const OTHER_CODES = /^(token|kek|seal|signer|signing|ssh_key|invalid|renewal_window|policy|schedule|unknown_time)_/;

const CODES = Object.entries(SUBJECTS)
  .filter(([subject]) => !OTHER_SUBJECTS.has(subject))
  .flatMap(([, declarations]) => Object.keys(declarations))
  .filter((code) => !OTHER_CODES.test(code));

describe('the advice of a finding about hosts, clusters or votes', () => {
  it('is followed by a test, or it is said why it cannot be', () => {
    const settled = [...FOLLOWED, ...WITHOUT_ADVICE, ...Object.values(NOT_TESTABLE).flat()];
    expect(CODES.filter((code) => !settled.includes(code))).toEqual([]);
  });

  it('is quoted correctly by the tests that follow it', () => {
    const says = (code: string, words: string) => remedyFor(code)?.includes(words);
    expect(ADVICE.filter(([code, words]) => typeof words === 'string' && !says(code, words))).toEqual([]);
  });

  it('is counted only if its code exists', () => {
    expect([...FOLLOWED, ...WITHOUT_ADVICE].filter((code) => !CODES.includes(code))).toEqual([]);
  });

  it.each(IN_SUITES)('is counted for %s only if that file names its code', (file, codes) => {
    expect(wordsOf(textOf(`e2e/${file}`))).toEqual(expect.arrayContaining(wordsOf(codes)));
  });
});

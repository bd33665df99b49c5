import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { KINDS_OF_ACCESS, type AfterRestore } from '../../../src/backups/rules/access.ts';
import { ENTITIES } from '../../../src/entities.ts';
import { PROJECT } from '../../machine/build.ts';

/** An old row of these lets nobody in, and sends nothing to anybody who was removed. */
const WITHOUT_ACCESS = {
  history: `audit_events audit_shared_events
    audit_tree audit_nodes audit_checkpoints revoked_tokens readings vote_transitions cluster_events
    journal_cursors sighted_certificates certificate_scans conformance_results guest_evidence reports report_parts
    arbiter_tests proofs restores job_events transcript_entries job_archives`,
  state: 'vote_states instance_states guest_states alerts pending_alerts incidents sightings tickets',
  work: `jobs job_steps campaigns campaign_members rollovers renewals onboardings customer_removals leases watch_leases
    check_requests reboot_locks`,
  'sent only to a receiver on record': 'notices deliveries delivery_attempts paces sent_labels mail_usage',
  settings: 'customer_refs alert_rules renewal_policies rotation_schedules maintenance_windows',
  'of Umpire itself':
    'installation audit_log_key freezes sealing_processes workers shared_times setup_scripts clear_webhook_urls',
};

const effectIn = (advice: string): AfterRestore => {
  if (advice.startsWith('nothing: all end')) return 'ended';
  if (advice.includes('the previous database is intact'))
    return advice.includes('suspended') ? 'carried or suspended' : 'carried or named';
  if (advice.includes('suspended')) return 'suspended';
  return advice.startsWith('do it again') ? 'named' : 'compared';
};

describe('the list of all that gives access (invariant 43)', () => {
  it('has every table, unless that is known to give none', () => {
    const withAccess = new Set(KINDS_OF_ACCESS.flatMap(({ tables }) => tables));
    const without = Object.values(WITHOUT_ACCESS).flatMap((names) => names.split(/\s+/));
    expect([...withAccess, ...without].toSorted(), 'say in KINDS_OF_ACCESS what a restore does to it').toEqual(
      ENTITIES.map(({ tableName }) => tableName).toSorted(),
    );
  });

  it.each(KINDS_OF_ACCESS)('agrees with the manual on $what', ({ what, afterRestore }) => {
    const page = readFileSync(join(PROJECT, 'docs/how-to/backups.md'), 'utf8');
    const rows = [...page.matchAll(/^\| (.+) \| (.+) \|$/gm)].filter(([, since]) => since?.includes(what));
    expect(rows.map(([, , advice = '']) => effectIn(advice))).toEqual([afterRestore]);
  });
});

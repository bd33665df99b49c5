/** The tables that grow with the years. The others stay about as small as the fleet, and may be read whole. */
export const HISTORY_TABLES: readonly string[] = [
  ...['audit_events', 'audit_nodes', 'audit_checkpoints', 'certificates', 'report_parts', 'proofs'],
  ...['jobs', 'job_steps', 'job_events', 'job_archives', 'transcript_entries', 'campaign_members'],
  ...['readings', 'vote_transitions', 'node_outages', 'alerts', 'incidents'],
  ...['notices', 'deliveries', 'delivery_attempts'],
];

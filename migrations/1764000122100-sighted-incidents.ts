import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { filled, rewriteJson } from './json-rows.ts';
import { flag, optional } from './schema-words.ts';

/** The causes that were stored without timers, by the kind of their grace period. All others have none. */
const CAUSES = {
  superseded: 'split_brain two_qnetds',
  crash: 'node_down link_cut node_missed_change corosync_hung',
  shutdown: 'node_shut_down',
  interruption: `corosync_stopped pve_cluster_stopped device_stopped device_hung arbiter_down arbiter_replaced qnetd_stopped qnetd_hung
    arbiter_unreadable arbiter_clock_wrong firewall_may_drop_nodes name_not_resolved handshake_stalls port_blocked redirect_missing
    address_changed device_disconnected site_dark tunnel_absent views_differ named_by_finding reason_unknown other_qnetd
    other_qnetd_silent device_not_installed`,
  unseen: `arbiter_jump_host_failed umpire_cut_off site_unreachable jump_host_failed pve_login_refused ssh_refused node_unreachable
    node_unreadable not_read_yet only_tunnel_absent tunnel_stalls tunnel_contested tunnel_server_down tunnel_port_blocked`,
  refusal: 'host_key_changed login_refused gate_refuses gate_missing',
  planned: 'packages_changing job_running guests_frozen',
  unconfirmed: 'not_conformant',
  patching: 'versions_differ',
};
const KINDS = new Map(
  Object.entries(CAUSES).flatMap(([kind, codes]) => codes.split(/\s+/).map((code) => [code, kind])),
);

interface Assessment {
  readonly causes: readonly {
    readonly code: string;
    readonly culprits: readonly string[];
    readonly units?: readonly string[];
  }[];
}

interface Notified {
  readonly assessment: Assessment;
  readonly parts?: Readonly<Record<string, string | readonly string[]>>;
}

/** What needs a timer, by its topic. */
const eventsIn = (key: string, { causes }: Assessment): Map<string, object> => {
  const events = causes.flatMap(({ code, culprits, units }) =>
    (units ?? (culprits.length > 0 ? culprits : [null])).map((host) => ({
      kind: KINDS.get(code) ?? 'none',
      host,
      code,
    })),
  );
  if (key.startsWith('quorum:')) events.unshift({ kind: 'superseded', host: null, code: 'too_few_votes' });
  const byTopic = Map.groupBy(events, ({ kind, host }) => `${kind} ${host}`);
  return new Map([...byTopic].map(([topic, [first = {}]]) => [topic, first]));
};

const SUBJECT = `COALESCE(cluster_id, arbiter_id, '')`;
const NO_ASSESSMENT = JSON.stringify({ key: '', causes: [], meaning: 'unknown' });

/**
 * One sighting for each subject that has alerts in an incident, with the id of the first. If those alerts or the incident have ended, it
 * only says that the cluster was affected, and so needs no assessment.
 */
const FROM_ALERTS = `
  WITH members AS (
    SELECT incident_id, ${SUBJECT} AS subject, MIN(id) AS id, MIN(state) AS state, MAX(resolved_at) AS resolved_at
    FROM alerts WHERE incident_id IS NOT NULL GROUP BY incident_id, ${SUBJECT}
  ), unsighted AS (
    SELECT m.*, m.state = 'open' AND i.state = 'open'
      AND NOT EXISTS (SELECT 1 FROM sightings WHERE open_key = m.subject || ' ' || i.cause_key) AS is_open
    FROM members m JOIN incidents i ON i.id = m.incident_id
    WHERE NOT EXISTS (SELECT 1 FROM sightings WHERE incident_id = m.incident_id AND ${SUBJECT} = m.subject)
  )
  INSERT INTO sightings (id, cause_key, open_key, customer_id, cluster_id, arbiter_id, incident_id, assessment, timers, alerts, since,
    ended_at, version)
  SELECT u.id, i.cause_key, CASE WHEN u.is_open THEN u.subject || ' ' || i.cause_key END, a.customer_id, a.cluster_id, a.arbiter_id, i.id,
    CASE WHEN u.is_open THEN i.assessment ELSE '${NO_ASSESSMENT}' END, '[]', '[]', i.since,
    CASE WHEN u.is_open THEN i.cleared_at ELSE COALESCE(u.resolved_at, i.changed_at) END, 1
  FROM unsighted u JOIN incidents i ON i.id = u.incident_id JOIN alerts a ON a.id = u.id
  WHERE u.is_open OR a.cluster_id <> COALESCE(i.cluster_id, '')`;

const PREDATES_INCIDENTS = optional(flag('predates_incidents'));

/**
 * Gives the incidents from before there were sightings all that a round needs, so that they go on without repeating their messages.
 * Alerts from before there were incidents become ordinary ones. They stay open, because their problem may last (invariant 48).
 */
export class SightedIncidents1764000122100 implements MigrationInterface {
  name = 'SightedIncidents1764000122100';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(FROM_ALERTS);
    const lasting = { table: 'sightings', column: 'timers', where: `ended_at IS NULL AND timers = '[]'` };
    await rewriteJson(runner, lasting, (_, { cause_key: key, assessment, since }) => {
      const events = eventsIn(String(key), JSON.parse(String(assessment)) as Assessment);
      return [...events.values()].map((event) => ({ ...event, since: Number(since) }));
    });
    await rewriteJson<Notified>(runner, { table: 'incidents', column: 'notified' }, (notified, { cause_key: key }) => {
      const parts = Object.entries(notified.parts ?? {}).map(([customerId, codes]) => [customerId, [codes].flat()]);
      const topics = [...eventsIn(String(key), notified.assessment).keys()];
      return { ...filled(notified, { topics }), parts: notified.parts && (Object.fromEntries(parts) as object) };
    });
    await runner.dropColumn('alerts', PREDATES_INCIDENTS.name);
  }

  /** Sightings and topics are valid in every version that has their table. */
  async down(runner: QueryRunner): Promise<void> {
    await runner.addColumn('alerts', new TableColumn(PREDATES_INCIDENTS));
  }
}

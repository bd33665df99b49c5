import type { MigrationInterface, QueryRunner } from 'typeorm';
import { queryWith } from './json-rows.ts';

const EVENTS_AT_ONCE = 1_000;
const SLACK_MS = 60_000;

const keyIs = (...prefixes: string[]): string => prefixes.map((one) => `i.cause_key LIKE '${one}:%'`).join(' OR ');

/** What `isAbout` in `src/incidents/rules/event-links.ts` decided when this was written. */
const IS_ABOUT = `i.cause_key NOT LIKE '%:%:%'
  AND CASE e.kind
    WHEN 'no_quorum' THEN ${keyIs('outage', 'quorum', 'site')}
    WHEN 'node_down' THEN ${keyIs('outage', 'quorum', 'site', 'cluster')}
    WHEN 'no_vote' THEN ${keyIs('outage', 'quorum', 'site', 'cluster', 'arbiter')}
    WHEN 'split_brain' THEN ${keyIs('quorum')}
    ELSE ${keyIs('quorum', 'site', 'cluster', 'access')} OR i.cause_key IN ('umpire', 'checks', 'tunnels') END
  AND (e.to_at IS NULL OR i.since <= e.to_at)
  AND (i.severity IN ('critical', 'error') OR i.since >= e.from_at - ${SLACK_MS})
  AND e.from_at < COALESCE(CASE WHEN i.assessment NOT LIKE '%"remaining":{%' THEN i.cleared_at END, i.resolved_at, e.from_at + 1)`;

const SOME = 'e.id > :after AND e.id <= :last';

/** An incident has affected its own cluster, and those of its sightings. */
const LINKS = `
  SELECT e.id AS event_id, i.id AS incident_id FROM cluster_events e JOIN incidents i ON i.cluster_id = e.cluster_id
    WHERE ${SOME} AND ${IS_ABOUT}
  UNION SELECT e.id, i.id FROM cluster_events e JOIN sightings s ON s.cluster_id = e.cluster_id JOIN incidents i ON i.id = s.incident_id
    WHERE ${SOME} AND ${IS_ABOUT}`;

const LAST = `SELECT MAX(id) AS last FROM (SELECT id FROM cluster_events WHERE id > :after ORDER BY id LIMIT ${EVENTS_AT_ONCE}) AS next_events`;

/** Each event names the incidents that are about it. */
export class EventLinks1764000134000 implements MigrationInterface {
  name = 'EventLinks1764000134000';

  async up(runner: QueryRunner): Promise<void> {
    // TypeORM would copy the whole history to add a column on SQLite.
    await runner.query('ALTER TABLE cluster_events ADD COLUMN incident_ids text');
    for (let after = ''; ;) {
      const [{ last = null } = {}] = await queryWith<{ last?: string | null }>(runner, LAST, { after });
      if (last === null) return;
      const links = await queryWith<{ event_id: string; incident_id: string }>(runner, LINKS, { after, last });
      for (const [id, own] of Map.groupBy(links, (link) => link.event_id)) {
        const ids = JSON.stringify(own.map((link) => link.incident_id).toSorted());
        await queryWith(runner, 'UPDATE cluster_events SET incident_ids = :ids WHERE id = :id', { id, ids });
      }
      after = last;
    }
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE cluster_events DROP COLUMN incident_ids');
  }
}

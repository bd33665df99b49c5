import { Table, type MigrationInterface, type QueryRunner } from 'typeorm';
import { flag, id, indexOn, key, number, optional, text, word } from './schema-words.ts';

const EVENTS = new Table({
  name: 'cluster_events',
  columns: [
    key(id('id')),
    id('cluster_id'),
    id('customer_id'),
    word('kind'),
    optional(word('address')),
    optional(word('node_name')),
    optional(word('cause')),
    number('from_at'),
    optional(number('from_latest')),
    optional(number('to_at')),
    flag('saved_by_vote'),
    word('source'),
    number('learned_at'),
  ],
  indices: [
    indexOn('from_at'),
    indexOn('to_at'),
    indexOn('learned_at'),
    { name: 'cluster_events_by_kind', ...indexOn('kind', 'from_at'), where: `kind <> ''` },
    indexOn('cluster_id', 'to_at'),
    indexOn('customer_id', 'from_at'),
  ],
});

const CURSORS = new Table({
  name: 'journal_cursors',
  columns: [key(id('cluster_id')), id('customer_id'), number('at'), text('nodes')],
});

const OUTAGES = new Table({
  name: 'node_outages',
  columns: [
    key(id('id')),
    id('cluster_id'),
    id('customer_id'),
    word('address'),
    number('from_at'),
    optional(number('to_at')),
  ],
  indices: [indexOn('cluster_id'), indexOn('to_at')],
});

const TRANSITION_COLUMNS = ['learned_at', 'corrected_at'];

const INSERT = `INSERT INTO cluster_events
  (id, cluster_id, customer_id, kind, address, node_name, from_at, to_at, saved_by_vote, source, learned_at)`;

const FROM_OUTAGES = `${INSERT} SELECT id, cluster_id, customer_id, 'node_down', address,
    (SELECT MIN(n.name) FROM nodes n WHERE n.cluster_id = o.cluster_id AND n.address = o.address),
    from_at, to_at, FALSE, 'check', COALESCE(to_at, from_at)
  FROM node_outages o`;

const has = (code: string): string => `findings LIKE '%"${code}"%'`;

/** The state `lost` also stands for two votes. A cluster that is no longer watched has no events. */
const KIND = `CASE
  WHEN to_state = 'lost' AND (${has('quorum_lost')} OR NOT (${has('two_quorate_partitions')} OR ${has('nodes_on_two_qnetds')}))
    THEN 'no_quorum'
  WHEN to_state = 'at-risk' AND presence = 'absent' THEN 'no_vote'
  WHEN to_state = 'unknown' AND NOT ${has('vote_watched_no_more')} THEN 'unchecked'
  ELSE '' END`;

const IN_ORDER = 'OVER (PARTITION BY cluster_id ORDER BY at, id)';
const FROM_TRANSITIONS = `${INSERT} SELECT id, cluster_id, customer_id, kind, NULL, NULL, at, to_at, FALSE, 'check', COALESCE(to_at, at)
  FROM (SELECT *, LEAD(at) ${IN_ORDER} AS to_at
    FROM (SELECT *, LAG(kind, 1, '') ${IN_ORDER} AS earlier
      FROM (SELECT id, cluster_id, customer_id, at, ${KIND} AS kind FROM vote_transitions) kinds) pairs
    WHERE kind <> earlier) changes
  WHERE kind <> ''`;

/** The survivor of two nodes has needed the vote, unless anything else happened meanwhile. */
const SAVED_BY_VOTE = `UPDATE cluster_events SET saved_by_vote = TRUE WHERE kind = 'node_down'
  AND (SELECT COUNT(*) FROM nodes n WHERE n.cluster_id = cluster_events.cluster_id) = 2
  AND NOT EXISTS (SELECT 1 FROM cluster_events other
    WHERE other.cluster_id = cluster_events.cluster_id AND other.id <> cluster_events.id
      AND (other.to_at IS NULL OR other.to_at > cluster_events.from_at)
      AND (cluster_events.to_at IS NULL OR other.from_at < cluster_events.to_at))`;

/** One account of each cluster's events, which begins with what the outages of nodes and the vote history say. */
export class ClusterEvents1764000095000 implements MigrationInterface {
  name = 'ClusterEvents1764000095000';

  async up(runner: QueryRunner): Promise<void> {
    for (const table of [EVENTS, CURSORS]) await runner.createTable(table.clone());
    for (const column of TRANSITION_COLUMNS)
      await runner.query(`ALTER TABLE vote_transitions ADD COLUMN "${column}" bigint`);
    for (const statement of [FROM_OUTAGES, FROM_TRANSITIONS, SAVED_BY_VOTE]) await runner.query(statement);
    await runner.dropTable(OUTAGES.name);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.createTable(OUTAGES.clone());
    await runner.query(`INSERT INTO node_outages (id, cluster_id, customer_id, address, from_at, to_at)
      SELECT id, cluster_id, customer_id, address, from_at, to_at FROM cluster_events WHERE kind = 'node_down'`);
    await runner.query('DELETE FROM vote_transitions WHERE corrected_at IS NOT NULL');
    for (const column of TRANSITION_COLUMNS) await runner.query(`ALTER TABLE vote_transitions DROP COLUMN "${column}"`);
    for (const { name } of [EVENTS, CURSORS]) await runner.dropTable(name);
  }
}

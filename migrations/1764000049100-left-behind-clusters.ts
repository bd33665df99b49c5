import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A cluster that a promotion or a rebuild was to give another address, and whose corosync.conf no job has written since. */
interface LeftRow {
  readonly cluster_id: string;
  readonly instance_id: string;
  readonly arbiter_id: string;
  readonly campaign_id: string;
  readonly customer_id: string | null;
  readonly server_certificate_id: string | null;
  readonly present_address: string;
  /** PostgreSQL gives 64-bit numbers as text. */
  readonly port: number | string;
  readonly since: number | string;
}

const LEFT_BEHIND = `SELECT c.id AS cluster_id, c.instance_id, c.arbiter_id, p.id AS campaign_id, p.created_at AS since,
    i.customer_id, i.port, i.server_certificate_id, a.address AS present_address
  FROM campaigns p JOIN campaign_members m ON m.campaign_id = p.id AND m.phase = 'clusters' AND m.state <> 'done'
    JOIN clusters c ON c.id = m.cluster_id AND c.arbiter_id = m.arbiter_id AND c.state = 'onboarded'
    JOIN qnetd_instances i ON i.id = c.instance_id JOIN arbiters a ON a.id = c.arbiter_id
  WHERE p.kind = 'rebuild' AND NOT EXISTS (SELECT 1 FROM jobs j JOIN job_steps s ON s.job_id = j.id
    WHERE j.cluster_id = c.id AND j.state = 'done' AND j.created_at >= p.created_at AND s.name = 'write-config')
  ORDER BY p.created_at, c.id`;

const select = <Row>(runner: QueryRunner, sql: string, ...values: readonly (string | number)[]): Promise<Row[]> => {
  let place = 0;
  const isPostgres = runner.connection.options.type === 'postgres';
  return runner.query(isPostgres ? sql.replaceAll('?', () => `$${++place}`) : sql, [...values]);
};

/** The campaign was stored together with the event that has the new address. */
const oldAddressOf = async (runner: QueryRunner, { arbiter_id, since }: LeftRow): Promise<string | undefined> => {
  const sql = `SELECT data FROM audit_events
    WHERE kind IN ('arbiter.registered', 'arbiter.changed') AND at <= ? AND data LIKE ? ORDER BY at DESC, id DESC`;
  const events = await select<{ data: string }>(runner, sql, Number(since), `%"arbiterId":"${arbiter_id}"%`);
  const addresses = events.map(({ data }) => (JSON.parse(data) as { address: string }).address);
  return addresses.find((address) => address !== addresses[0]);
};

/** @returns undefined if the machine stayed the same, so that its preparation had nothing to do */
const oldCertificateOf = async (runner: QueryRunner, row: LeftRow): Promise<string | null | undefined> => {
  const sql = `SELECT s.input FROM jobs j LEFT JOIN job_steps s ON s.job_id = j.id AND s.name = 'record-preparation'
    WHERE j.kind = 'prepare-arbiter' AND j.state = 'done' AND j.instance_id = ? AND j.created_at >= ? ORDER BY j.created_at`;
  const [first] = await select<{ input: string | null }>(runner, sql, row.instance_id, Number(row.since));
  if (!first) return row.server_certificate_id;
  if (first.input === null) return undefined;
  return (JSON.parse(first.input) as { replacedId?: string | null }).replacedId ?? null;
};

/**
 * The old host may already have been parked as the standby, with a new certificate. The cluster needs it to serve with that one, so it
 * becomes a certificate of a former host.
 */
const claimStandbyCertificate = async (
  runner: QueryRunner,
  row: LeftRow,
  address: string,
): Promise<string | undefined> => {
  const sql = `SELECT c.id FROM certificates c JOIN certificate_authorities ca ON ca.id = c.ca_id JOIN arbiters a ON a.id = c.arbiter_id
    WHERE ca.instance_id = ? AND a.standby_for = ? AND a.address = ? AND c.purpose = 'server' AND c.state = 'issued'
      AND c.created_at >= ? ORDER BY c.created_at DESC`;
  const [copy] = await select<{ id: string }>(runner, sql, row.instance_id, row.arbiter_id, address, Number(row.since));
  const claim = `UPDATE certificates SET state = 'superseded', arbiter_id = ?, version = version + 1 WHERE id = ?`;
  if (copy) await select(runner, claim, row.arbiter_id, copy.id);
  return copy?.id;
};

interface Former {
  readonly address: string;
  readonly certificateId: string | null;
}

/** Records the host on the instance. @returns null if the cluster is not at a former host after all */
const recordFormerHost = async (runner: QueryRunner, row: LeftRow): Promise<Former | null> => {
  const address = await oldAddressOf(runner, row);
  const served = await oldCertificateOf(runner, row);
  if (address === undefined || address === row.present_address || served === undefined) return null;
  const copy = served === row.server_certificate_id ? undefined : await claimStandbyCertificate(runner, row, address);
  const former = { address, certificateId: copy ?? served };
  const sql =
    'SELECT id FROM certificate_authorities WHERE instance_id = ? AND distrusted_at IS NULL AND created_at <= ?';
  const caIds = (await select<{ id: string }>(runner, sql, row.instance_id, Number(row.since))).map(({ id }) => id);
  await append(runner, 'qnetd_instances', 'former_hosts', row.instance_id, {
    ...former,
    kind: 'left',
    hostKey: null,
    caIds,
  });
  return former;
};

const append = async (runner: QueryRunner, table: string, column: string, id: string, entry: object): Promise<void> => {
  const [row] = await select<{ list: string }>(runner, `SELECT ${column} AS list FROM ${table} WHERE id = ?`, id);
  const list = [...(JSON.parse(row?.list ?? '[]') as object[]), entry];
  await select(runner, `UPDATE ${table} SET ${column} = ? WHERE id = ?`, JSON.stringify(list), id);
};

/** Finds the clusters that earlier promotions and rebuilds left at the old host, so that it is not stopped under them. */
export class LeftBehindClusters1764000049100 implements MigrationInterface {
  name = 'LeftBehindClusters1764000049100';

  async up(runner: QueryRunner): Promise<void> {
    const formers = new Map<string, Former | null>();
    for (const row of await select<LeftRow>(runner, LEFT_BEHIND)) {
      const key = `${row.campaign_id} ${row.instance_id}`;
      if (!formers.has(key)) formers.set(key, await recordFormerHost(runner, row));
      const former = formers.get(key);
      if (!former) continue;
      await append(runner, 'clusters', 'dependencies', row.cluster_id, {
        ...former,
        id: row.campaign_id,
        kind: 'left-behind',
        instanceId: row.instance_id,
        hostKey: null,
        unit: row.customer_id === null ? 'corosync-qnetd.service' : `umpire-qnetd@${row.port}.service`,
      });
    }
  }

  /** The columns go with the migration before this one. */
  down(): Promise<void> {
    return Promise.resolve();
  }
}

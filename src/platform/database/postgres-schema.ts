import type { Client, ClientConfig } from 'pg';
import { instant, iso } from '../../kernel/time.ts';
import { connect, quoted, STATEMENT_MS } from './postgres-client.ts';

/** The schema of the queue's tables. */
export const QUEUE_SCHEMA = 'bullmq';

/** It is not clear which tables to use. The message says what to do. */
export class SchemaUnclear extends Error {}

/** A schema that has Umpire's tables. */
interface TableSet {
  readonly schema: string;
  /** Whether they belong to the user who connects. A copy that the service made by accident always does. */
  readonly isOwn: boolean;
}

const TABLE_SETS = `SELECT n.nspname AS schema, pg_get_userbyid(c.relowner) IN (current_user, session_user) AS "isOwn"
  FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
  WHERE c.relname = 'qnetd_instances' AND c.relkind = 'r' ORDER BY 1`;

/** The source is `client` if the URL has `options=-c search_path=…`. */
const SEARCH_PATH = `SELECT current_schema() AS first, source = 'client' AS "isInUrl"
  FROM pg_catalog.pg_settings WHERE name = 'search_path'`;

/**
 * Finds the schema of this installation. A URL that names one decides, so that several installations can share a database. Otherwise it is
 * the one that has the tables, and before the first start the first on the user's search path.
 * @throws SchemaUnclear if there is a second set of tables, or no schema to create them in
 */
export const findSchema = async (url: string): Promise<string> => {
  await using client = await connect(
    { connectionString: url },
    { schema: null, statementMs: STATEMENT_MS, isDurable: true },
  );
  const [path] = (await client.query<{ first: string | null; isInUrl: boolean }>(SEARCH_PATH)).rows;
  const first = path?.first ?? null;
  const named = (await namedSchema(client, url)) ?? (path?.isInUrl ? first : null);
  const { rows: sets } = await client.query<TableSet>(TABLE_SETS);
  const isCandidate = ({ schema, isOwn }: TableSet): boolean =>
    named === null ? isOwn || schema === first : schema === named || (isOwn && schema === QUEUE_SCHEMA);
  const candidates = sets.filter(isCandidate).map(({ schema }) => schema);
  if (candidates.length > 1 || candidates.includes(QUEUE_SCHEMA))
    throw new SchemaUnclear(await describeCopies(client, candidates));
  const schema = named ?? candidates[0] ?? first;
  if (schema === null)
    throw new SchemaUnclear(
      'No schema on the search path of the database user exists. Create one, and add schema=NAME to DATABASE_URL.',
    );
  return schema;
};

const namedSchema = async (client: Client, url: string): Promise<string | null> => {
  const schema = URL.parse(url)?.searchParams.get('schema') ?? null;
  if (schema === null) return null;
  const { rows } = await client.query('SELECT 1 FROM pg_catalog.pg_namespace WHERE nspname = $1', [schema]);
  if (rows.length > 0) return schema;
  throw new SchemaUnclear(
    `DATABASE_URL names the schema ${quoted(schema)}, which does not exist. Correct the name, or run: CREATE SCHEMA ${quoted(schema)};`,
  );
};

const describeCopies = async (client: Client, schemas: readonly string[]): Promise<string> => {
  const lines = [
    schemas.length > 1
      ? "This database has more than one set of Umpire's tables, and Umpire does not guess which one to use:"
      : "Umpire's tables are in the schema of its queue:",
  ];
  for (const schema of schemas) lines.push(`  schema ${quoted(schema)}: ${await contentsOf(client, schema)}`);
  lines.push('Nothing was changed. Stop all processes of this installation, then:');
  if (schemas.includes(QUEUE_SCHEMA))
    lines.push(
      `  Move the set out of the queue's schema, which is created again: ALTER SCHEMA ${QUEUE_SCHEMA} RENAME TO umpire_copy;`,
    );
  const choices = schemas.map(
    (schema) => `schema=${encodeURIComponent(schema === QUEUE_SCHEMA ? 'umpire_copy' : schema)}`,
  );
  lines.push(
    `  Name the set to use in the query of DATABASE_URL (after "?" or "&"): ${choices.join(' or ')}`,
    'Any other set is then left alone. Rows that exist only there are not merged.',
  );
  return lines.join('\n');
};

const contentsOf = async (client: Client, schema: string): Promise<string> => {
  const countOf = (table: string): string => `(SELECT COUNT(*) FROM ${quoted(schema)}.${table}) AS ${table}`;
  const sql = `SELECT ${countOf('customers')}, ${countOf('clusters')}, ${countOf('arbiters')},
    (SELECT MAX(at) FROM ${quoted(schema)}.audit_events) AS last`;
  try {
    const { customers, clusters, arbiters, last } =
      (await client.query<Record<string, string | null>>(sql)).rows[0] ?? {};
    const event = last ? iso(instant(Number(last))) : 'none';
    return `customers: ${customers}, clusters: ${clusters}, arbiters: ${arbiters}, last audit event: ${event}`;
  } catch (failure) {
    return `cannot be read (${failure instanceof Error ? failure.message : 'no answer'})`;
  }
};

/** Connects one client to the tables of this installation, without a time limit: it is for reading or writing all of them. */
export const connectToTables = async (url: string, config: ClientConfig = {}): Promise<Client & AsyncDisposable> =>
  connect({ connectionString: url, ...config }, { schema: await findSchema(url), statementMs: 0, isDurable: true });

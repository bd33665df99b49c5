import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { flag, optional, text } from './schema-words.ts';

const COLUMNS = [
  ['alerts', optional(text('customer_note'))],
  ['incidents', optional(text('customer_note'))],
  ['maintenance_windows', optional(flag('by_customer'))],
  ['rotation_schedules', optional(flag('by_customer'))],
] as const;

/** The columns that can have a copy of the finding `service_frozen`. All but the last hold JSON. */
const WITH_FINDINGS = [
  ['jobs', 'finding'],
  ['job_steps', 'finding'],
  ['job_events', 'data'],
  ['approvals', 'finding'],
  ['onboardings', 'progress'],
  ['campaigns', 'stopped_because'],
  ['campaign_members', 'finding'],
  ['renewals', 'finding'],
  ['alerts', 'findings'],
  ['notices', 'data'],
  ['notices', 'text'],
] as const;

type Replacement = readonly [from: string, to: string];

/** How the releases have quoted a reason: in the finding's sentence, which was reworded once, and in its parameters. */
const quotesOf = (reason: string, isJson: boolean): Replacement[] => {
  const written = isJson ? JSON.stringify(reason).slice(1, -1) : reason;
  return [
    ...['frozen', 'freeze began', 'in force'].map((words): Replacement => [`${words} (${written})`, words]),
    [`{"reason":"${written}","steps":`, '{"steps":'],
  ];
};

const removeFromRows = async ({ manager }: QueryRunner, reason: string): Promise<void> => {
  for (const [table, column] of WITH_FINDINGS) {
    const quotes = quotesOf(reason, column !== 'text');
    const replaced = quotes.reduce<string>((sql, _, at) => `REPLACE(${sql}, :from${at}, :to${at})`, column);
    const values = quotes.flatMap(([from, to], at): [string, string][] => [
      [`from${at}`, from],
      [`to${at}`, to],
    ]);
    const sql = `UPDATE ${table} SET ${column} = ${replaced} WHERE ${column} LIKE '%freeze%'`;
    await manager.query(...manager.dataSource.driver.escapeQueryWithParameters(sql, Object.fromEntries(values)));
  }
};

/** The events of old jobs are compressed. Only a job that was under way when the freeze began can quote it. */
const removeFromArchives = async (runner: QueryRunner, reason: string, at: number): Promise<void> => {
  const archives = await runner.manager.query<{ job_id: string; events: string }[]>(
    `SELECT job_id, events FROM job_archives WHERE job_id IN (SELECT id FROM jobs WHERE created_at <= ${at} AND ended_at >= ${at})`,
  );
  for (const { job_id: jobId, events } of archives) {
    const stored = brotliDecompressSync(Buffer.from(events, 'base64')).toString();
    const cleaned = quotesOf(reason, true).reduce((json, [from, to]) => json.replaceAll(from, to), stored);
    const packed = brotliCompressSync(cleaned, { params: { [constants.BROTLI_PARAM_QUALITY]: 5 } }).toString('base64');
    await runner.query(`UPDATE job_archives SET events = '${packed}' WHERE job_id = '${jobId}'`);
  }
};

/**
 * Keeps a customer's words apart from the provider's. What is already stored counts as the provider's. The reason for a change freeze
 * leaves the stored findings, which customers read, and stays in the audit log.
 */
export class OwnWords1764000117000 implements MigrationInterface {
  name = 'OwnWords1764000117000';

  async up(runner: QueryRunner): Promise<void> {
    for (const [table, column] of COLUMNS) await runner.addColumn(table, new TableColumn(column));
    const freezes = await runner.manager.query<{ at: number | string; data: string }[]>(
      `SELECT at, data FROM audit_events WHERE kind = 'freeze.set'`,
    );
    const reasonIn = ({ data }: { data: string }): string => (JSON.parse(data) as { reason: string }).reason;
    for (const reason of new Set(freezes.map(reasonIn))) await removeFromRows(runner, reason);
    for (const freeze of freezes) await removeFromArchives(runner, reasonIn(freeze), Number(freeze.at));
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const [table, { name }] of COLUMNS) await runner.dropColumn(table, name);
  }
}

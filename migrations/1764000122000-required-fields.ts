import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { filled, rewriteJson } from './json-rows.ts';
import { flag, id } from './schema-words.ts';

/** Only these jobs still run or undo steps. */
const UNFINISHED = `state IN ('queued', 'running', 'frozen')`;

/** What a missing field has meant in the input of each step. */
const INPUTS: Readonly<Record<string, object>> = {
  'record-offboarding': { unrecordedIds: [], presentIds: [] },
  'start-qnetd': { wasOurs: false, wasSetUp: false, quietStock: false, address: '' },
  'stop-instance': { wasStopped: false, quietStock: false, address: '' },
  'reach-standby': { firewalled: false },
};

const DIRECT = { via: null };

const COLUMNS = [
  ['job_steps', flag('lasting')],
  ['idempotent_answers', id('made_id')],
] as const;

/** A plan, or the input of a step. */
interface WithHosts {
  readonly nodes?: readonly object[];
  readonly otherHost?: object;
}

const withRoutes = ({ nodes, otherHost }: WithHosts): WithHosts => ({
  nodes: nodes?.map((node) => filled(node, 'confirmedKey' in node ? { ...DIRECT, chosenBy: 'provider' } : DIRECT)),
  otherHost: otherHost && filled(otherHost, DIRECT),
});

const fillJobs = async (runner: QueryRunner): Promise<void> => {
  const steps = {
    table: 'job_steps',
    keys: ['job_id', 'position'],
    column: 'input',
    where: `job_id IN (SELECT id FROM jobs WHERE ${UNFINISHED})`,
  };
  await rewriteJson<WithHosts>(runner, steps, (input, { name }) =>
    name === 'record-nodes' ? { ...input, ...withRoutes(input) } : filled(input, INPUTS[String(name)] ?? {}),
  );
  await rewriteJson<WithHosts>(runner, { table: 'jobs', column: 'plan', where: UNFINISHED }, (plan) => ({
    ...plan,
    ...withRoutes(plan),
  }));
  // The reason for the undo was not kept, so the job ends with the finding that has frozen it.
  const undoing = `${UNFINISHED} AND direction = 'backward' AND NOT cancel_requested`;
  type Finding = { code: string; subject: string; message: string; params: object };
  await rewriteJson<Finding>(runner, { table: 'jobs', column: 'finding', where: undoing }, (finding) => {
    const { code, subject, message, params } = finding;
    const reason = { reason: code, reasonSubject: subject, reasonMessage: message };
    return code === 'job_frozen' ? { ...finding, params: filled(params, reason) } : finding;
  });
};

/** On PostgreSQL, TypeORM would drop a varchar column with its values, and add it again. */
const setNullable = async (runner: QueryRunner, isNullable: boolean): Promise<void> => {
  for (const [table, column] of COLUMNS)
    await (runner.connection.options.type === 'postgres'
      ? runner.query(`ALTER TABLE ${table} ALTER COLUMN ${column.name} ${isNullable ? 'DROP' : 'SET'} NOT NULL`)
      : runner.changeColumn(table, column.name, new TableColumn({ ...column, isNullable })));
};

/** Gives rows the fields that were added after they were stored. */
export class RequiredFields1764000122000 implements MigrationInterface {
  name = 'RequiredFields1764000122000';

  async up(runner: QueryRunner): Promise<void> {
    await fillJobs(runner);
    await rewriteJson<{ stopAt?: object }[]>(runner, { table: 'qnetd_instances', column: 'former_hosts' }, (hosts) =>
      hosts.map((host) => ({ ...host, stopAt: host.stopAt && filled(host.stopAt, DIRECT) })),
    );
    await rewriteJson<object>(runner, { table: 'onboardings', column: 'given' }, (given) =>
      filled(given, { restricted: false }),
    );
    await rewriteJson<object[]>(
      runner,
      { table: 'conformance_results', keys: ['subject_id'], column: 'checks' },
      (checks) => checks.map((check) => filled(check, { action: null, unjudged: 0 })),
    );
    await rewriteJson<object>(runner, { table: 'notices', column: 'data', where: `event LIKE 'incident.%'` }, (data) =>
      filled(data, { clearedAt: null }),
    );
    await runner.query('UPDATE job_steps SET lasting = FALSE WHERE lasting IS NULL');
    // No request finds these any more, because their keys were stored in another form.
    await runner.query('DELETE FROM idempotent_answers WHERE made_id IS NULL');
    await setNullable(runner, false);
  }

  /** The new fields are valid in every version. */
  async down(runner: QueryRunner): Promise<void> {
    await setNullable(runner, true);
  }
}

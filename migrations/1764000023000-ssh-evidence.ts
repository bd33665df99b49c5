import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { optional, text, word } from './schema-words.ts';

const OF_COMMANDS = ['script_sha256', 'stdout_sha256', 'stderr_sha256'];

/** Evidence of what a job did on hosts: requester, login, script and result. Existing jobs have none. */
export class SshEvidence1764000023000 implements MigrationInterface {
  name = 'SshEvidence1764000023000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.addColumn('jobs', new TableColumn(optional(text('asked_by'))));
    for (const column of OF_COMMANDS)
      await runner.addColumn('transcript_entries', new TableColumn(optional(word(column))));
    await runner.addColumn('transcript_entries', new TableColumn(optional(text('login'))));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('transcript_entries', 'login');
    for (const column of OF_COMMANDS.toReversed()) await runner.dropColumn('transcript_entries', column);
    await runner.dropColumn('jobs', 'asked_by');
  }
}

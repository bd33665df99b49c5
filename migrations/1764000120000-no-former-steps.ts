import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Up to 0.3, a job could also write corosync.conf under a timer that starts the device again, possibly at the wrong qnetd. */
const UNFINISHED = `
  SELECT DISTINCT j.id, j.kind, j.state FROM jobs j JOIN job_steps s ON s.job_id = j.id
  WHERE j.state IN ('queued', 'running', 'frozen')
    AND (s.name IN ('guard-devices', 'hand-over', 'join-instance', 'remove-draft')
      OR (s.name = 'guard-config' AND s.input LIKE '%"device":"returns"%'))
  ORDER BY j.id`;

/** From here on, no unfinished job has a step that only the versions up to 1.2.0 can run or undo. It changes no row. */
export class NoFormerSteps1764000120000 implements MigrationInterface {
  name = 'NoFormerSteps1764000120000';

  async obstacle(runner: QueryRunner): Promise<string | null> {
    if (!(await runner.hasTable('job_steps'))) return null;
    const jobs = (await runner.query(UNFINISHED)) as { id: string; kind: string; state: string }[];
    if (jobs.length === 0) return null;
    return [
      'These jobs are unfinished, and have steps that this version can neither run nor undo:',
      ...jobs.map(({ id, kind, state }) => `  ${id}  ${kind}, ${state}`),
      'The database was not changed. Run the version that you had, or 1.2.0, on it until they have ended.',
      'There, "umpire jobs --state frozen" says how to end a frozen job. Then upgrade again.',
    ].join('\n');
  }

  async up(): Promise<void> {}

  async down(): Promise<void> {}
}

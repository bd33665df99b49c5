import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { word } from './schema-words.ts';

/** Gives each report the time zone of its period. Until now, all periods were those of UTC. */
export class ReportZones1764000124000 implements MigrationInterface {
  name = 'ReportZones1764000124000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.addColumn('reports', new TableColumn({ ...word('time_zone'), default: "'UTC'" }));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('reports', 'time_zone');
  }
}

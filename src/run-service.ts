import 'reflect-metadata';
import { DatabaseLost } from './backups/refuse-fresh-start.ts';
import { createApp, type Umpire } from './create-app.ts';
import { EXIT_BAD_CONFIGURATION, readConfig, type Config } from './platform/config/config.ts';
import { KekFileUnusable } from './platform/config/kek-file.ts';
import { DirectoryInUse } from './platform/database/directory-lock.ts';
import { MigrationRefused } from './platform/database/open-database.ts';
import { SchemaUnclear } from './platform/database/postgres-schema.ts';
import { openLog } from './platform/log/log.ts';
import { notifyReady } from './platform/systemd/notify-ready.ts';

/** sysexits(3): EX_TEMPFAIL, "the user is invited to retry the operation at a later time". */
const EXIT_TRY_LATER = 75;
/** sysexits(3): EX_SOFTWARE. */
const EXIT_FAULT = 70;
/** A longer shutdown is cut off, and the next start finishes the work. Service managers usually wait 30 s. */
const SHUTDOWN_MS = 28_000;

const say = (line: string): void => void process.stdout.write(`${line}\n`);
const complain = (line: string): void => void process.stderr.write(`${line}\n`);

export const runService = async (): Promise<void> => {
  const read = readConfig(process.env);
  if (!read.ok) {
    for (const problem of read.problems) complain(problem);
    process.exitCode = EXIT_BAD_CONFIGURATION;
    return;
  }
  for (const warning of read.warnings) complain(warning);
  try {
    await run(read.config);
  } catch (thrown) {
    process.exitCode = exitCodeOf(thrown);
  }
};

const run = async (config: Config): Promise<void> => {
  const log = openLog();
  const umpire = await createApp(config, { log });
  if (umpire.madeToken !== null) say(`admin token, shown this once: ${umpire.madeToken.reveal()}`);
  const address = await umpire.listen().catch(async (thrown: unknown) => {
    await umpire.close();
    throw thrown;
  });
  endOnSignal(umpire, () => log.flushSync());
  say(`listening on ${address}`);
  await notifyReady().catch((thrown: Error) => complain(`systemd could not be notified: ${thrown.message}`));
};

const endOnSignal = (umpire: Umpire, flush: () => void): void => {
  let isEnding = false;
  const end = async (): Promise<void> => {
    // Under `umpire serve`, Ctrl-C arrives twice: from the terminal, and passed on.
    if (isEnding) return;
    isEnding = true;
    setTimeout(() => {
      complain('the shutdown took too long and was cut off; the next start continues the unfinished work');
      process.exit(0);
    }, SHUTDOWN_MS).unref();
    await umpire.close();
    flush();
    process.exit(0);
  };
  for (const signal of ['SIGTERM', 'SIGINT'] as const) process.on(signal, () => void end());
  // `umpire serve` cannot pass on a kill -9.
  if (process.argv.includes('--stop-with-input')) process.stdin.on('end', () => void end()).resume();
};

const exitCodeOf = (thrown: unknown): number => {
  complain(thrown instanceof Error ? thrown.message : 'Umpire could not start');
  // systemd then tries again, so Umpire starts by itself once a late disk is mounted.
  if (thrown instanceof DirectoryInUse || thrown instanceof DatabaseLost) return EXIT_TRY_LATER;
  const needsPerson = [KekFileUnusable, MigrationRefused, SchemaUnclear].some((kind) => thrown instanceof kind);
  return needsPerson ? EXIT_BAD_CONFIGURATION : EXIT_FAULT;
};

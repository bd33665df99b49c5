import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { accessSync, chownSync, constants, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { it } from 'vitest';

const PACKAGES = '/usr/lib/postgresql';
const START_MS = 100_000;

export const POSTGRES_MISSING = 'PostgreSQL is not installed (Debian: apt install postgresql)';

/** The folder with initdb and postgres of the newest version that is installed, or null. */
export const findPostgres = (): string | null => {
  const versions = installed().sort((a, b) => Number(b) - Number(a));
  return versions.map((version) => join(PACKAGES, version, 'bin')).find(isComplete) ?? null;
};

const installed = (): string[] => {
  try {
    return readdirSync(PACKAGES);
  } catch {
    return [];
  }
};

const isComplete = (folder: string): boolean => {
  try {
    for (const program of ['initdb', 'postgres']) accessSync(join(folder, program), constants.X_OK);
    return true;
  } catch {
    return false;
  }
};

/** PostgreSQL refuses to run as root, so it then runs as the first of these users that exists. */
export const unprivileged = (): { uid?: number; gid?: number } => {
  if (process.getuid?.() !== 0) return {};
  const users = readFileSync('/etc/passwd', 'utf8')
    .split('\n')
    .map((line) => line.split(':'));
  const user = users.find(([name]) => name === 'postgres') ?? users.find(([name]) => name === 'nobody');
  return { uid: Number(user?.[2]), gid: Number(user?.[3]) };
};

/** A real PostgreSQL on a unix socket in a directory of its own. */
export class PostgresServer {
  readonly folder: string;
  /** null if another process starts and stops it. */
  readonly #spawn: (() => ChildProcess) | null;
  #process: ChildProcess | undefined;
  readonly #created: string[] = [];

  private constructor(folder: string, spawnServer: (() => ChildProcess) | null) {
    this.folder = folder;
    this.#spawn = spawnServer;
  }

  /** A running server with its socket in this folder. */
  static running(folder: string): PostgresServer {
    return new PostgresServer(folder, null);
  }

  /**
   * Starts a server; throws if PostgreSQL is not installed.
   * @param durable whether it syncs to disk as in production; test data usually need not survive a crash
   */
  static async start({ durable = false } = {}): Promise<PostgresServer> {
    const programs = findPostgres();
    if (programs === null) throw new Error(POSTGRES_MISSING);
    const who = unprivileged();
    const folder = mkdtempSync(join(tmpdir(), 'umpire-postgres-'));
    if (who.uid !== undefined && who.gid !== undefined) chownSync(folder, who.uid, who.gid);
    const data = join(folder, 'data');
    const options = ['-D', data, '-U', 'umpire', '--auth=trust', '--no-sync', '--encoding=UTF8', '--locale=C.UTF-8'];
    execFileSync(join(programs, 'initdb'), options, { ...who, cwd: folder, stdio: 'ignore' });
    // A test run leaves a thousand small databases, and autovacuum would visit each one every minute.
    const hasty = durable ? [] : ['fsync=off', 'full_page_writes=off', 'autovacuum=off'];
    const settings = ['listen_addresses=', 'max_connections=300', ...hasty];
    const args = ['-D', data, '-k', folder, ...settings.flatMap((setting) => ['-c', setting])];
    const started = new PostgresServer(folder, () =>
      spawn(join(programs, 'postgres'), args, { ...who, cwd: folder, stdio: 'ignore' }),
    );
    await started.restart();
    return started;
  }

  /**
   * Creates a database and returns its `DATABASE_URL`.
   * @param template the database to copy; by default it is empty
   */
  createDatabase(template = 'template1'): string {
    const name = `test_${randomBytes(8).toString('hex')}`;
    this.sql('postgres', `CREATE DATABASE ${name} TEMPLATE ${template}`);
    this.#created.push(name);
    return this.urlOf(name);
  }

  /** Each takes 10 MB, and a run creates hundreds. */
  dropCreatedDatabases(): void {
    for (const name of this.#created.splice(0)) this.sql('postgres', `DROP DATABASE ${name} WITH (FORCE)`);
  }

  urlOf(database: string): string {
    return `postgres://umpire@localhost/${database}?host=${this.folder}`;
  }

  /** Runs a statement as an operator would. */
  sql(database: string, statement: string): string {
    const options = ['-h', this.folder, '-U', 'umpire', '-d', database, '-At', '-c', statement];
    // The real binary: Debian's `psql` is a wrapper script that takes longer than the statement.
    return execFileSync(join(findPostgres() ?? '', 'psql'), options, { encoding: 'utf8' }).trim();
  }

  /** Stops the server and removes its data. */
  async stop(): Promise<void> {
    if (this.#spawn === null) return;
    await this.halt();
    rmSync(this.folder, { recursive: true, force: true });
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  /** Stops the server and keeps its data. @param signal postgres(1): SIGQUIT is like a crash, SIGINT tells the clients first */
  async halt(signal: 'SIGQUIT' | 'SIGINT' = 'SIGQUIT'): Promise<void> {
    if (this.#process?.exitCode !== null || this.#process.signalCode !== null) return;
    const ended = once(this.#process, 'exit');
    this.#process.kill(signal);
    await ended;
  }

  async restart(): Promise<void> {
    await this.halt();
    this.#process = this.#spawn?.();
    await this.#answering(findPostgres() ?? '');
  }

  async #answering(programs: string): Promise<void> {
    const deadline = performance.now() + START_MS;
    while (performance.now() < deadline) {
      try {
        execFileSync(join(programs, 'pg_isready'), ['-h', this.folder], { stdio: 'ignore' });
        return;
      } catch {
        await sleep(50);
      }
    }
    throw new Error(`PostgreSQL did not answer within ${START_MS} ms`);
  }
}

/** Runs tests on PostgreSQL. If it is missing they are skipped with the reason, except in CI, where they fail. */
export const onPostgres = (guarantees: () => void): void => {
  if (findPostgres() !== null) guarantees();
  else if (process.env['CI'] === undefined) it.skip(`skipped: ${POSTGRES_MISSING}`, () => undefined);
  else {
    it('is tested against a real server', () => {
      throw new Error(POSTGRES_MISSING);
    });
  }
};

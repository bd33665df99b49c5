import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { vi } from 'vitest';
import { unprivileged, type PostgresServer } from './postgres-server.ts';

const PORTS = { session: 6432, transaction: 6433 } as const;

export interface PgBouncer extends AsyncDisposable {
  /** The same database, through the pooler. */
  urlOf(direct: string): string;
}

/** A real PgBouncer on a unix socket beside the server's. @param more lines of its configuration */
export const startPgBouncer = async (
  { folder }: PostgresServer,
  mode: keyof typeof PORTS,
  more: readonly string[] = [],
): Promise<PgBouncer> => {
  const port = PORTS[mode];
  const file = join(folder, `pgbouncer-${mode}.ini`);
  const settings = [`unix_socket_dir = ${folder}`, `listen_port = ${port}`, 'auth_type = any', `pool_mode = ${mode}`];
  writeFileSync(
    file,
    ['[databases]', `* = host=${folder} user=umpire`, '[pgbouncer]', ...settings, ...more, ''].join('\n'),
  );
  const env = { PATH: `${process.env['PATH'] ?? ''}:/usr/sbin` };
  const pooler = spawn('pgbouncer', [file], { ...unprivileged(), cwd: folder, env, stdio: 'ignore' });
  await once(pooler, 'spawn');
  const socket = join(folder, `.s.PGSQL.${port}`);
  await vi.waitUntil(() => existsSync(socket), { timeout: 100_000 });
  return {
    urlOf: (direct) => `${direct}&port=${port}`,
    [Symbol.asyncDispose]: async () => {
      pooler.kill('SIGKILL');
      await once(pooler, 'exit');
      rmSync(socket);
    },
  };
};

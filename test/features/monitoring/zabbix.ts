import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { inject, vi } from 'vitest';
import { freePort } from '../../machine/free-port.ts';
import { findPostgres, PostgresServer } from '../../unit/platform/postgres-server.ts';

const FRONTEND = '/usr/share/zabbix';
const SQL = '/usr/share/zabbix-server-pgsql';
const DATABASE = 'zabbix';
/** Without the proxies of the machine. */
const env = { PATH: `${process.env['PATH']}:/usr/sbin` };

/** The host that Zabbix comes with would ask an agent on this machine. */
const WITHOUT_OWN_HOST = 'UPDATE hosts SET status = 1 WHERE status = 0;';

const createDatabase = (postgres: PostgresServer): void => {
  postgres.sql('postgres', `CREATE DATABASE ${DATABASE}`);
  const parts = ['schema', 'images', 'data'].map((name) => gunzipSync(readFileSync(join(SQL, `${name}.sql.gz`))));
  const input = Buffer.concat([...parts, Buffer.from(WITHOUT_OWN_HOST)]);
  const options = ['-h', postgres.folder, '-U', 'umpire', '-d', DATABASE, '-q', '-v', 'ON_ERROR_STOP=1'];
  execFileSync(join(findPostgres() ?? '', 'psql'), options, { input });
};

const startServer = (folder: string, postgres: PostgresServer, port: number): ChildProcess => {
  const unused = ['Pingers', 'Discoverers', 'HTTPPollers', 'ProxyPollers', 'ODBCPollers'];
  const single = ['Pollers', 'Trappers', 'Preprocessors', 'HistoryPollers', 'Alerters', 'DBSyncers', 'LLDProcessors'];
  const settings = [
    ...['ListenIP=127.0.0.1', `ListenPort=${port}`, 'AllowRoot=1', 'CacheUpdateFrequency=2'],
    ...[`LogFile=${folder}/server.log`, `PidFile=${folder}/server.pid`, `SocketDir=${folder}`],
    ...[`DBHost=${postgres.folder}`, `DBName=${DATABASE}`, 'DBUser=umpire', 'AllowUnsupportedDBVersions=1'],
    ...unused.map((name) => `Start${name}=0`),
    ...single.map((name) => `Start${name}=1`),
  ];
  writeFileSync(join(folder, 'server.conf'), `${settings.join('\n')}\n`);
  return spawn('zabbix_server', ['--foreground', '--config', join(folder, 'server.conf')], { env, stdio: 'ignore' });
};

/** Only the frontend can import a template. Debian's reads its settings from /etc, so it gets a copy of that class with another path. */
const startFrontend = (folder: string, postgres: PostgresServer, serverPort: number, port: number): ChildProcess => {
  const database = { TYPE: 'POSTGRESQL', SERVER: postgres.folder, DATABASE, USER: 'umpire', PASSWORD: '' };
  const settings = [
    ...Object.entries(database).map(([name, value]) => `$DB['${name}'] = '${value}';`),
    `$ZBX_SERVER = '127.0.0.1'; $ZBX_SERVER_PORT = '${serverPort}';`,
  ];
  writeFileSync(join(folder, 'zabbix.conf.php'), `<?php\n${settings.join('\n')}\n`);
  const original = readFileSync(join(FRONTEND, 'include/classes/core/CConfigFile.php'), 'utf8');
  writeFileSync(join(folder, 'CConfigFile.php'), original.replace('/etc/zabbix', folder));
  const options = ['-d', `auto_prepend_file=${folder}/CConfigFile.php`, '-d', 'max_execution_time=0'];
  return spawn('php', [...options, '-S', `127.0.0.1:${port}`, '-t', FRONTEND], { env, stdio: 'ignore' });
};

const stop = async (child: ChildProcess): Promise<void> => {
  if (child.exitCode !== null || child.signalCode !== null) return;
  child.kill();
  await once(child, 'exit');
};

export interface Zabbix extends AsyncDisposable {
  call<Result>(method: string, params: object): Promise<Result>;
}

/** Debian's Zabbix server and its API on loopback, with a database of their own. */
export const startZabbix = async (): Promise<Zabbix> => {
  await using stack = new AsyncDisposableStack();
  const folder = stack.adopt(mkdtempSync(join(tmpdir(), 'zabbix-')), (made) => rmSync(made, { recursive: true }));
  const postgres = PostgresServer.running(inject('postgresFolder') ?? '');
  createDatabase(postgres);
  stack.defer(() => void postgres.sql('postgres', `DROP DATABASE ${DATABASE} WITH (FORCE)`));
  const [serverPort, port] = [await freePort(), await freePort()];
  stack.adopt(startServer(folder, postgres, serverPort), stop);
  stack.adopt(startFrontend(folder, postgres, serverPort, port), stop);
  const send = async <Result>(method: string, params: object, auth?: string): Promise<Result> => {
    const response = await fetch(`http://127.0.0.1:${port}/api_jsonrpc.php`, {
      method: 'POST',
      headers: { 'content-type': 'application/json-rpc' },
      body: JSON.stringify({ jsonrpc: '2.0', id: 1, method, params, auth }),
    });
    const { result, error } = (await response.json()) as { result: Result; error?: object };
    if (error) throw new Error(`${method}: ${JSON.stringify(error)}`);
    return result;
  };
  await vi.waitFor(() => send('apiinfo.version', {}), { timeout: 120_000, interval: 500 });
  // The first user of every new Zabbix.
  const auth = await send<string>('user.login', { username: 'Admin', password: 'zabbix' });
  const started = stack.move();
  return { call: (method, params) => send(method, params, auth), [Symbol.asyncDispose]: () => started.disposeAsync() };
};

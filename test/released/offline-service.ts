import { fork, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { Agent, get, type IncomingMessage, type RequestOptions } from 'node:http';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { COMPILE_CACHE } from '../machine/build.ts';
import { QUICK_START } from '../machine/node.ts';
import { answerOf, type Answer } from './answer.ts';

/** Recorded data knows this token, so that the service keeps it when it starts. */
export const ADMIN_TOKEN = 'the-admin-token-of-all-recorded-data-directories';
const ANSWER_MS = 60_000;

export interface OfflineOptions {
  /** The built service's `main.js`. */
  readonly main: string;
  readonly dataDirectory: string;
  /** Where the service's clock stands still, in milliseconds since 1970. Old data would otherwise expire. */
  readonly time: number;
  /** PostgreSQL on a unix socket; without it the service uses the SQLite file in the data directory. */
  readonly databaseUrl?: string | undefined;
}

/** For a non-root user, the network namespace needs a user namespace around it. */
const UNSHARE = process.getuid?.() === 0 ? ['--net'] : ['--map-root-user', '--net'];

export const canRunOffline = (): boolean => spawnSync('unshare', [...UNSHARE, 'true']).status === 0;

export interface OfflineService extends AsyncDisposable {
  readonly socketPath: string;
  ask(path: string): Promise<Answer>;
}

/**
 * Starts the built service in a network namespace without any interface. Recorded data contains addresses of hosts, webhooks and
 * mail servers, and the service contacts them as soon as it runs. It answers on a unix socket in its data directory.
 */
export const startOffline = async (options: OfflineOptions): Promise<OfflineService> => {
  const { main, dataDirectory, time, databaseUrl } = options;
  const socketPath = join(dataDirectory, 'http.sock');
  const service = fork(join(import.meta.dirname, 'serve.ts'), [main, String(time), socketPath], {
    execPath: 'unshare',
    execArgv: [...UNSHARE, process.execPath, ...QUICK_START],
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    env: {
      PATH: process.env['PATH'],
      NODE_COMPILE_CACHE: COMPILE_CACHE,
      UMPIRE_DATA: dataDirectory,
      UMPIRE_ADMIN_TOKEN: ADMIN_TOKEN,
      UMPIRE_ARBITER_TESTS_CRON: 'off',
      UMPIRE_RATE_LIMIT_PER_MINUTE: '1000000',
      ...(databaseUrl === undefined ? {} : { DATABASE_URL: databaseUrl }),
    },
  });
  let log = '';
  service.stderr?.setEncoding('utf8').on('data', (text: string) => (log += text));
  const ended = once(service, 'exit');
  const isListening = await Promise.race([
    once(service, 'message').then(() => true),
    once(service, 'close').then(() => false),
  ]);
  if (!isListening) throw new Error(`The service does not start on this data:\n${log}`);
  const agent = new Agent({ keepAlive: true, maxSockets: 8 });
  return {
    socketPath,
    ask: (path) => ask({ socketPath, path, agent }),
    [Symbol.asyncDispose]: async () => {
      agent.destroy();
      service.disconnect();
      await ended;
    },
  };
};

const ask = async (to: RequestOptions): Promise<Answer> => {
  const signal = AbortSignal.timeout(ANSWER_MS);
  const request = get({ ...to, signal, headers: { authorization: `Bearer ${ADMIN_TOKEN}` } });
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  return answerOf(response, await buffer(response));
};

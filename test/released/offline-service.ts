import { fork, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { rmSync, writeFileSync } from 'node:fs';
import { Agent, get, type IncomingMessage, type RequestOptions } from 'node:http';
import { connect, createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { COMPILE_CACHE } from '../machine/build.ts';
import { QUICK_START } from '../machine/node.ts';
import { answerOf, type Answer } from './answer.ts';

/** Recorded data knows this token, so that the service keeps it when it starts. */
export const ADMIN_TOKEN = 'the-admin-token-of-all-recorded-data-directories';
const ANSWER_MS = 60_000;
const RECEIVER_PORT = '8099';
/** In the network namespace of a service with a worker. */
export const RECEIVER_URL = `http://127.0.0.1:${RECEIVER_PORT}/`;

export interface OfflineOptions {
  /** The built service's `main.js`. */
  readonly main: string;
  readonly dataDirectory: string;
  /** Where the service's clock stands still, in milliseconds since 1970. Old data would otherwise expire. */
  readonly time: number;
  /** PostgreSQL on a unix socket; without it the service uses the SQLite file in the data directory. */
  readonly databaseUrl?: string | undefined;
  /** A worker changes what is stored. */
  readonly hasWorker?: boolean;
}

/** For a non-root user, the network namespace needs a user namespace around it. */
const UNSHARE = process.getuid?.() === 0 ? ['--net'] : ['--map-root-user', '--net'];

export const canRunOffline = (): boolean => spawnSync('unshare', [...UNSHARE, 'true']).status === 0;

export interface OfflineService extends AsyncDisposable {
  readonly socketPath: string;
  /** What `RECEIVER_URL` has got, one body on each line. */
  readonly eventsFile: string;
  ask(path: string): Promise<Answer>;
  /** Advances the clock, and waits until the worker has done what is due. */
  work(ms: number): Promise<void>;
}

/**
 * Starts the built service in a network namespace that leads nowhere. Recorded data contains addresses of hosts, webhooks and
 * mail servers, and the service contacts them as soon as it runs. It answers on a unix socket in its data directory.
 */
export const startOffline = async (options: OfflineOptions): Promise<OfflineService> => {
  const { main, dataDirectory, time, databaseUrl, hasWorker } = options;
  const socketPath = join(dataDirectory, 'http.sock');
  const eventsFile = join(dataDirectory, 'events.jsonl');
  rmSync(socketPath, { force: true });
  if (hasWorker) writeFileSync(eventsFile, '');
  const args = [main, String(time), socketPath, ...(hasWorker ? [eventsFile, RECEIVER_PORT] : [])];
  const service = fork(join(import.meta.dirname, 'serve.ts'), args, {
    execPath: 'unshare',
    execArgv: [...UNSHARE, process.execPath, ...QUICK_START],
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    env: {
      PATH: process.env['PATH'],
      NODE_COMPILE_CACHE: COMPILE_CACHE,
      UMPIRE_DATA: dataDirectory,
      UMPIRE_ADMIN_TOKEN: ADMIN_TOKEN,
      UMPIRE_ARBITER_TESTS_CRON: 'off',
      UMPIRE_WEBHOOK_ALLOW: '127.0.0.1/32',
      UMPIRE_START_FROZEN: 'no',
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
    eventsFile,
    ask: (path) => ask({ socketPath, path, agent }),
    work: async (ms) => {
      service.send(ms);
      await once(service, 'message');
    },
    [Symbol.asyncDispose]: async () => {
      agent.destroy();
      service.disconnect();
      await ended;
    },
  };
};

/** The command needs a port, and the service has only its unix socket. */
export const onLoopback = async ({ socketPath }: OfflineService): Promise<{ readonly url: string } & Disposable> => {
  const server = createServer((socket) => pipeline(socket, connect(socketPath), socket, () => undefined));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    [Symbol.dispose]: () => void server.close(),
  };
};

const ask = async (to: RequestOptions): Promise<Answer> => {
  const signal = AbortSignal.timeout(ANSWER_MS);
  const request = get({ ...to, signal, headers: { authorization: `Bearer ${ADMIN_TOKEN}` } });
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  return answerOf(response, await buffer(response));
};

import type { AddressInfo } from 'node:net';
import { NestFactory } from '@nestjs/core';
import type { NestExpressApplication } from '@nestjs/platform-express';
import type { DestinationStream } from 'pino';
import { MIGRATIONS } from '../migrations/migrations.ts';
import { sealClearUrls } from '../migrations/seal-clear-urls.ts';
import { BootToken } from './access/boot-token.ts';
import { IdempotencyInterceptor } from './access/idempotency.interceptor.ts';
import { RecordRefusals } from './access/record-refusals.ts';
import { ReplayFilter } from './access/replay.filter.ts';
import { AppModule } from './app.module.ts';
import { refuseFreshStart } from './backups/refuse-fresh-start.ts';
import { AdviceInterceptor } from './changes/advice/advice.interceptor.ts';
import { ENTITIES } from './entities.ts';
import { SystemClock } from './platform/clock/clock.ts';
import { Loops } from './platform/clock/loops.ts';
import type { Config } from './platform/config/config.ts';
import { drawFrom, type RandomSource } from './platform/crypto/random.ts';
import type { Secret } from './platform/crypto/secret.ts';
import { lockDirectory } from './platform/database/directory-lock.ts';
import { openDatabase } from './platform/database/open-database.ts';
import { MAX_ANONYMOUS_CONNECTIONS, ConnectionLimit } from './platform/http/connection-limit.ts';
import { listenWithTls } from './platform/http/listen-with-tls.ts';
import { serveHttp } from './platform/http/serve.ts';
import { Log, openLog } from './platform/log/log.ts';
import { Mailer } from './platform/mail/mailer.ts';
import { SYSTEM_NETWORK } from './platform/outgoing/network.ts';
import { PacedSsh } from './platform/ssh/paced-ssh.ts';
import { Ssh2Connector } from './platform/ssh/ssh2-connector.ts';
import { sealingKey } from './sealing-key.ts';
import { NamesInterceptor } from './names/names.interceptor.ts';
import { JobKinds } from './changes/engine/job-kinds.ts';
import { newJob, newJobOfKinds } from './changes/engine/records/job-requests.schema.ts';
import { webhookMessage } from './delivery/messages.schema.ts';
import type { PlatformDependencies } from './platform/platform.module.ts';

/** Dependencies that tests replace. */
export interface Overrides extends Partial<
  Pick<PlatformDependencies, 'clock' | 'loops' | 'ssh' | 'network' | 'mailer'>
> {
  /** Holds for the whole process, until the service is closed. */
  readonly random?: RandomSource;
  readonly log?: DestinationStream;
}

/** The service, ready to listen. */
export interface Umpire {
  readonly app: NestExpressApplication;
  /** The admin token, if one had to be created. Show it once. */
  readonly madeToken: Secret | null;
  /** @returns the address that it listens on without TLS, `http://HOST:PORT` */
  listen(): Promise<string>;
  /** Stops accepting requests, ends running work, and releases the data directory. */
  close(): Promise<void>;
}

/** Event streams never finish, so they are closed at this interval, including those opened while jobs are stopping. */
const LAST_ANSWERS_MS = 3_000;

/**
 * Opens all dependencies and assembles the service.
 * @throws DatabaseLost, DirectoryInUse, KekFileUnusable, MigrationRefused, SchemaUnclear, or the database's error if it cannot be opened
 */
export const createApp = async (config: Config, overrides: Overrides = {}): Promise<Umpire> => {
  // Closes everything again if the start fails.
  await using opened = new AsyncDisposableStack();
  const { clock = new SystemClock(), loops = new Loops(config), log = openLog(), network = SYSTEM_NETWORK } = overrides;
  if (overrides.random) opened.use(drawFrom(overrides.random));
  const mailer = overrides.mailer ?? new Mailer(config.smtp, config.publicUrl);
  const ssh = overrides.ssh ?? opened.use(new PacedSsh(new Ssh2Connector(clock)));
  await refuseFreshStart(config, clock.now());
  if (config.databaseUrl === null) opened.adopt(lockDirectory(config.dataDirectory), (lock) => lock.release());
  const { dataDirectory, databaseUrl: url } = config;
  const database = await openDatabase({ url, dataDirectory, entities: ENTITIES, migrations: MIGRATIONS });
  opened.adopt(database, () => database.close());
  const { keyring, warning } = await sealingKey(config.kekFile, database);
  await sealClearUrls(database, keyring);
  const surroundings = { config, clock, loops, database, keyring, ssh, network, mailer };
  const logger = new Log(log);
  const options = { logger, bodyParser: false, abortOnError: false };
  const app = await NestFactory.create<NestExpressApplication>(AppModule.for(surroundings), options);
  if (warning !== null) logger.warn(warning);
  opened.adopt(app, () => closeApp(app));
  const anonymous = new ConnectionLimit(MAX_ANONYMOUS_CONNECTIONS);
  const refusals = app.get(RecordRefusals);
  serveHttp(app, {
    config,
    logRequests: logger.requests,
    anonymous,
    interceptors: [app.get(IdempotencyInterceptor), app.get(NamesInterceptor), app.get(AdviceInterceptor)],
    filter: new ReplayFilter(),
    onError: (request, thrown) => refusals.run(request, thrown),
    detailedSchemas: () => new Map([[newJob, newJobOfKinds(app.get(JobKinds).all())]]),
    webhookMessage,
  });
  await app.init();
  loops.startWorkerLoops();
  const madeToken = config.role === 'worker' ? null : await app.get(BootToken).ensure(config.adminToken);
  const running = opened.move();
  return { app, madeToken, listen: () => listen(app, config, anonymous, running), close: () => running.disposeAsync() };
};

const listen = async (
  app: NestExpressApplication,
  { listen: { host, port }, tls }: Config,
  anonymous: ConnectionLimit,
  running: AsyncDisposableStack,
): Promise<string> => {
  // First, so that a service that says it is ready has both ports.
  if (tls) running.adopt(await listenWithTls(app.getHttpServer(), tls, anonymous), (server) => void server.close());
  await app.listen(port, host);
  const bound = app.getHttpServer().address() as AddressInfo;
  return `http://${host.includes(':') ? `[${host}]` : host}:${bound.port}`;
};

const closeApp = async (app: NestExpressApplication): Promise<void> => {
  const server = app.getHttpServer();
  const timer = setInterval(() => server.closeAllConnections(), LAST_ANSWERS_MS);
  try {
    await app.get(Loops).stopWorkerLoops();
    await app.close();
  } finally {
    clearInterval(timer);
  }
};

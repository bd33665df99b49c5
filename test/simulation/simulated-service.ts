import { once } from 'node:events';
import { request, type IncomingMessage } from 'node:http';
import { duplexPair } from 'node:stream';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import type { Umpire } from '../../src/create-app.ts';
import type { Config } from '../../src/platform/config/config.ts';
import type { RandomSource } from '../../src/platform/crypto/random.ts';
import type { Database } from '../../src/platform/database/database.ts';
import type { MailMessage } from '../../src/platform/mail/mailer.ts';
import type { Ssh } from '../../src/platform/ssh/ssh.ts';
import type { Chance } from '../faults/chance.ts';
import { FakeNetwork } from '../features/fake-network.ts';
import { BUNDLE } from './bundle.ts';
import { between, chanceFor } from './chances.ts';
import type { Service } from './model/arbiter.ts';
import { randomSourceOf, SimulatedMailer, WatchingLoops } from './overrides.ts';
import { withTimeHeld } from './virtual-time.ts';

const TOKEN = 'an-admin-token-of-a-simulation-that-is-long-enough';

const configIn = (directory: string): Config => {
  const read = BUNDLE.readConfig({
    UMPIRE_DATA: directory,
    UMPIRE_ADMIN_TOKEN: TOKEN,
    UMPIRE_SMTP_URL: 'smtp://mail.invalid:25',
    UMPIRE_MAIL_FROM: 'umpire@msp.example',
  });
  if (!read.ok) throw new Error(read.problems.join('\n'));
  // Requests take no time here, so they would exceed any rate. The marks against a restore would have to be written on the hosts.
  const access = { ...read.config.access, requestsPerMinute: 1e6 };
  return { ...read.config, access, backups: null, startFrozen: 'no' };
};

/** The real service in this process, with its default rules and timers. It opens no socket. */
export class SimulatedService implements Service {
  /** What it has logged as an error. */
  readonly errors: string[] = [];
  onMail: (mail: MailMessage) => unknown = () => undefined;
  readonly #config: Config;
  readonly #ssh: Ssh;
  readonly #chance: Chance;
  readonly #random: RandomSource;
  #umpire: Umpire | null = null;
  #isStopping = false;

  constructor(seed: number, directory: string, ssh: Ssh) {
    this.#config = configIn(directory);
    this.#ssh = ssh;
    this.#chance = chanceFor(seed, 'service');
    this.#random = randomSourceOf(seed, 'service');
  }

  /** While it stops, it only finishes what it has begun. */
  get isRunning(): boolean {
    return this.#umpire !== null && !this.#isStopping;
  }

  get database(): Database {
    return this.#app.get(BUNDLE.Database);
  }

  async start(): Promise<void> {
    await pause(between(this.#chance, 2, 4));
    const config = this.#config;
    this.#umpire = await withTimeHeld(() =>
      BUNDLE.createApp(config, {
        loops: new WatchingLoops(config),
        ssh: new BUNDLE.PacedSsh(this.#ssh),
        network: new FakeNetwork(),
        mailer: new SimulatedMailer(config, (mail) => this.onMail(mail)),
        random: this.#random,
        log: { write: (line) => this.#log(line) },
      }),
    );
  }

  async stop(): Promise<void> {
    this.#isStopping = true;
    await this.#umpire?.close();
    this.#umpire = null;
    this.#isStopping = false;
  }

  /** Sends a request through a pair of streams. @returns the body of the answer */
  ask(method: string, path: string, body?: object): Promise<string> {
    return withTimeHeld(async () => {
      const [near, far] = duplexPair();
      this.#app.getHttpServer().emit('connection', Object.assign(far, { remoteAddress: '127.0.0.1' }));
      const headers = { authorization: `Bearer ${TOKEN}`, ...(body && { 'content-type': 'application/json' }) };
      const asking = request({ createConnection: () => near, method, path: `/v1/${path}`, headers });
      const [response] = (await once(asking.end(JSON.stringify(body)), 'response')) as [IncomingMessage];
      const answer = await text(response);
      for (const side of [near, far]) side.destroy();
      if ((response.statusCode ?? 500) >= 300) throw new Error(`${method} ${path}: ${answer}`);
      return answer;
    });
  }

  get #app(): Umpire['app'] {
    if (this.#umpire === null) throw new Error('Umpire is not running');
    return this.#umpire.app;
  }

  #log(line: string): void {
    if (/"level":(50|60|"error"|"fatal")/.test(line)) this.errors.push(line.trimEnd());
  }
}

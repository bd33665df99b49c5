import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { HOUR_MS, instant, type Instant } from '../../../src/kernel/time.ts';
import type { Config } from '../../../src/platform/config/config.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import type { SshConnection, SshTarget } from '../../../src/platform/ssh/ssh.ts';
import { STOCK_PORT } from '../../fleet/arbiter.ts';
import { SimulatedFleet } from '../../fleet/fleet.ts';
import { ProxmoxCluster, type ClusterPlan } from '../../fleet/proxmox-cluster.ts';
import { startWebServer, type WebServer } from '../../unit/platform/webhook/web-server.ts';
import { startApp, TestClock, type TestApp } from '../app.ts';
import { created, eventually, takeForPrepared } from '../changes/jobs-app.ts';
import { unmetIn } from '../conformance/conformance-app.ts';
import { ALLOWED, registerAt } from '../delivery/receiver.ts';
import { ARBITER_ADDRESS } from '../fake-cluster.ts';
import { simulateVotePort } from './vote-port.ts';

/** While nothing happens, the hosts are read only this often, so that a month passes quickly. */
const QUIET_STEP_MS = 48 * HOUR_MS;

export interface Registered {
  readonly site: ProxmoxCluster;
  readonly clusterId: string;
  readonly customerId: string;
}

class FleetClock extends TestClock {
  isReal = false;

  override now(): Instant {
    return this.isReal ? instant(Date.now()) : super.now();
  }
}

/** The real service with a simulated fleet, a chat that gets its messages, and a clock that is moved by hand. */
export class Installation implements AsyncDisposable {
  readonly #clock = new FleetClock();
  readonly #fleet = new SimulatedFleet<ProxmoxCluster>(this.#clock);
  readonly #customers = new Map<string, string>();
  readonly #backups = mkdtempSync(join(tmpdir(), 'umpire-backups-'));
  readonly #votePort = simulateVotePort();
  #app?: TestApp;
  #chat?: WebServer;
  #credentialId = '';
  #arbiterId = '';

  static async start(at: number, config: Partial<Config> = {}): Promise<Installation> {
    const installation = new Installation();
    await using failed = new AsyncDisposableStack();
    await failed.use(installation).#setUp(at, config);
    failed.move();
    return installation;
  }

  get app(): TestApp {
    return this.#app ?? assert.fail();
  }

  get sites(): readonly ProxmoxCluster[] {
    return this.#fleet.clusters;
  }

  async register(plan: ClusterPlan): Promise<Registered> {
    const site = this.#fleet.addCluster(new ProxmoxCluster(this.#fleet, plan));
    const customerId = this.#customers.get(plan.customer) ?? (await this.app.customer(plan.customer));
    this.#customers.set(plan.customer, customerId);
    const nodes = site.nodes.map(({ address }) => this.#hostAt(address));
    const cluster = { customerId, arbiterId: this.#arbiterId, name: plan.name, kind: 'pve', nodes };
    return { site, customerId, clusterId: await created(this.app.admin, '/v1/clusters', cluster) };
  }

  async onboard(plan: ClusterPlan): Promise<Registered> {
    const registered = await this.register(plan);
    await this.runJob({ kind: 'onboard', clusterId: registered.clusterId });
    await this.app.tick('read-after-job');
    return registered;
  }

  async checkConformance({ clusterId }: Registered): Promise<void> {
    for (const subject of [`arbiters/${this.#arbiterId}`, `clusters/${clusterId}`]) {
      const { body } = await this.app.admin.post(`/v1/${subject}/conformance`).send({}).expect(200);
      assert.deepEqual(unmetIn(body), []);
    }
  }

  /** Moves the clock by each of these steps, and runs one round of everything from the readings to the messages. */
  async pass(...stepsMs: readonly number[]): Promise<void> {
    for (const ms of stepsMs) {
      this.#clock.advance(ms);
      await this.app.tick('look-at-nodes', 'look-at-arbiter', 'read-guests', 'evaluate-alerts', 'update-incidents');
      await this.app.tick('report-outages', 'deliver-notices');
    }
  }

  async passUntil(at: number): Promise<void> {
    while (this.#clock.now() < at) await this.pass(Math.min(QUIET_STEP_MS, at - this.#clock.now()));
  }

  /** Restarts the service with the real time, and with all loops at their default pace. */
  async runInRealTime(more: Partial<Config> = {}): Promise<void> {
    await this.passUntil(Date.now());
    const { cadence: _, ...config } = { ...this.app.config, ...more };
    await this.app.stop();
    this.#clock.isReal = true;
    const { dataDirectory } = config;
    this.#app = await startApp({ dataDirectory, config, clock: this.#clock, loops: 'all', login: this.#login });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.#app?.close(), this.#chat?.close()]);
    for (const site of this.sites) site[Symbol.dispose]();
    this.#votePort[Symbol.dispose]();
    rmSync(this.#backups, { recursive: true, force: true });
  }

  async #setUp(at: number, own: Partial<Config>): Promise<void> {
    this.#clock.advance(at - this.#clock.now());
    const cadence = { arbiterEveryMs: QUIET_STEP_MS, nodesEveryMs: QUIET_STEP_MS };
    const backups = { directory: this.#backups, everyHours: 24, days: 14 };
    const config = { ...ALLOWED, cadence, backups, reportsIssuer: 'Example IT Services', ...own };
    this.#app = await startApp({ clock: this.#clock, config, login: this.#login });
    this.#chat = await startWebServer();
    const { admin } = this.app;
    this.#credentialId = await created(admin, '/v1/ssh-credentials', {
      name: 'fleet',
      user: 'root',
      generate: true,
      isShared: true,
    });
    const arbiter = { name: 'votes.msp.example', isolation: 'shared', ...this.#hostAt(ARBITER_ADDRESS) };
    this.#arbiterId = await created(admin, '/v1/arbiters', arbiter);
    // Debian's own qnetd cannot be prepared here, but a rotation gives it a certificate too.
    this.#fleet.addArbiter(ARBITER_ADDRESS).qnetdOn(STOCK_PORT).prepare();
    await takeForPrepared(this.app, this.#arbiterId);
    await this.runJob({ kind: 'rotate', arbiterId: this.#arbiterId });
    await registerAt(this.app, this.#chat, { name: 'on-call chat', format: 'slack' });
  }

  async runJob(request: object): Promise<void> {
    const { admin } = this.app;
    const jobId = await created(admin, '/v1/jobs', request, 202);
    const job = await eventually(
      async () => (await admin.get(`/v1/jobs/${jobId}`)).body,
      ({ endedAt }) => endedAt !== null,
    );
    assert.equal(job.state, 'done', JSON.stringify(job.finding));
  }

  #hostAt(address: string): object {
    const hostKeyFingerprint = `SHA256:${hash('sha256', address, 'base64').replace('=', '')}`;
    return { address, credentialId: this.#credentialId, hostKeyFingerprint };
  }

  readonly #login = ({ address }: SshTarget): Promise<SshConnection> => {
    const host = this.#fleet.hosts.get(address);
    if (!host) return Promise.reject(new SshFailure('ssh_unreachable', address));
    const close = (): Promise<void> => Promise.resolve();
    return Promise.resolve({
      host: address,
      isOpen: true,
      run: () => assert.fail(),
      forward: () => assert.fail(),
      script: async (...call) => ({ ...(await host.run(...call)), startedAt: this.#clock.now(), durationMs: 1 }),
      close,
      [Symbol.asyncDispose]: close,
    });
  };
}

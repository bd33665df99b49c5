import assert from 'node:assert/strict';
import { hash, X509Certificate } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Cluster, Node } from '../../../src/inventory/clusters/cluster.entity.ts';
import { HOUR_MS } from '../../../src/kernel/time.ts';
import type { ToolOutput } from '../../../src/kernel/tool-output.ts';
import type { SshConnection, SshTarget } from '../../../src/platform/ssh/ssh.ts';
import {
  ARBITER_SECTIONS,
  DROP,
  INSTANCE_SECTIONS,
  port,
  rulesetOf,
  source,
} from '../../unit/conformance/rules/seen.ts';
import { linesOf } from '../../unit/corosync/tools/print-ss.ts';
import { startWebServer, type WebServer } from '../../unit/platform/webhook/web-server.ts';
import { startApp, TestClock, type TestApp } from '../app.ts';
import { created, eventually, takeForPrepared } from '../changes/jobs-app.ts';
import { unmetIn } from '../conformance/conformance-app.ts';
import { ALLOWED, registerAt } from '../delivery/receiver.ts';
import { addressOf, ARBITER_ADDRESS, told } from '../fake-cluster.ts';
import type { ClusterPlan } from './customers.ts';
import { SimulatedSite } from './simulated-site.ts';

/** While nothing happens, the hosts are read only this often, so that a month passes in a minute. */
const QUIET_STEP_MS = 12 * HOUR_MS;

export interface Onboarded {
  readonly site: SimulatedSite;
  readonly clusterId: string;
  readonly customerId: string;
}

/** The real service with simulated sites, one arbiter, a chat that gets its messages, and a clock that is moved by hand. */
export class SimulatedFleet implements AsyncDisposable {
  readonly app: TestApp;
  readonly #chat: WebServer;
  readonly #sites: SimulatedSite[] = [];
  readonly #customers = new Map<string, string>();
  #credentialId = '';
  #arbiterId = '';

  private constructor(app: TestApp, chat: WebServer) {
    this.app = app;
    this.#chat = chat;
    app.ssh.answer = (target) => Promise.resolve(this.#connect(target));
  }

  static async start(at: number): Promise<SimulatedFleet> {
    const clock = new TestClock();
    clock.advance(at - clock.now());
    const cadence = { arbiterEveryMs: QUIET_STEP_MS, nodesEveryMs: QUIET_STEP_MS };
    const backups = { directory: mkdtempSync(join(tmpdir(), 'umpire-backups-')), everyHours: 24, days: 14 };
    const config = { ...ALLOWED, cadence, backups, reportsIssuer: 'Example IT Services' };
    const fleet = new SimulatedFleet(await startApp({ clock, config }), await startWebServer());
    await fleet.#setUp();
    return fleet;
  }

  async onboard(plan: ClusterPlan): Promise<Onboarded> {
    const { admin, clock, database } = this.app;
    const site = new SimulatedSite(plan, clock);
    this.#sites.push(site);
    const customerId = this.#customers.get(plan.customer) ?? (await this.app.customer(plan.customer));
    this.#customers.set(plan.customer, customerId);
    const nodes = site.addresses.map((address) => this.#hostAt(address));
    const cluster = { customerId, arbiterId: this.#arbiterId, name: plan.name, kind: 'corosync', nodes };
    const clusterId = await created(admin, '/v1/clusters', cluster);
    const jobId = await created(admin, '/v1/jobs', { kind: 'onboard', clusterId }, 202);
    const job = await eventually(
      async () => (await admin.get(`/v1/jobs/${jobId}`)).body,
      ({ endedAt }) => endedAt !== null,
    );
    assert.equal(job.state, 'done', JSON.stringify(job.finding));
    await this.app.tick('read-after-job');
    // The fake hosts cannot be onboarded as Proxmox VE, but they can be read as that.
    await database.write(({ manager }) => manager.update(Cluster, { id: clusterId }, { kind: 'pve' }));
    await this.#printCertificates(site, clusterId);
    return { site, clusterId, customerId };
  }

  async checkConformance({ clusterId }: Onboarded): Promise<void> {
    for (const subject of [`arbiters/${this.#arbiterId}`, `clusters/${clusterId}`]) {
      const { body } = await this.app.admin.post(`/v1/${subject}/conformance`).send({}).expect(200);
      assert.deepEqual(unmetIn(body), []);
    }
  }

  /** Moves the clock by each of these steps, and runs one round of everything from the readings to the messages. */
  async pass(...stepsMs: readonly number[]): Promise<void> {
    for (const ms of stepsMs) {
      this.app.clock.advance(ms);
      await this.app.tick('look-at-nodes', 'look-at-arbiter', 'read-guests', 'evaluate-alerts', 'update-incidents');
      await this.app.tick('report-outages', 'deliver-notices');
    }
  }

  async passUntil(at: number): Promise<void> {
    const { clock } = this.app;
    while (clock.now() < at) await this.pass(Math.min(QUIET_STEP_MS, at - clock.now()));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.app.close(), this.#chat.close()]);
    for (const site of this.#sites) site[Symbol.dispose]();
    rmSync(this.app.config.backups?.directory ?? assert.fail(), { recursive: true, force: true });
  }

  async #setUp(): Promise<void> {
    const { admin } = this.app;
    this.#credentialId = await created(admin, '/v1/ssh-credentials', { name: 'fleet', user: 'root', generate: true });
    const arbiter = { name: 'votes.msp.example', isolation: 'shared', ...this.#hostAt(ARBITER_ADDRESS) };
    this.#arbiterId = await created(admin, '/v1/arbiters', arbiter);
    await takeForPrepared(this.app, this.#arbiterId);
    await registerAt(this.app, this.#chat, { name: 'on-call chat', format: 'slack' });
  }

  #hostAt(address: string): object {
    const hostKeyFingerprint = `SHA256:${hash('sha256', address, 'base64').replace('=', '')}`;
    return { address, credentialId: this.#credentialId, hostKeyFingerprint };
  }

  /** The fake hosts do not store the certificates that a job installs. */
  async #printCertificates({ hosts }: SimulatedSite, clusterId: string): Promise<void> {
    const { admin, database } = this.app;
    const issued: { nodeId: string; pem: string }[] = (await admin.get('/v1/certificates').expect(200)).body.items;
    for (const { id, nodeId } of await database.read.manager.findBy(Node, { clusterId })) {
      const { raw } = new X509Certificate(issued.find((one) => one.nodeId === id)?.pem ?? '');
      const lineOf = (nickname: string): string => `${btoa(nickname)} u,u,u ${raw.toString('base64')}\n`;
      hosts.cluster.databases.set(addressOf(nodeId ?? 0), lineOf('Cluster Cert'));
      // The arbiter was never prepared, so any certificate from its CA will do.
      hosts.cluster.databases.set(ARBITER_ADDRESS, lineOf('QNetd Cert'));
    }
  }

  #connect({ address }: SshTarget): SshConnection {
    const close = (): Promise<void> => Promise.resolve();
    return {
      host: address,
      isOpen: true,
      run: () => assert.fail(),
      forward: () => assert.fail(),
      script: (script, args, options) => {
        const site = this.#sites.find(({ addresses }) => addresses.includes(address)) ?? this.#sites.at(-1);
        const settings = script.name.startsWith('look-conformance-') ? this.#arbiterSettings() : {};
        site?.hosts.printed.set(ARBITER_ADDRESS, { ...settings, ...this.#arbiterSections(site) });
        return site?.run(address, script, args, options) ?? assert.fail();
      },
      close,
      [Symbol.asyncDispose]: close,
    };
  }

  /** Those of a conformant arbiter, which only the nodes can reach. */
  #arbiterSettings(): Record<string, ToolOutput> {
    const ruleset = rulesetOf([
      [port(5403), source('!=', { set: this.#sites.flatMap(({ addresses }) => addresses) }), DROP],
      [{ match: { op: '==', left: { meta: { key: 'nfproto' } }, right: 'ipv6' } }, port(5403), DROP],
    ]);
    const clock = told(`${this.app.clock.now()}\n`);
    return { ...INSTANCE_SECTIONS, ...ARBITER_SECTIONS, clock, ruleset: told(ruleset) };
  }

  /** The arbiter of each fake cluster knows only that one. */
  #arbiterSections({ hosts }: SimulatedSite): Record<string, ToolOutput> {
    const list = this.#sites.map((site) => site.clients).join('');
    const countOf = (start: RegExp): string => String(list.match(start)?.length ?? 0);
    const { stdout } = hosts.cluster.arbiterView().status;
    const status = told(
      stdout
        .replace(/(?<=Connected clients:\s+)\d+/, countOf(/^ +Node ID/gm))
        .replace(/(?<=Connected clusters:\s+)\d+/, countOf(/^Cluster/gm)),
    );
    const clients = told(list);
    return { status, clients, 'status.stock': status, 'clients.stock': clients, ...linesOf({ stock: list }) };
  }
}

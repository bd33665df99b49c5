import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect } from 'vitest';
import type { Conformance } from '../../client/umpire.ts';
import type { LabHost } from '../lab/host.ts';
import { Lab } from '../lab/lab.ts';
import { CONTROLLER_ADDRESS } from '../lab/plan.ts';
import { startMailServer, type MailServer } from '../unit/platform/mail/mail-server.ts';
import { selfSigned, startWebServer, type WebServer } from '../unit/platform/webhook/web-server.ts';
import { printedKeysOf } from './arbiter-life.ts';
import { deleteLoginAccount } from './unpacked-package.ts';
import { STRICTNESS } from './world.ts';

const SLOW = { timeoutMs: 400_000 };
const CLUSTERS = ['pve', 'dental'];
/** Until 1.1.0, the command had SSH's settings in it. Later ones fetch a script. */
const INVITATION_COMMAND = /^.*(User \w+|umpire-setup\.sh).*$/gm;
export const SOON = { timeout: 180_000, interval: 3_000 };
export const NAMES = ['acme-pve', 'dental-pve'];
export const CONFORMANT = { exitCode: 0, state: 'conformant', others: [] };
/** Longer than the grace period of an internet connection, a daemon or the arbiter. */
export const QUIET_MS = 200_000;

/** A server for an earlier version, with one cluster that it reaches directly, one behind a router, and two receivers. */
export class UpgradedServer {
  lab!: Lab;
  mail!: MailServer;
  webhook!: WebServer;
  readonly #command: string;

  /** @param command the path of `umpire` that the scripts of that version know */
  constructor(command: string) {
    this.#command = command;
    beforeAll(() => this.#prepare());
    afterAll(() => Promise.all([this.mail.close(), this.webhook.close()]));
  }

  get host(): LabHost {
    return this.lab.arbiter;
  }

  get nodes(): readonly LabHost[] {
    return CLUSTERS.flatMap((name) => this.lab.cluster(name).nodes);
  }

  readonly run = async (line: string): Promise<string> => (await this.host.run(`{ ${line}\n} 2>&1`, SLOW)).stdout;
  readonly umpire = (args: string): Promise<string> => this.run(`${this.#command} ${args}`);
  readonly messages = () => [...this.mail.seen, ...this.webhook.seen];

  readonly untilWatched = async (): Promise<void> => {
    await expect.poll(async () => (await this.umpire('tunnels')).match(/connected/g)?.length, SOON).toBe(2);
    for (const name of NAMES) await this.umpire(`wait ${name} --for ok`);
  };

  readonly keepingEveryVote = async (work: () => Promise<void>): Promise<void> => {
    const [before, sampler] = [await this.#daemons(), this.lab.sampler(CLUSTERS)];
    await sampler.start();
    await work();
    const record = await sampler.stop();
    record.assertNeverInquorate(STRICTNESS);
    expect([record.withoutDeviceVote(), await this.#daemons()]).toEqual([[], before]);
  };

  /** Checks now. The arbiter comes first, because a cluster's result includes the last check of its qnetd. */
  readonly conformance = async () => {
    const results = [];
    for (const name of [this.host.address, ...NAMES]) {
      const line = `${this.#command} conformance ${name} --now --json`;
      const { exitCode, stdout } = await this.host.run(line, { ...SLOW, allowFailure: true });
      const { state, checks } = JSON.parse(stdout) as Conformance;
      const codes = (isDue: boolean) =>
        checks.filter(({ result, due }) => result !== 'met' && due === isDue).map(({ code }) => code);
      results.push({ exitCode, state, due: [...new Set(codes(true))], others: [...new Set(codes(false))] });
    }
    return results;
  };

  /** Call this once Umpire is installed. Each receiver gets one test message. */
  async addClustersAndReceivers(): Promise<void> {
    const { lab, umpire } = this;
    const settings = [
      `UMPIRE_SMTP_URL=smtp://${CONTROLLER_ADDRESS}:${this.mail.port}`,
      'UMPIRE_MAIL_FROM=umpire@msp.example',
      `UMPIRE_WEBHOOK_ALLOW=${CONTROLLER_ADDRESS}/32`,
      'NODE_EXTRA_CA_CERTS=/etc/webhook.pem',
    ];
    await this.host.run('cat >>/etc/umpire.env; systemctl restart umpire', {
      ...SLOW,
      input: `${settings.join('\n')}\n`,
    });
    await umpire(`onboard --customer ACME root@${lab.host('pve-1').address} --host-keys /root/keys --yes`);
    const commands = (await umpire('invite --customer Dental --no-wait')).match(INVITATION_COMMAND) ?? [];
    for (const [index, node] of lab.cluster('dental').nodes.entries())
      await node.run(['bash', '-c', commands[index] ?? 'false']);
    await umpire('invite --customer Dental --yes');
    await this.untilWatched();
    await umpire('notify noc@msp.example');
    await umpire(`notify https://${CONTROLLER_ADDRESS}/hook --format umpire`);
    await expect.poll(this.messages, SOON).toHaveLength(2);
  }

  async #prepare(): Promise<void> {
    this.lab = await Lab.attach();
    const tls = selfSigned(CONTROLLER_ADDRESS);
    this.mail = await startMailServer({}, CONTROLLER_ADDRESS);
    this.webhook = await startWebServer(tls, { host: CONTROLLER_ADDRESS, port: 443 });
    await deleteLoginAccount(this.host);
    // Nodes behind a tunnel are conformant only without passwords.
    for (const node of this.lab.cluster('dental').nodes)
      await node.run('echo PasswordAuthentication no >/etc/ssh/sshd_config.d/keys.conf && systemctl restart ssh');
    await this.host.writeFile('/etc/webhook.pem', tls.cert);
    await this.host.writeFile('/root/.ssh/id_ed25519', readFileSync(this.lab.privateKey), 0o600);
    await this.host.writeFile('/root/keys', printedKeysOf(this.lab.cluster('pve').nodes));
  }

  #daemons(): Promise<string[]> {
    return Promise.all([
      this.run("systemctl show -p InvocationID 'umpire-qnetd@*'"),
      ...this.nodes.map(async (node) => (await node.run('systemctl show -p InvocationID corosync-qdevice')).stdout),
    ]);
  }
}

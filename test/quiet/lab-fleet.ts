import { readFileSync } from 'node:fs';
import { printedKeysOf } from '../e2e/arbiter-life.ts';
import { INSTALL, unpackPackage } from '../e2e/unpacked-package.ts';
import type { LabHost } from '../lab/host.ts';
import type { Lab, LabOptions } from '../lab/lab.ts';
import { CONTROLLER_ADDRESS } from '../lab/plan.ts';
import type { Sampler } from '../lab/sampler.ts';
import { eachOf } from '../lab/waiting.ts';
import { Fleet, type Site } from './fleet.ts';
import type { Plan } from './plan.ts';
import { addressOf, type Condition, type SampledSite } from './record.ts';
import { changesOf, SAMPLE_EVERY_MS } from './samples.ts';
import { setWrongClocks } from './wrong-clock.ts';

const SITES_AT_ONCE = 6;
const TRUSTING = ['--host-keys', '/root/keys', '--yes'];

export const labOptionsOf = ({ sites }: Plan): LabOptions => ({
  clusters: sites.map(
    ({ name, isDirect, isProxmox }) => `${name}:2${isProxmox ? ':pve' : ''}${isDirect ? '' : ':nat'}`,
  ),
  arbiter: 'fresh',
  spareArbiter: true,
});

/** The installed Umpire, with real daemons. */
export class LabFleet extends Fleet<LabHost> {
  readonly #lab: Lab;
  readonly #mailPort: number;
  readonly #samplers = new Map<string, Sampler>();

  constructor(lab: Lab, plan: Plan, mailPort: number) {
    super(lab, plan);
    this.#lab = lab;
    this.#mailPort = mailPort;
  }

  async umpire(...args: readonly string[]): Promise<string> {
    const { exitCode, stdout, stderr } = await this.server.host.run(['umpire', ...args], {
      timeoutMs: 600_000,
      allowFailure: true,
    });
    if (exitCode !== 0) throw new Error(`umpire ${args.join(' ')} exited with ${exitCode}:\n${stdout}${stderr}`);
    return stdout;
  }

  /** As in the README. The only settings are those that name the mail server. */
  async install(): Promise<Condition[]> {
    const { server, second } = this;
    const lab = this.#lab;
    await unpackPackage(server.host);
    for (const host of lab.allHosts) await host.run(`echo '${server.host.address} ${server.name}' >>/etc/hosts`);
    await server.host.writeFile('/root/.ssh/id_ed25519', readFileSync(lab.privateKey), 0o600);
    await server.host.writeFile('/root/keys', printedKeysOf(lab.allHosts));
    await server.host.run(`${INSTALL} --arbiter ${server.name} --tunnel-address ${server.name}`, {
      timeoutMs: 600_000,
    });
    const settings = `UMPIRE_SMTP_URL=smtp://${CONTROLLER_ADDRESS}:${this.#mailPort}\nUMPIRE_MAIL_FROM=umpire@msp.example\n`;
    await server.host.run('cat >>/etc/umpire.env && systemctl restart umpire', { input: settings });
    await this.umpire('notify', addressOf(null));
    await this.umpire('add', 'arbiter', `root@${second.host.address}`, '--name', second.name, ...TRUSTING);
    await eachOf(this.sites, SITES_AT_ONCE, (site) => this.#onboard(site));
    return Promise.all(this.sites.filter(({ hasWrongClock }) => hasWrongClock).map(setWrongClocks));
  }

  async startSampling({ name }: Site): Promise<void> {
    const sampler = this.#lab.sampler([name]);
    await sampler.start(SAMPLE_EVERY_MS);
    this.#samplers.set(name, sampler);
  }

  async samplesOf({ name }: Site, conditions: readonly Condition[]): Promise<SampledSite | undefined> {
    const sampled = await this.#samplers.get(name)?.record();
    if (!sampled) return undefined;
    const { nodes, end } = sampled;
    const changes = nodes.map((node) => [node, changesOf(node, sampled.samples(node), conditions, end)] as const);
    return { until: end, nodes: Object.fromEntries(changes) };
  }

  async #restrict({ cluster }: Site): Promise<void> {
    await this.server.host.run("ssh-keygen -q -t ed25519 -N '' -C signer -f /root/signer");
    await this.umpire('restrict', cluster, '--key', '/root/signer', '--yes');
  }

  async #onboard(site: Site<LabHost>): Promise<void> {
    const { customer, isDirect, nodes, arbiter } = site;
    const whose = ['--customer', customer, '--arbiter', arbiter.name];
    if (isDirect) await this.umpire('onboard', ...whose, `root@${nodes[0].address}`, ...TRUSTING);
    else {
      const lines = (await this.umpire('invite', ...whose, '--no-wait')).match(/^.*umpire-setup\.sh.*$/gm) ?? [];
      for (const [index, node] of nodes.entries()) await node.run(['bash', '-c', lines[index] ?? 'false']);
      await this.umpire('invite', ...whose, '--yes');
    }
    await this.umpire('notify', addressOf(customer), '--customer', customer);
    if (site.isRestricted) await this.#restrict(site);
  }
}

import { readFileSync } from 'node:fs';
import { printedKeysOf } from '../e2e/arbiter-life.ts';
import { copyReleasedTreeTo, deleteLoginAccount, INSTALL, unpackPackage } from '../e2e/unpacked-package.ts';
import type { LabHost } from '../lab/host.ts';
import type { Lab, LabOptions } from '../lab/lab.ts';
import { CONTROLLER_ADDRESS, SITE_CLUSTER_NAME } from '../lab/plan.ts';
import { eachOf, until } from '../lab/waiting.ts';
import type { ReleasedVersion } from '../package/released-tree.ts';
import { addressOf } from './mailbox.ts';
import type { Plan, PlannedSite } from './plan.ts';

const SERVER_NAME = 'votes.msp.example';
const SITES_AT_ONCE = 6;
const TRUSTING = ['--host-keys', '/root/keys', '--yes'];

export interface Arbiter {
  /** In Umpire. */
  readonly name: string;
  readonly host: LabHost;
}

export interface Site extends PlannedSite {
  readonly customer: string;
  /** As the command takes it. */
  readonly cluster: string;
  readonly nodes: readonly [LabHost, LabHost];
  readonly arbiter: Arbiter;
  readonly otherArbiter: Arbiter;
}

export const labOptionsOf = ({ sites }: Plan): LabOptions => ({
  clusters: sites.map(
    ({ name, isDirect, isProxmox }) => `${name}:2${isProxmox ? ':pve' : ''}${isDirect ? '' : ':nat'}`,
  ),
  arbiter: 'fresh',
  spareArbiter: true,
});

/** Asks the nodes, and not Umpire. */
export const untilWhole = async (nodes: readonly LabHost[]): Promise<void> => {
  for (const node of nodes) {
    const isWhole = async (): Promise<boolean> =>
      (await node.run('corosync-quorumtool -s', { allowFailure: true })).stdout.match(/ A,V,/g)?.length === 2;
    await until(`${node.name} sees both nodes with the vote`, isWhole, { withinMs: 180_000, everyMs: 2_000 });
  }
};

/** A provider's server, its second arbiter and its customers. */
export class Fleet {
  readonly lab: Lab;
  /** Runs Umpire, and is an arbiter too. */
  readonly server: Arbiter;
  /** Umpire could not report the loss of its own server. */
  readonly second: Arbiter;
  readonly sites: readonly Site[];

  constructor(lab: Lab, plan: Plan) {
    this.lab = lab;
    this.server = { name: SERVER_NAME, host: lab.arbiter };
    this.second = { name: 'fra-2', host: lab.spareArbiter };
    this.sites = plan.sites.map((site) => {
      const customer = `${site.name.charAt(0).toUpperCase()}${site.name.slice(1)} Ltd`;
      return {
        ...site,
        customer,
        cluster: `${customer}/${site.isDirect ? site.name : SITE_CLUSTER_NAME}`,
        nodes: lab.cluster(site.name).nodes as [LabHost, LabHost],
        arbiter: site.usesSecondArbiter ? this.second : this.server,
        otherArbiter: site.usesSecondArbiter ? this.server : this.second,
      };
    });
  }

  /** Runs the installed command on the server. @returns what it prints */
  async umpire(...args: readonly string[]): Promise<string> {
    const { exitCode, stdout, stderr } = await this.server.host.run(['umpire', ...args], {
      timeoutMs: 600_000,
      allowFailure: true,
    });
    if (exitCode !== 0) throw new Error(`umpire ${args.join(' ')} exited with ${exitCode}:\n${stdout}${stderr}`);
    return stdout;
  }

  /** Sends a request with the installed command. */
  async api<Answer>(...args: readonly string[]): Promise<Answer> {
    return JSON.parse(await this.umpire('api', ...args)) as Answer;
  }

  /** As in the README. The only settings are those that name the mail server. */
  async install(mailPort: number, release: ReleasedVersion | undefined): Promise<void> {
    const { lab, server, second } = this;
    if (release === undefined) await unpackPackage(server.host);
    else await Promise.all([deleteLoginAccount(server.host), copyReleasedTreeTo(server.host, release)]);
    for (const host of lab.allHosts) await host.run(`echo '${server.host.address} ${SERVER_NAME}' >>/etc/hosts`);
    await server.host.writeFile('/root/.ssh/id_ed25519', readFileSync(lab.privateKey), 0o600);
    await server.host.writeFile('/root/keys', printedKeysOf(lab.allHosts));
    await server.host.run(`${INSTALL} --arbiter ${SERVER_NAME} --tunnel-address ${SERVER_NAME}`, {
      timeoutMs: 600_000,
    });
    const settings = `UMPIRE_SMTP_URL=smtp://${CONTROLLER_ADDRESS}:${mailPort}\nUMPIRE_MAIL_FROM=umpire@msp.example\n`;
    await server.host.run('cat >>/etc/umpire.env && systemctl restart umpire', { input: settings });
    await this.umpire('notify', addressOf(null));
    await this.umpire('add', 'arbiter', `root@${second.host.address}`, '--name', second.name, ...TRUSTING);
    await eachOf(this.sites, SITES_AT_ONCE, (site) => this.#onboard(site));
  }

  async #restrict({ cluster }: Site): Promise<void> {
    await this.server.host.run("ssh-keygen -q -t ed25519 -N '' -C signer -f /root/signer");
    await this.umpire('restrict', cluster, '--key', '/root/signer', '--yes');
  }

  async #onboard(site: Site): Promise<void> {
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

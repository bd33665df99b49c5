import { command } from './command.ts';
import type { Network } from './network.ts';
import { CONTROLLER } from './network.ts';
import type { PlannedCluster, SiteKind } from './plan.ts';
import { ARBITER_ADDRESS, BASTION_ADDRESS, CONTROLLER_ADDRESS, SITE_NETWORK } from './plan.ts';

/** The port of a router's outside address that leads to the bastion's sshd. */
export const BASTION_PORT = 2222;

/** A broken line drops packets silently; a firewall may answer with a reset instead. */
const VERDICTS = { drop: 'drop', reset: 'meta l4proto tcp reject with tcp reset' };

/** What the router lets out. */
const WAYS_OUT: Record<SiteKind, readonly string[]> = {
  nat: [''],
  bastion: [''],
  443: ['tcp dport 443'],
  proxy: [`ip saddr ${BASTION_ADDRESS}`, `ip daddr ${ARBITER_ADDRESS} tcp dport 5403-5909`],
};

const routerRules = ({ site = 'nat' }: PlannedCluster): string => `
table ip site {
  chain inbound {
    type nat hook prerouting priority -100;
    ${site === 'bastion' ? `iifname eth0 tcp dport ${BASTION_PORT} dnat to ${BASTION_ADDRESS}:22` : ''}
  }
  chain outbound { type nat hook postrouting priority 100; oifname eth0 masquerade; }
  chain input { type filter hook input priority 0; iifname eth0 drop; }
  chain management { }
  chain forward {
    type filter hook forward priority 0; policy drop;
    ip saddr ${CONTROLLER_ADDRESS} jump management
    ip daddr ${CONTROLLER_ADDRESS} jump management
    ct state established,related accept
    ct status dnat accept
    ${WAYS_OUT[site].map((way) => `iifname lan0 ${way} accept`).join('; ')}
  }
}
`;

/** In a provider's network a private address may belong to anybody, so the controller counts and refuses what is sent to one. */
const CONTROLLER_RULES = `
add table ip sites
add counter ip sites direct
add chain ip sites output { type filter hook output priority 0; }
flush chain ip sites output
add rule ip sites output ip daddr ${SITE_NETWORK} counter name direct reject
`;

const BLACK_HOLE_RULES = `
add table ip mtu
flush table ip mtu
add chain ip mtu forward { type filter hook forward priority -1; }
add chain ip mtu output { type filter hook output priority 0; }
add rule ip mtu output icmp type destination-unreachable drop
`;

const NO_UPLINKS = `
add table ip uplinks
add chain ip uplinks outbound { type nat hook postrouting priority 90; }
flush chain ip uplinks outbound
`;

/** The router in front of a cluster that has its own private network. */
export class Site {
  readonly name: string;
  private readonly cluster: PlannedCluster;
  private readonly network: Network;
  private readonly router: string;

  constructor(cluster: PlannedCluster, network: Network) {
    this.name = cluster.name;
    this.cluster = cluster;
    this.network = network;
    this.router = `${cluster.name}-gw`;
  }

  async create(): Promise<void> {
    await this.network.addSite(this.name, this.router, this.addressNumber(1));
    await this.network.nft(this.router, routerRules(this.cluster));
    await this.network.ip(CONTROLLER, [`route replace ${SITE_NETWORK} dev eth0`]);
    await this.network.nft(CONTROLLER, CONTROLLER_RULES);
  }

  get hasBastion(): boolean {
    return this.cluster.site === 'bastion';
  }

  remove(): Promise<void> {
    return this.network.removeSite(this.name, this.router);
  }

  /** Where the arbiter and the controller see the site's connections come from. */
  async outsideAddress(): Promise<string> {
    const { stdout } = await command(this.network.inside(this.router, ['ip', '-4', '-brief', 'addr', 'show', 'eth0']));
    return /([\d.]+)\/16/.exec(stdout)?.[1] ?? '';
  }

  /**
   * Replaces the outside address, as an internet provider does. The router forgets its connections, and tells neither end.
   * @param address by default the next one
   * @returns the new address
   */
  async changeAddress(address?: string): Promise<string> {
    const old = await this.outsideAddress();
    const next = address ?? this.addressNumber((Number(old.split('.').at(-1)) % 254) + 1);
    await this.network.ip(this.router, [`addr del ${old}/16 dev eth0`, `addr add ${next}/16 dev eth0`]);
    return next;
  }

  /**
   * Gives these hosts an outside address each, as a router with several uplinks does. Open connections stay on their old one.
   * @param numbers the last number of the outside address, by the address of the host
   * @returns the outside addresses
   */
  async spreadOverUplinks(numbers: Readonly<Record<string, number>>): Promise<string[]> {
    const uplinks = Object.entries(numbers).map(([host, number]) => ({ host, address: this.addressNumber(number) }));
    await this.network.ip(
      this.router,
      uplinks.map(({ address }) => `addr replace ${address}/16 dev eth0`),
    );
    const rules = uplinks.map(({ host, address }) => `oifname eth0 ip saddr ${host} snat to ${address};`);
    await this.network.nft(this.router, `${NO_UPLINKS}table ip uplinks { chain outbound { ${rules.join(' ')} }; }`);
    return uplinks.map(({ address }) => address);
  }

  /** Blocks everything between the site and the controller, which cuts tunnels and the way to the bastion, but no vote. */
  async cutManagement(how: keyof typeof VERDICTS = 'drop'): Promise<void> {
    await this.network.nft(this.router, `flush chain ip site management\nadd rule ip site management ${VERDICTS[how]}`);
  }

  /**
   * Ends the open connections between the site and the controller with a reset at both ends. New ones may follow at once.
   * @param address an earlier outside address, instead of the present one
   */
  async resetManagement(address?: string): Promise<void> {
    await command(
      this.network.inController(['ss', '--kill', '--tcp', 'dst', address ?? (await this.outsideAddress())]),
    );
  }

  async restoreManagement(): Promise<void> {
    await this.network.nft(this.router, 'flush chain ip site management');
  }

  /** Makes the router drop packets of more than 600 bytes to this address, without telling their sender. */
  async loseLargePackets(to: string): Promise<void> {
    await this.network.ip(this.router, [`route replace ${to}/32 dev eth0 mtu lock 600`]);
    await this.network.nft(this.router, BLACK_HOLE_RULES);
  }

  /** The usual cure for that: new connections through the router agree on smaller packets. */
  async clampSegments(): Promise<void> {
    await this.network.nft(
      this.router,
      'add rule ip mtu forward tcp flags & syn == syn tcp option maxseg size set 540',
    );
  }

  private addressNumber(number: number): string {
    return `10.77.${this.cluster.index}.${number}`;
  }
}

/** How many packets the controller has tried to send straight to a private address of the sites. */
export async function packetsSentDirectly(network: Network): Promise<number> {
  const { stdout } = await command(network.inController(['nft', 'list', 'counter', 'ip', 'sites', 'direct']));
  return Number(/packets (\d+)/.exec(stdout)?.[1]);
}

import { readdir } from 'node:fs/promises';

import { command } from './command.ts';
import type { LabPaths } from './paths.ts';
import type { PlannedHost } from './plan.ts';
import { CONTROLLER_ADDRESS, hardwareAddress, REPOSITORY_ADDRESS, SITE_GATEWAY } from './plan.ts';

export const NETWORK_NAMESPACES = '/run/netns';
const SWITCH = 'sw';
export const CONTROLLER = 'ctl';

/** Drops IP only: neighbours still resolve, as behind a broken router. */
const SWITCH_RULES = `
table bridge lab {
  set apart { type ipv4_addr . ipv4_addr; }
  set hole { type ipv4_addr; }
  chain forward {
    type filter hook forward priority 0; policy accept;
    ip saddr . ip daddr @apart drop
    ip saddr @hole drop
    ip daddr @hole drop
  }
}
`;

/** A cable from a port of the switch to an interface of a host or router. */
interface Cable {
  port: string;
  device: string;
  address: string;
  /** The site whose network it belongs to; the lab's own otherwise. */
  site?: string | undefined;
}

export type PortState = 'up' | 'cut';

/** The lab's switch, a bridge in a namespace of its own, and the hosts' ends of its cables. Nothing touches the machine's network. */
export class Network {
  private readonly paths: LabPaths;

  constructor(paths: LabPaths) {
    this.paths = paths;
  }

  /** Creates the switch and the controller, which owns 10.77.0.1 and, for the package repository, 10.77.0.3. */
  async create(): Promise<void> {
    const sw = this.namespace(SWITCH);
    const controller = this.namespace(CONTROLLER);
    await command(['ip', 'netns', 'add', sw]);
    await command(['ip', 'netns', 'add', controller]);
    await this.ip(SWITCH, ['link set lo up', 'link add br0 type bridge forward_delay 0', 'link set br0 up']);
    await this.nft(SWITCH, SWITCH_RULES);
    await this.connect(CONTROLLER, { port: CONTROLLER, device: 'eth0', address: CONTROLLER_ADDRESS });
    await this.ip(CONTROLLER, [`addr add ${REPOSITORY_ADDRESS}/16 dev eth0`]);
  }

  /** Gives a host a namespace with loopback and an eth0 connected to the switch port of its name. */
  async addHost({ name, address, site }: Pick<PlannedHost, 'name' | 'address' | 'site'>): Promise<void> {
    await command(['ip', 'netns', 'add', this.namespace(name)]);
    await this.connect(name, { port: name, device: 'eth0', address, site });
    if (site !== undefined) await this.ip(name, [`route add default via ${SITE_GATEWAY}`]);
  }

  /** Gives a site a bridge of its own, and a router between that (lan0) and the lab's network (eth0). */
  async addSite(site: string, router: string, outsideAddress: string): Promise<void> {
    await this.ip(SWITCH, [`link add ${bridgeOf(site)} type bridge forward_delay 0`, `link set ${bridgeOf(site)} up`]);
    await this.addHost({ name: router, address: outsideAddress });
    await this.connect(router, { port: `${site}-lan`, device: 'lan0', address: SITE_GATEWAY, site });
    await command(this.inside(router, ['sysctl', '-qw', 'net.ipv4.ip_forward=1']));
  }

  async removeSite(site: string, router: string): Promise<void> {
    await this.ip(SWITCH, [`link del ${site}-lan`, `link del ${bridgeOf(site)}`]);
    await this.removeHost(router);
  }

  /** Removes a host's namespace, and with it every socket in it: no FIN is sent, as in a power cut. */
  async removeHost(name: string): Promise<void> {
    // Delete the port first: removing its peer's namespace would delete it too, but only later.
    await command(['ip', '-netns', this.namespace(SWITCH), 'link', 'del', name], { allowFailure: true });
    await command(['ip', 'netns', 'del', this.namespace(name)], { allowFailure: true });
  }

  /** Unplugs or reconnects a switch port: the host loses or regains its carrier. */
  async setPort(name: string, state: PortState): Promise<void> {
    await this.ip(SWITCH, [`link set ${name} ${state === 'up' ? 'up' : 'down'}`]);
  }

  /** The switch ports by host name; a host without power has none. */
  async ports(): Promise<Map<string, PortState>> {
    const { stdout } = await command(['ip', '-netns', this.namespace(SWITCH), '-json', 'link', 'show', 'type', 'veth']);
    const links = JSON.parse(stdout || '[]') as { ifname: string; flags: string[] }[];
    return new Map(links.map(({ ifname, flags }) => [ifname, flags.includes('UP') ? 'up' : 'cut']));
  }

  /** Drops all packets between the addresses of one side and of the other. */
  async separate(one: readonly string[], other: readonly string[]): Promise<void> {
    await this.nft(SWITCH, `add element bridge lab apart { ${pairsOf(one, other)} }`);
  }

  /** Ends such a separation. */
  async rejoin(one: readonly string[], other: readonly string[]): Promise<void> {
    await this.nft(SWITCH, `delete element bridge lab apart { ${pairsOf(one, other)} }`);
  }

  /** Drops all packets from and to an address. */
  async swallow(address: string): Promise<void> {
    await this.nft(SWITCH, `add element bridge lab hole { ${address} }`);
  }

  /** Ends every separation and black hole. */
  async flush(): Promise<void> {
    await this.nft(SWITCH, 'flush set bridge lab apart\nflush set bridge lab hole');
  }

  /** Answers TCP to a port of a host with a reset, on the host itself. Lasts until `acceptAll` or a power cut. */
  async refuse(name: string, port: number): Promise<void> {
    await this.nft(
      name,
      `add table inet lab
       add chain inet lab input { type filter hook input priority 0; }
       add rule inet lab input tcp dport ${port} reject with tcp reset`,
    );
  }

  async acceptAll(name: string): Promise<void> {
    await this.nft(name, 'add table inet lab\ndelete table inet lab');
  }

  /** The command line that runs `argv` in the controller's network. */
  inController(argv: readonly string[]): string[] {
    return this.inside(CONTROLLER, argv);
  }

  /** The command line that runs `argv` in the network of a host or router. */
  inside(name: string, argv: readonly string[]): string[] {
    return ['nsenter', `--net=${this.file(name)}`, '--', ...argv];
  }

  /** The file that represents a host's network namespace. */
  file(name: string): string {
    return `${NETWORK_NAMESPACES}/${this.namespace(name)}`;
  }

  /** Pids of all processes in the controller's network. */
  async controllerPids(): Promise<number[]> {
    const { stdout } = await command(['ip', 'netns', 'pids', this.namespace(CONTROLLER)], { allowFailure: true });
    return stdout.split('\n').filter(Boolean).map(Number);
  }

  /** Removes every namespace of this lab, whatever state it was left in. */
  async destroy(): Promise<void> {
    const names = await readdir(NETWORK_NAMESPACES).catch(() => []);
    for (const name of names.filter((name) => name.startsWith(`${this.paths.lab}-`))) {
      await command(['ip', 'netns', 'del', name]);
    }
  }

  async ip(name: string, lines: readonly string[]): Promise<void> {
    await command(['ip', '-netns', this.namespace(name), '-batch', '-'], { input: lines.join('\n') });
  }

  async nft(name: string, rules: string): Promise<void> {
    await command(this.inside(name, ['nft', '-f', '-']), { input: rules });
  }

  private async connect(name: string, { port, device, address, site }: Cable): Promise<void> {
    const namespace = this.namespace(name);
    const hardware = hardwareAddress(address);
    const [bridge, prefix] = site === undefined ? ['br0', 16] : [bridgeOf(site), 24];
    await this.ip(SWITCH, [
      `link add ${port} type veth peer name ${device} address ${hardware} netns ${namespace}`,
      `link set ${port} master ${bridge}`,
      `link set ${port} up`,
    ]);
    await this.ip(name, ['link set lo up', `addr add ${address}/${prefix} dev ${device}`, `link set ${device} up`]);
  }

  private namespace(name: string): string {
    return this.paths.networkNamespace(name);
  }
}

const bridgeOf = (site: string): string => `${site}-br`;

const pairsOf = (one: readonly string[], other: readonly string[]): string =>
  one.flatMap((a) => other.flatMap((b) => [`${a} . ${b}`, `${b} . ${a}`])).join(', ');

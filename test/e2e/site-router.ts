import type { LabHost } from '../lab/host.ts';

/** A lab host through which nodes reach the arbiter, with source translation as on a customer's router. */
export class SiteRouter {
  /** The outside address of each node. */
  private readonly outside = new Map<string, string>();

  constructor(
    private readonly router: LabHost,
    private readonly arbiter: LabHost,
  ) {}

  /** Gives the site of these nodes a new outside address. Connections from the old one get no more answers. */
  async assign(nodes: readonly LabHost[], address: string): Promise<void> {
    const old = this.outside.get(nodes[0]?.address ?? '');
    for (const node of nodes) this.outside.set(node.address, address);
    const translations = [...this.outside].map(([inside, outside]) => `ip saddr ${inside} snat to ${outside}`);
    const current = [...new Set(this.outside.values())].join(', ');
    // All hosts share one network, so the router would otherwise tell the nodes to bypass it.
    const rules = `flush ruleset
      table ip site {
        chain translate { type nat hook postrouting priority 100; ${translations.join('; ')}; }
        chain leave { type filter hook postrouting priority 200; ip daddr ${this.arbiter.address} ct status snat ip saddr != { ${current} } drop; }
        chain redirects { type filter hook output priority 0; icmp type redirect drop; }
      }`;
    await this.router.run(`sysctl -qw net.ipv4.ip_forward=1 && ip addr add ${address}/16 dev eth0`);
    await this.router.run('nft -f -', { input: `${rules}\n` });
    if (old) await this.router.run(`ip addr del ${old}/16 dev eth0`);
    for (const node of nodes) await node.run(`ip route replace ${this.arbiter.address} via ${this.router.address}`);
  }

  /** A host that is no node tries the port twice a second, for at most five minutes. */
  async stranger(address: string, port: number): Promise<AsyncDisposable> {
    const program = `import socket
for _ in range(600):
  try: socket.create_connection(("${this.arbiter.address}", ${port}), 0.5, ("${address}", 0)).close()
  except OSError: pass`;
    await this.router.run(`ip addr add ${address}/16 dev eth0`);
    await this.router.run(['systemd-run', '-q', '--collect', '--unit', 'stranger', 'python3', '-c', program]);
    return { [Symbol.asyncDispose]: async () => void (await this.router.run('systemctl stop stranger')) };
  }
}

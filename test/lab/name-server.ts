import type { LabHost } from './host.ts';

/** For a world's `extraPackages`: dnsmasq on the host `dns`. */
export const NAME_SERVER_PACKAGES = { 'dnsmasq-base': ['dns'] };

const ZONE = '/etc/lab-zone';

/** A real name server. While its host has no power, queries get no answer at all. */
export class NameServer {
  readonly host: LabHost;

  constructor(host: LabHost) {
    this.host = host;
  }

  /** Makes it the only name server of these hosts. */
  async serve(clients: readonly LabHost[]): Promise<void> {
    for (const client of clients) await client.writeFile('/etc/resolv.conf', `nameserver ${this.host.address}\n`);
  }

  /** From now on it knows only this name. */
  publish(name: string, address: string): Promise<void> {
    return this.publishAll({ [name]: address });
  }

  /** From now on it knows only these names. */
  async publishAll(addresses: Readonly<Record<string, string>>, ttlSeconds = 0): Promise<void> {
    const lines = Object.entries(addresses).map(([name, address]) => `${address} ${name}\n`);
    await this.host.writeFile(ZONE, lines.join(''));
    await this.start(ttlSeconds);
  }

  async powerOn(): Promise<void> {
    await this.host.powerOn();
    await this.start();
  }

  private async start(ttlSeconds = 0): Promise<void> {
    const dnsmasq = `dnsmasq --user=nobody --no-resolv --no-hosts --addn-hosts=${ZONE} --local=/#/ --local-ttl=${ttlSeconds}`;
    await this.host.run(`systemctl stop dns 2>/dev/null; systemd-run -q --collect -u dns -p Type=forking ${dnsmasq}`);
  }
}

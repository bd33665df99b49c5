import { isIP } from 'node:net';
import type { Network, ResolvedAddress } from '../../src/platform/outgoing/network.ts';

/** Names and interfaces that exist in this process only, so that no query leaves the machine. */
export class FakeNetwork implements Network {
  readonly ttls = new Map<string, number>();
  readonly names = new Map<string, readonly string[]>([['localhost', ['127.0.0.1']]]);
  /** The machine's addresses, in CIDR. */
  readonly own: string[] = ['127.0.0.1/8'];
  /** Every name that was looked up, in order. */
  readonly lookups: string[] = [];

  resolve(host: string): Promise<readonly ResolvedAddress[]> {
    this.lookups.push(host);
    const addresses = this.names.get(host);
    if (!addresses) return Promise.reject(new Error(`getaddrinfo ENOTFOUND ${host}`));
    return Promise.resolve(addresses.map((address) => ({ address, family: isIP(address) })));
  }

  ttlOf(name: string): Promise<number | null> {
    return Promise.resolve(this.ttls.get(name) ?? null);
  }

  interfaces(): ReturnType<Network['interfaces']> {
    return this.own.map((cidr) => ({ address: cidr.split('/')[0] ?? '', cidr }));
  }
}

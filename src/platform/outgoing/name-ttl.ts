import { Resolver } from 'node:dns/promises';
import { aliasTtlsFrom } from './alias-ttl.ts';

const TIMEOUT_MS = 2_000;
/** Aliases may also form a circle. */
const LONGEST_CHAIN = 8;

/** Where to ask. */
interface Dns {
  readonly caches: readonly string[];
  /** Of the name servers of zones. */
  readonly port: number;
}

const resolverAt = (servers: readonly string[]): Resolver => {
  const resolver = new Resolver({ timeout: TIMEOUT_MS, tries: 1 });
  resolver.setServers(servers);
  return resolver;
};

const addressTtlsFrom = async (server: string, name: string): Promise<number[]> => {
  const resolver = resolverAt([server]);
  const answers = await Promise.allSettled([
    resolver.resolve4(name, { ttl: true }),
    resolver.resolve6(name, { ttl: true }),
  ]);
  return answers.flatMap((answer) => (answer.status === 'fulfilled' ? answer.value.map(({ ttl }) => ttl) : []));
};

const parentOf = (name: string): string => name.slice(name.indexOf('.') + 1);

/** The addresses of a name server of the closest zone. */
const authoritiesOf = async (resolver: Resolver, name: string): Promise<string[]> => {
  const [server] = await resolver.resolveNs(name).catch(() => []);
  if (server !== undefined) return resolver.resolve4(server).catch(() => []);
  return parentOf(name).includes('.') ? authoritiesOf(resolver, parentOf(name)) : [];
};

/** A cache only tells the time that is left, so the name server of each zone is asked too. */
const ttlsOfChain = async (name: string, dns: Dns, length = 1): Promise<number[]> => {
  const resolver = resolverAt(dns.caches);
  const [target] = await resolver.resolveCname(name).catch(() => []);
  // An alias would lead to the name servers of its target.
  const authorities = await authoritiesOf(resolver, target ? parentOf(name) : name);
  const servers = [...dns.caches, ...authorities.map((address) => `${address}:${dns.port}`)];
  const ttls = await Promise.all([
    ...servers.map((server) => (target ? aliasTtlsFrom(server, name, TIMEOUT_MS) : addressTtlsFrom(server, name))),
    target && length < LONGEST_CHAIN ? ttlsOfChain(target, dns, length + 1) : [],
  ]);
  return ttls.flat();
};

/** For how many seconds any record on the way from a name to its addresses may be cached; null if DNS does not know it. */
export const ttlOf = async (
  name: string,
  dns: Dns = { caches: new Resolver().getServers(), port: 53 },
): Promise<number | null> => {
  const ttls = await ttlsOfChain(name, dns);
  return ttls.length > 0 ? Math.max(...ttls) : null;
};

import { Resolver } from 'node:dns/promises';

const resolverAt = (servers?: readonly string[]): Resolver => {
  const resolver = new Resolver({ timeout: 2_000, tries: 1 });
  if (servers) resolver.setServers(servers);
  return resolver;
};

const ttlsFrom = async (resolver: Resolver, name: string): Promise<number[]> => {
  const answers = await Promise.allSettled([
    resolver.resolve4(name, { ttl: true }),
    resolver.resolve6(name, { ttl: true }),
  ]);
  return answers.flatMap((answer) => (answer.status === 'fulfilled' ? answer.value.map(({ ttl }) => ttl) : []));
};

/** The addresses of a name server of the closest zone. */
const authoritiesOf = async (resolver: Resolver, name: string): Promise<string[]> => {
  const [server] = await resolver.resolveNs(name).catch(() => []);
  if (server !== undefined) return resolver.resolve4(server).catch(() => []);
  const parent = name.slice(name.indexOf('.') + 1);
  return parent.includes('.') ? authoritiesOf(resolver, parent) : [];
};

/**
 * For how many seconds the addresses of a name may be cached; null if DNS does not know it. A cache only tells the time that is left, so
 * the name server of the zone is asked too.
 */
export const ttlOf = async (name: string): Promise<number | null> => {
  const resolver = resolverAt();
  const cached = await ttlsFrom(resolver, name);
  if (cached.length === 0) return null;
  const authorities = await authoritiesOf(resolver, name);
  return Math.max(...cached, ...(authorities.length > 0 ? await ttlsFrom(resolverAt(authorities), name) : []));
};

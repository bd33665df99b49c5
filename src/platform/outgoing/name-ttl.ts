import { Resolver } from 'node:dns/promises';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { randomNonce } from '../crypto/random.ts';

const TIMEOUT_MS = 2_000;
/** Aliases may also form a circle. */
const LONGEST_CHAIN = 8;

/** Where to ask. */
interface Dns {
  readonly caches: readonly string[];
  /** Of the name servers of zones. */
  readonly port: number;
}

/* Node's resolver tells no TTL of a CNAME, and of a chain only the shortest. So this asks by itself (RFC 1035, 4.1). */

const HEADER_BYTES = 12;
const CNAME = 5;
const IS_POINTER = 0xc0;

const queryFor = (name: string): Buffer => {
  const labels = name.split('.').flatMap((label) => (label ? [label.length, ...Buffer.from(label)] : []));
  const oneRecursiveQuestion = [1, 0, 0, 1, 0, 0, 0, 0, 0, 0];
  return Buffer.from([...randomNonce().subarray(0, 2), ...oneRecursiveQuestion, ...labels, 0, 0, CNAME, 0, 1]);
};

/** The first answer follows the question. It begins with the name, or with a pointer to it. */
const ttlsIn = (reply: Buffer, query: Buffer): number[] => {
  if (reply.readUInt16BE(0) !== query.readUInt16BE(0) || reply.readUInt16BE(6) === 0) return [];
  const nameBytes = reply.readUInt8(query.length) >= IS_POINTER ? 2 : query.length - HEADER_BYTES - 4;
  return [reply.readUInt32BE(query.length + nameBytes + 4)];
};

/** @param server as `Resolver.getServers` has it @returns nothing if that gives no usable answer */
const aliasTtlsFrom = async (server: string, name: string, timeoutMs: number): Promise<number[]> => {
  const [, address = server, port = 53] = /^\[(.+)\]:(\d+)$/.exec(server) ?? /^([\d.]+):(\d+)$/.exec(server) ?? [];
  await using socket = createSocket(address.includes(':') ? 'udp6' : 'udp4');
  const query = queryFor(name);
  socket.once('connect', () => socket.send(query)).connect(Number(port), address);
  return await once(socket, 'message', { signal: AbortSignal.timeout(timeoutMs) })
    .then(([reply]: Buffer[]) => (reply ? ttlsIn(reply, query) : []))
    .catch(() => []);
};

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

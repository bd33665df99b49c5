import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { randomNonce } from '../crypto/random.ts';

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
export const aliasTtlsFrom = async (server: string, name: string, timeoutMs: number): Promise<number[]> => {
  const [, address = server, port = 53] = /^\[(.+)\]:(\d+)$/.exec(server) ?? /^([\d.]+):(\d+)$/.exec(server) ?? [];
  await using socket = createSocket(address.includes(':') ? 'udp6' : 'udp4');
  const query = queryFor(name);
  socket.once('connect', () => socket.send(query)).connect(Number(port), address);
  return await once(socket, 'message', { signal: AbortSignal.timeout(timeoutMs) })
    .then(([reply]: Buffer[]) => (reply ? ttlsIn(reply, query) : []))
    .catch(() => []);
};

import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { describe, expect, it, onTestFinished } from 'vitest';
import { ttlOf } from '../../../../src/platform/outgoing/name-ttl.ts';

const TYPES = { A: 1, NS: 2, CNAME: 5 };
type Entry = readonly [name: string, ttl: number, type: keyof typeof TYPES, value: string];

const DAY = 86_400;
const ZONES: readonly Entry[] = [
  ['msp.example', DAY, 'NS', 'ns.example'],
  ['hoster.example', DAY, 'NS', 'ns.example'],
  ['ns.example', DAY, 'A', '127.0.0.1'],
];
const HOSTED: Entry = ['vm.hoster.example', 60, 'A', '192.0.2.1'];

const short = (number: number): number[] => [number >> 8, number & 255];
const encoded = (name: string): number[] => [...name.split('.').flatMap((one) => [one.length, ...Buffer.from(one)]), 0];

const nameIn = (query: Buffer, at = 12): string[] => {
  const length = query.readUInt8(at);
  return length === 0 ? [] : [query.toString('latin1', at + 1, at + 1 + length), ...nameIn(query, at + 1 + length)];
};

interface Manner {
  /** A cache follows aliases, and has had each record for all but five seconds. */
  readonly isCache: boolean;
  readonly compresses: boolean;
}

/** A name server on loopback. @returns its port */
const serve = async (entries: readonly Entry[], { isCache, compresses }: Manner): Promise<number> => {
  const answersTo = (name: string, type: number, hops = 0): Entry[] =>
    entries.flatMap((entry) => {
      if (entry[0] !== name) return [];
      if (TYPES[entry[2]] === type) return [entry];
      return entry[2] === 'CNAME' ? [entry, ...(isCache && hops < 9 ? answersTo(entry[3], type, hops + 1) : [])] : [];
    });
  const socket = createSocket('udp4', (query, from) => {
    const asked = nameIn(query).join('.');
    const end = 12 + encoded(asked).length + 4;
    const answers = answersTo(asked.toLowerCase(), query.readUInt16BE(end - 4)).map(([name, ttl, type, value]) => {
      const data = type === 'A' ? value.split('.').map(Number) : encoded(value);
      const seconds = isCache ? 5 : ttl;
      const owner = compresses && name === asked ? [0xc0, 12] : encoded(name);
      return [...owner, ...[TYPES[type], 1, seconds >> 16, seconds & 0xffff, data.length].flatMap(short), ...data];
    });
    const header = [query.readUInt16BE(0), 0x8580, 1, answers.length, 0, 0].flatMap(short);
    socket.send(Buffer.from([...header, ...query.subarray(12, end), ...answers.flat()]), from.port, from.address);
  });
  await once(socket.bind(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void socket.close());
  return socket.address().port;
};

const ttlWith = async (entries: readonly Entry[], compresses = true): Promise<number | null> => {
  const cache = await serve([...ZONES, ...entries], { isCache: true, compresses });
  const port = await serve([...ZONES, ...entries], { isCache: false, compresses });
  return ttlOf('votes.msp.example', { caches: [`127.0.0.1:${cache}`], port });
};

describe('the TTL of a name', () => {
  it('is that of its zone, and not what is left of it in a cache', async () => {
    expect(await ttlWith([['votes.msp.example', DAY, 'A', '192.0.2.1']])).toBe(DAY);
  });

  it.each([true, false])('is that of its CNAME, if that is longer (names are compressed: %s)', async (compresses) => {
    expect(await ttlWith([['votes.msp.example', DAY, 'CNAME', HOSTED[0]], HOSTED], compresses)).toBe(DAY);
  });

  it.each([
    [60, 60, 60],
    [DAY, 60, 60],
    [60, DAY, 60],
    [60, 60, DAY],
  ])('is the longest of a chain with %i, %i and %i seconds', async (first, second, last) => {
    const chain: Entry[] = [
      ['votes.msp.example', first, 'CNAME', 'active.msp.example'],
      ['active.msp.example', second, 'CNAME', 'vm.hoster.example'],
      ['vm.hoster.example', last, 'A', '192.0.2.1'],
    ];
    expect(await ttlWith(chain)).toBe(Math.max(first, second, last));
  });

  it('is found for aliases that form a circle', async () => {
    expect(await ttlWith([['votes.msp.example', 60, 'CNAME', 'votes.msp.example']])).toBe(60);
  });

  it('is unknown if the name is', async () => {
    expect(await ttlWith([])).toBeNull();
  });
});

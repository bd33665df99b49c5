import { randomBytes } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { DAY_MS, instant, MINUTE_MS, SECOND_MS } from '../../../../src/kernel/time.ts';
import type { ToolOutput } from '../../../../src/kernel/tool-output.ts';
import { boundedReading, textOfNode, ReadingBudgets } from '../../../../src/votes/store/reading-budgets.ts';
import { parseNodeReading, rawOf, type RawReading } from '../../../../src/votes/store/raw-reading.ts';
import { nodeSource, stockSource, type Source } from '../../../../src/votes/store/source.ts';

const KIB = 1024;
const NODE = nodeSource({ id: 'n', clusterId: 'c', customerId: 'k', address: '10.0.0.1' });

const noise = (characters: number): string => randomBytes((characters * 3) / 4).toString('base64');
const printed = (stdout: string, stderr = '', exitCode = 0): ToolOutput => ({ exitCode, stdout, stderr });
const times = (count: number, line: (at: number) => string): string =>
  Array.from({ length: count }, (_, at) => `${line(at)}\n`).join('');
const toolsOf = (raw: RawReading) => ('tools' in raw ? raw.tools : {});

describe('the reading of a node', () => {
  const essential = { quorum: printed(noise(1200)), device: printed(noise(1600)), hold: printed('brief\n') };
  const many = (count: number, name: (at: number) => string, output: () => ToolOutput) =>
    Object.fromEntries(Array.from({ length: count }, (_, at) => [name(at), output()]));

  it.each([
    ['a long complaint', { routers: printed('', noise(800_000)) }],
    ['long output', { routers: printed(noise(800_000)) }],
    [
      'output just below each limit',
      many(
        20,
        (at) => `s${at}`,
        () => printed(noise(2_000), noise(1_000)),
      ),
    ],
    [
      'thousands of sections',
      many(
        5_000,
        (at) => `s${at}`,
        () => printed(noise(20)),
      ),
    ],
    [
      'long names',
      many(
        10,
        () => noise(20_000),
        () => printed(''),
      ),
    ],
    ['wide characters', { routers: printed(randomBytes(14_000).toString('utf16le')) }],
  ])('stays within 8 KiB despite %s, and keeps what the state rests on', (_, odd) => {
    const { raw, wasCut } = boundedReading({ tools: { ...essential, ...odd } });
    expect(Buffer.byteLength(textOfNode(raw))).toBeLessThanOrEqual(8 * KIB);
    expect([wasCut, rawOf(textOfNode(raw))]).toMatchObject([true, { tools: essential }]);
  });

  it('is complete for 32 nodes with eight links and a thousand frozen guests', () => {
    const link = (at: number) => `nodelist.node.${at >> 3}.ring${at % 8}_addr (str) = 10.${at % 8}.0.${at >> 3}`;
    const tools = {
      quorum: printed(times(32, (at) => `0x000000${at}  1  A,V,NMW pve-${at}.cluster.customer.example`)),
      voteSettings: printed(times(256, link)),
      haPause: printed(times(1000, (at) => `frozen vm:${100 + at} pve-${at % 32}`)),
    };
    const { raw, wasCut } = boundedReading({ tools });
    expect([wasCut, rawOf(textOfNode(raw))]).toEqual([false, { tools }]);
  });

  it('never passes a part of an output off as the whole', () => {
    const { raw } = boundedReading({ tools: { ownAddresses: printed(`10.0.0.1 ${noise(40_000)}`) } });
    expect(toolsOf(raw)['ownAddresses']).toMatchObject({ exitCode: -1, stdout: '' });
  });

  it('still says that a daemon is down, before or after the noise', () => {
    const down = "corosync-qdevice-tool: Can't connect to QDevice socket (is QDevice running?): Connection refused\n";
    for (const stderr of [down + noise(9_000), `${noise(9_000)}\n${down}`]) {
      const { raw } = boundedReading({ tools: { device: printed('', stderr, 3) } });
      expect(parseNodeReading(raw, 'node')).toMatchObject({ device: { kind: 'down' } });
    }
  });
});

describe('the budget of a source', () => {
  /** Every reading differs. @returns the ids of the rows that are left */
  const rowsAfter = (source: Source, days: number, everyMs: number, bytes: number): string[] => {
    const budgets = new ReadingBudgets();
    const rows = new Set<string>();
    const raw = 'x'.repeat(bytes);
    for (let at = 0; at < days * DAY_MS; at += everyMs) {
      rows.add(`${at}`);
      for (const id of budgets.charge({ source, at: instant(at), raw: { tools: {} } }, { id: `${at}`, raw }))
        rows.delete(id);
    }
    return [...rows];
  };

  it.each([
    ['a node', NODE, MINUTE_MS],
    ['an agent', { ...NODE, kind: 'push' } as const, 5 * SECOND_MS],
  ])('lets %s add 1 MiB a day, and keeps its newest reading', (_, source, everyMs) => {
    const [one, two] = [rowsAfter(source, 1, everyMs, 8 * KIB), rowsAfter(source, 2, everyMs, 8 * KIB)];
    expect((two.length - one.length) * 8 * KIB).toBeLessThanOrEqual(KIB * KIB);
    expect(one.length * 8 * KIB).toBeLessThanOrEqual(3 * KIB * KIB);
    expect(one.at(-1)).toBe(`${DAY_MS - everyMs}`);
  });

  it('keeps every reading of a node that changes every ten minutes', () => {
    expect(rowsAfter(NODE, 3, 10 * MINUTE_MS, 3 * KIB)).toHaveLength(3 * 144);
  });

  it('never cuts the list of an arbiter, and allows it as many rows whatever their size', () => {
    const source = stockSource('a');
    const raw = { tools: { clients: printed(noise(3_400_000)) } };
    expect(new ReadingBudgets().bounded({ source, at: instant(0), raw })).toBe(raw);
    const rows = rowsAfter(source, 1, 5 * SECOND_MS, 200 * KIB);
    expect(rows).toEqual(rowsAfter(source, 1, 5 * SECOND_MS, KIB));
    expect(rows.length).toBeLessThanOrEqual(2 * 256 + 100);
  });
});

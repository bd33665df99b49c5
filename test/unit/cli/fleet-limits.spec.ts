import { describe, expect, it } from 'vitest';
import { readFleet } from './read-fleet.ts';

const lines = (count: number, line: (at: number) => string): string =>
  Array.from({ length: count }, (_, at) => line(at)).join('\n');

const times = (count: number, text: string): string => Array<string>(count).fill(text).join(', ');

describe('a fleet file', () => {
  it.each([
    [
      'lists that repeat each other',
      `a0: &a0 [x]\n${lines(30, (at) => `a${at + 1}: &a${at + 1} [${times(9, `*a${at}`)}]`)}`,
    ],
    [
      'merges that repeat each other',
      `a0: &a0 { x: y }\n${lines(30, (at) => `a${at + 1}: &a${at + 1} { <<: [${times(9, `*a${at}`)}] }`)}`,
    ],
    [
      'customers with the same clusters, which have the same nodes',
      `customers: [&u { name: u, clusters: [&c { name: c, nodes: [&n n, ${times(2_000, '*n')}] }, ${times(2_000, '*c')}] }, ${times(20, '*u')}]`,
    ],
    ['a long text', `a: &a ${'x'.repeat(10_000)}\nb: [${times(2_000, '*a')}]`],
  ])('is refused if its aliases make it huge: %s', (_, file) => {
    expect(() => readFleet(file)).toThrow(/^line \d+: The aliases repeat more than 5 MiB/);
  });

  it.each([
    ['an alias inside its own anchor', 'customers: &all [*all]'],
    ['100 levels', `customers: ${'['.repeat(100)}${']'.repeat(100)}`],
    ['10,000 levels', `customers: ${'['.repeat(10_000)}${']'.repeat(10_000)}`],
  ])('is refused if it is nested too deeply: %s', (_, file) => {
    expect(() => readFleet(file)).toThrow(/^line 1: The file is nested too deeply/);
  });

  it('is refused with 60,000 unknown keys', () => {
    expect(() => readFleet(lines(60_000, (at) => `k${at}: v`))).toThrow('has no field "k0"');
  });

  it('is refused with a repeated key, or an alias without an anchor', () => {
    expect(() => readFleet('customers: []\narbiters: []\ncustomers: []')).toThrow(/^line 3: .*key twice/);
    expect(() => readFleet('arbiters: []\ncustomers: *all')).toThrow(/^line 2: .*no anchor/);
  });

  it('may give 3,000 clusters the same settings', () => {
    const node = (at: number) => `{ <<: *node, address: h${at} }`;
    const file = `customers:
  - name: first
    clusters: [&cluster { name: pve, arbiter: north, kind: pve, nodes: [&node { address: a, credential: own, sshPort: 2222 }, b] }]
${lines(3_000, (at) => `  - { name: c${at}, clusters: [{ <<: *cluster, nodes: [${node(at)}, ${node(-at)}] }] }`)}`;
    expect(readFleet(file).customers?.at(-1)?.clusters).toMatchObject([
      { arbiter: 'north', nodes: [{ address: 'h2999', credential: 'own', sshPort: 2222 }, { address: 'h-2999' }] },
    ]);
  });

  it('means the latest anchor of a name', () => {
    const file = `customers:
  - { name: one, refs: &first [&ref psa:1] }
  - { name: two, refs: [&ref psa:2] }
  - { name: three, refs: *first }
  - { name: four, refs: [*ref] }`;
    expect(readFleet(file).customers?.map(({ refs }) => refs?.[0])).toEqual(['psa:1', 'psa:2', 'psa:1', 'psa:2']);
  });
});

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';

import type { ArbiterKind, ClusterSpec, PlannedHost } from './plan.ts';
import {
  arbiterHost,
  DEFAULT_CLUSTERS,
  hardwareAddress,
  hostsOf,
  layersOf,
  parseArbiterKind,
  parseClusterSpec,
  placeClusters,
  spareArbiterHost,
} from './plan.ts';

const plain = (name: string, nodes: number): ClusterSpec => ({ name, nodes, pve: false, bare: false, sbd: false });

/** Specs of up to twenty clusters with different names. */
const specs = fc
  .uniqueArray(fc.stringMatching(/^[a-z][a-z0-9]{0,8}$/), { maxLength: 20 })
  .chain((names) => fc.tuple(...names.map((name) => fc.nat({ max: 98 }).map((more) => plain(name, more + 1)))));

describe('a cluster of the lab is described by name, size and options', () => {
  it.each([
    ['duo:2', plain('duo', 2)],
    ['pve:2:pve', { ...plain('pve', 2), pve: true }],
    ['x:3:bare', { ...plain('x', 3), bare: true }],
    ['x:2:sbd', { ...plain('x', 2), sbd: true }],
    ['my-pve:4:bare:pve', { ...plain('my-pve', 4), pve: true, bare: true }],
    ['x:2:pve:443', { ...plain('x', 2), pve: true, site: '443' }],
    ['abcdefghijkl:99', plain('abcdefghijkl', 99)],
  ])('%s', (text, spec) => {
    expect(parseClusterSpec(text)).toEqual(spec);
  });

  it.each([
    '',
    'duo',
    'duo:',
    'duo:0',
    'duo:100',
    'duo:two',
    'duo:2.5',
    'Duo:2',
    'duo-:2',
    '-duo:2',
    '2duo:2',
    'a b:2',
  ])('refuses %j', (text) => {
    expect(() => parseClusterSpec(text)).toThrow(/cluster name|1 to 99 nodes/);
  });

  it('refuses names whose switch ports would be longer than an interface name may be (IFNAMSIZ)', () => {
    expect(() => parseClusterSpec('abcdefghijklm:2')).toThrow(/at most 12/);
    const longest = hostsOf({ ...parseClusterSpec('abcdefghijkl:99'), index: 1 });
    expect(Math.max(...longest.map(({ name }) => name.length))).toBe(15);
  });

  it.each(['arbiter:2', 'spare:2', 'controller:2'])('refuses %s, which names something else', (text) => {
    expect(() => parseClusterSpec(text)).toThrow(/not a valid cluster name/);
  });

  it('refuses an unknown option and names it', () => {
    expect(() => parseClusterSpec('duo:2:pev')).toThrow('"pev"');
  });

  it('takes a Debian release for nodes of every kind', () => {
    expect(parseClusterSpec('new:2:pve:trixie')).toEqual({ ...plain('new', 2), pve: true, release: 'trixie' });
    expect(parseClusterSpec('new:2:bare:trixie')).toEqual({ ...plain('new', 2), bare: true, release: 'trixie' });
    expect(parseClusterSpec('new:2:sbd:trixie')).toEqual({ ...plain('new', 2), sbd: true, release: 'trixie' });
    expect(() => parseClusterSpec('new:2:bookworm:trixie')).toThrow('one of bookworm, trixie');
    expect(() => parseClusterSpec('new:2:sarge')).toThrow('"sarge"');
  });

  it('refuses two kinds of site, and a site whose ports could not be named', () => {
    expect(() => parseClusterSpec('x:2:nat:bastion')).toThrow('one of nat, 443, bastion');
    expect(() => parseClusterSpec('abcdefghijk:2:nat')).toThrow('at most 10');
  });

  it('has sound defaults: eleven hosts in four clusters', () => {
    const clusters = placeClusters(DEFAULT_CLUSTERS.map(parseClusterSpec));
    expect(clusters.flatMap(hostsOf)).toHaveLength(11);
  });
});

describe('an arbiter is one of three kinds', () => {
  it.each(['bare', 'fresh', 'stock', 'fresh:trixie', 'stock:trixie', 'bare:trixie'] as const)('%s', (kind) => {
    expect(parseArbiterKind(kind)).toBe(kind);
  });

  it.each(['old', 'fresh:sarge', 'fresh:', 'fresh:trixie:trixie'])('refuses %s', (kind) => {
    expect(() => parseArbiterKind(kind)).toThrow(/bare, fresh or stock/);
  });
});

describe('the address plan', () => {
  it('gives node j of cluster i the address 10.77.i.j and the name <cluster>-j', () => {
    const [, trio] = placeClusters([plain('duo', 2), plain('trio', 3)]);
    expect(trio && hostsOf(trio).map(({ name, address, nodeId }) => [name, address, nodeId])).toEqual([
      ['trio-1', '10.77.2.1', 1],
      ['trio-2', '10.77.2.2', 2],
      ['trio-3', '10.77.2.3', 3],
    ]);
  });

  it('never assigns a name, an address or a hardware address twice', async () => {
    await fc.assert(
      fc.property(specs, (wanted) => {
        const hosts = [arbiterHost(), spareArbiterHost(), ...placeClusters(wanted).flatMap(hostsOf)];
        for (const key of [nameOf, addressOf, hardwareOf]) expect(new Set(hosts.map(key)).size).toBe(hosts.length);
      }),
      { numRuns: 50 },
    );
  });

  it('fills the gap that a removed cluster left and moves none of the others', () => {
    const [duo, , quad] = placeClusters([plain('duo', 2), plain('trio', 3), plain('quad', 4)]);
    const left = [duo, quad].filter((cluster) => cluster !== undefined);
    expect(placeClusters([plain('new', 2), plain('newer', 2)], left).map(({ index }) => index)).toEqual([2, 4]);
  });

  it('refuses two clusters with the same name', () => {
    expect(() => placeClusters([plain('duo', 2), plain('duo', 3)])).toThrow('two clusters named duo');
    expect(() => placeClusters([plain('duo', 2)], placeClusters([plain('duo', 2)]))).toThrow('duo');
  });

  it('refuses more clusters than there are networks', () => {
    const many = Array.from({ length: 255 }, (_, number) => plain(`c${number}`, 1));
    expect(() => placeClusters(many)).toThrow(/full/);
  });

  it('makes locally administered hardware addresses (IEEE 802: second bit of the first byte)', () => {
    expect(hardwareAddress('10.77.1.2')).toBe('02:00:0a:4d:01:02');
  });
});

describe('the layers of a host', () => {
  it.each([
    ['duo:2', ['node', 'base']],
    ['duo:2:bare', ['node-bare', 'node', 'base']],
    ['duo:2:pve', ['pve', 'node', 'base']],
    ['duo:2:pve:bare', ['bare-pve', 'node-bare', 'node', 'base']],
  ])('%s', (text, names) => {
    const [cluster] = placeClusters([parseClusterSpec(text)]);
    const [host] = cluster ? hostsOf(cluster) : [];
    expect(host && layersOf(host, 'fresh:trixie')).toEqual(names.map((name) => ({ name, release: 'bookworm' })));
  });

  it('of the arbiter follow its kind, and its release does not affect the nodes', () => {
    const layers = (kind: ArbiterKind) => layersOf(arbiterHost(), kind).map(({ name, release }) => [name, release]);
    expect(layers('stock')).toEqual([
      ['arbiter-stock', 'bookworm'],
      ['base', 'bookworm'],
    ]);
    expect(layers('fresh:trixie')).toEqual([
      ['arbiter-fresh', 'trixie'],
      ['base', 'trixie'],
    ]);
  });
});

const nameOf = ({ name }: PlannedHost): string => name;
const addressOf = ({ address }: PlannedHost): string => address;
const hardwareOf = ({ address }: PlannedHost): string => hardwareAddress(address);

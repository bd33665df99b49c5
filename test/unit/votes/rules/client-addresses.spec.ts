import { describe, expect, it } from 'vitest';
import { voteState } from '../../../../src/votes/rules/evaluate-vote.ts';
import { clientAddresses } from '../../../../src/votes/rules/client-addresses.ts';
import {
  addressOf,
  faults,
  staleArbiter,
  withClient,
  withClients,
  withStatus,
  withoutArbiter,
  world,
  type Fault,
} from './worlds.ts';

const TRANSLATION = '192.0.2.1';
const translated = withClients((clients) =>
  clients.map((one, port) => ({ ...one, address: `::ffff:${TRANSLATION}`, port })),
);

/** The client addresses of a two-node cluster, in node order. */
const ways = (fault: Fault, named: readonly string[] = []) => {
  const evidence = faults(fault, withStatus({}))(world({ nodeCount: 2 }));
  const found = clientAddresses(evidence, voteState(evidence), named);
  return evidence.inventory.nodes.map(({ id }) => found.get(id) ?? null);
};

describe('the client address of a node', () => {
  it('is its own address, or a translated address that all nodes share', () => {
    expect(ways((same) => same)).toEqual([addressOf(1), addressOf(2)]);
    expect(ways(translated)).toEqual([TRANSLATION, TRANSLATION]);
  });

  it('is not taken from a suspect client, unless a person has confirmed its address', () => {
    const elsewhere = withClient(1, { address: '10.66.6.6' });
    expect(ways(elsewhere)).toEqual([null, addressOf(2)]);
    expect(ways(elsewhere, ['10.66.6.6'])).toEqual(['10.66.6.6', addressOf(2)]);
  });

  it('is not taken from a client without a certificate, or from duplicate clients', () => {
    const bare = { tls: { active: false, certificateVerified: false } } as const;
    expect(ways(withClient(1, bare))).toEqual([null, addressOf(2)]);
    const twice = withClients(([first, ...others]) => (first ? [first, { ...first, port: 1 }, ...others] : []));
    expect(ways(twice)).toEqual([null, addressOf(2)]);
  });

  it('is not taken from a view that does not count', () => {
    expect(ways(staleArbiter)).toEqual([null, null]);
    expect(ways(withoutArbiter)).toEqual([null, null]);
  });
});

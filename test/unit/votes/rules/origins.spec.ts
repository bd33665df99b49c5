import { describe, expect, it } from 'vitest';
import { unauthorisedClientsIn } from '../../../../src/diagnosis/rules/strangers.ts';
import { instant } from '../../../../src/kernel/time.ts';
import { clientAddresses } from '../../../../src/votes/rules/client-addresses.ts';
import { voteState } from '../../../../src/votes/rules/evaluate-vote.ts';
import { unauthorisedClients } from '../../../../src/votes/rules/imposters.ts';
import { needsSecondReading } from '../../../../src/votes/rules/split-brain.ts';
import {
  addressOf,
  CLUSTER,
  faults,
  NOW,
  readingOfNode,
  unchangedFor,
  unreachable,
  withClient,
  withClients,
  withInventory,
  withNet,
  withView,
  world,
  type Fault,
} from './worlds.ts';

const [OLD, NEW] = ['198.51.100.7', '203.0.113.9'];
/** Two heartbeats, after which qnetd lists no lost connection. */
const DROP_MS = 16_000;

const behindRouter = faults(
  withClients((clients) => clients.map((client) => ({ ...client, address: OLD }))),
  withInventory((inventory) => ({ ...inventory, nodes: inventory.nodes.map((node) => ({ ...node, wayIn: OLD })) })),
);
const atNewAddress = withClient(2, { address: NEW });
const alone = withClients((clients) => clients.filter(({ nodeId }) => nodeId === 2));
const connecting = withNet(2, { state: 'connecting', tlsActive: null });
const askedBeforeTheList = withView(2, { unchanged: { from: instant(NOW - 40_000), to: instant(NOW - 30_000) } });

const viewsAfter = (list: readonly Fault[]) => faults(behindRouter, ...list)(world({ nodeCount: 2 }));

/** What is said about the client of the second node, and which address is recorded for it. */
const outcomeOf = (list: readonly Fault[]) => {
  const views = viewsAfter(list);
  const vote = voteState(views);
  return {
    isIntruder: unauthorisedClientsIn(vote.findings).some(({ subject }) => subject === addressOf(2)),
    recorded: clientAddresses(views, vote, []).get(addressOf(2)),
    isOk: vote.state === 'ok',
    isReadAgain: needsSecondReading(vote),
    codes: vote.findings.map(({ code }) => code),
  };
};

describe('a client of a node behind a router', () => {
  it.each<[string, Fault[]]>([
    ['its node confirms it', [atNewAddress, unchangedFor(0)]],
    ['all nodes come from there', [atNewAddress, withClient(1, { address: NEW }), unreachable(2)]],
  ])('shows the new address of the site if %s', (_what, list) => {
    const codes = expect.arrayContaining(['site_address_changed']);
    expect(outcomeOf(list)).toMatchObject({ isIntruder: false, recorded: NEW, codes });
  });

  it.each<[string, Fault[]]>([
    ['the node was last read before it appeared', [atNewAddress, unchangedFor(0), askedBeforeTheList]],
    ['the node was reconnecting before it appeared', [atNewAddress, connecting, unchangedFor(0), askedBeforeTheList]],
    ['the other node may have lost its connection', [atNewAddress, unreachable(2), unchangedFor(DROP_MS - 1)]],
    ['it is the only one, and its node cannot be read', [atNewAddress, alone, unreachable(2), unchangedFor(DROP_MS)]],
    ['it may be the connection that its node has lost', [alone, connecting, unchangedFor(DROP_MS - 1)]],
  ])('is neither an intruder nor trusted while %s', (_what, list) => {
    expect(outcomeOf(list)).toMatchObject({ isIntruder: false, recorded: undefined, isOk: false, isReadAgain: true });
  });

  it('is its own at the last address, although the node cannot be read', () => {
    expect(outcomeOf([alone, unreachable(2), unchangedFor(DROP_MS)])).toMatchObject({ isIntruder: false });
  });

  it.each<[string, Fault[]]>([
    ['as soon as the node says that it is not connected', [atNewAddress, connecting, unchangedFor(0)]],
    ['as soon as the device is seen stopped', [atNewAddress, readingOfNode(2, 'device', 'down'), unchangedFor(0)]],
    ['when the other node has stayed at the old address', [atNewAddress, unreachable(2), unchangedFor(DROP_MS)]],
    ['at the site’s address when it outlasts a lost connection', [alone, connecting, unchangedFor(DROP_MS)]],
    ['at once if it has no certificate', [withClient(2, { tls: { active: true, certificateVerified: false } })]],
  ])('is an intruder %s', (_what, list) => {
    expect(outcomeOf(list)).toMatchObject({ isIntruder: true, recorded: undefined });
  });

  it('is left to its cluster by the instance, but only if the node is known to be behind a router', () => {
    const reading = viewsAfter([atNewAddress]).arbiter?.reading;
    const listed = reading?.kind === 'known' ? reading.value : [];
    const [behind, direct] = [() => OLD, addressOf].map((wayInOf) => {
      const nodes = [1, 2].map((nodeId) => ({ nodeId, addresses: [addressOf(nodeId)], wayIn: wayInOf(nodeId) }));
      return unauthorisedClientsIn(unauthorisedClients(listed, [{ name: CLUSTER, nodes }])).length;
    });
    expect({ behind, direct }).toEqual({ behind: 0, direct: 2 });
  });
});

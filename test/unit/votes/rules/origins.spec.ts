import { describe, expect, it } from 'vitest';
import { unauthorisedClientsIn } from '../../../../src/diagnosis/rules/strangers.ts';
import { instant } from '../../../../src/kernel/time.ts';
import { clientAddresses, foreignAddressesIn } from '../../../../src/votes/rules/client-addresses.ts';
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
  waitingForArbiter,
  withClient,
  withClients,
  withInventory,
  withNet,
  withQuorum,
  withoutView,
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

/** The first node shows that the device of the second casts no vote. */
const seenWithoutVote = withQuorum(1, (status) => ({
  ...status,
  members: status.members.map((row) => (row.nodeId === 2 ? { ...row, device: 'not-registered' } : row)),
}));
const justStarted = faults(readingOfNode(1, 'device', 'down'), withView(1, { unchanged: { from: NOW, to: NOW } }));
/** The second node has booted this long ago, and qnetd has listed its client for much longer. */
const waitingSince = (ms: number): Fault =>
  faults(
    alone,
    waitingForArbiter(2),
    unchangedFor(60_000),
    withView(2, { unchanged: { from: instant(NOW - ms), to: NOW } }),
  );
const withUplinks = withInventory((inventory) => ({
  ...inventory,
  nodes: inventory.nodes.map((node) => ({ ...node, wayIn: `198.51.100.${node.nodeId}` })),
}));
const bothUnreachable = faults(unreachable(1), unreachable(2));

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
    [
      'the other node may have lost its connection',
      [atNewAddress, unreachable(2), seenWithoutVote, unchangedFor(DROP_MS - 1)],
    ],
    ['the other node sees it vote', [atNewAddress, unreachable(2), unchangedFor(DROP_MS)]],
    [
      'the other node has only just started',
      [atNewAddress, unreachable(2), seenWithoutVote, unchangedFor(DROP_MS), justStarted],
    ],
    [
      'no node of a site with two addresses can be read',
      [withUplinks, atNewAddress, bothUnreachable, unchangedFor(DROP_MS)],
    ],
    ['it is the only one, and its node cannot be read', [atNewAddress, alone, unreachable(2), unchangedFor(DROP_MS)]],
    ['it may be from before its node was reset', [waitingSince(DROP_MS - 1)]],
    ['it may be the connection that its node has lost', [alone, connecting, unchangedFor(DROP_MS - 1)]],
    ['it may have been lost just after a change of address', [atNewAddress, alone, connecting, unchangedFor(0)]],
    [
      'it has been listed for long, and its node has only now lost it',
      [alone, connecting, unchangedFor(60_000), withView(2, { unchanged: { from: NOW, to: NOW } })],
    ],
  ])('is neither an intruder nor trusted while %s', (_what, list) => {
    expect(outcomeOf(list)).toMatchObject({ isIntruder: false, recorded: undefined, isOk: false, isReadAgain: true });
  });

  it('is its own at the last address, although the node cannot be read', () => {
    expect(outcomeOf([alone, unreachable(2), unchangedFor(DROP_MS)])).toMatchObject({ isIntruder: false });
  });

  it.each<[string, Fault[]]>([
    ['as soon as the node says that it is not connected', [atNewAddress, connecting, unchangedFor(0)]],
    ['as soon as the device is seen stopped', [atNewAddress, readingOfNode(2, 'device', 'down'), unchangedFor(0)]],
    ['when the other node has stayed at the old address', [atNewAddress, bothUnreachable, unchangedFor(DROP_MS)]],
    [
      'when the other node sees it without a vote',
      [withUplinks, atNewAddress, unreachable(2), seenWithoutVote, unchangedFor(DROP_MS)],
    ],
    ['at the site’s address when it outlasts a lost connection', [alone, connecting, unchangedFor(DROP_MS)]],
    ['when it outlasts the reset of its node', [waitingSince(DROP_MS)]],
    ['at once if it has no certificate', [withClient(2, { tls: { active: true, certificateVerified: false } })]],
  ])('is an intruder %s', (_what, list) => {
    expect(outcomeOf(list)).toMatchObject({ isIntruder: true, recorded: undefined });
  });

  it.each<[string, Fault[], number]>([
    ['its node confirms it', [atNewAddress, unchangedFor(0)], 0],
    ['its node has not been asked', [atNewAddress], 0],
    ['its node denies it', [atNewAddress, connecting, unchangedFor(0)], 1],
  ])('is to the arbiter what it is to the vote if %s', (_what, list, intruders) => {
    const views = viewsAfter(list);
    const listed = views.arbiter?.reading.kind === 'known' ? views.arbiter.reading.value : [];
    const nodes = [1, 2].map((nodeId) => ({ nodeId, addresses: [addressOf(nodeId)] }));
    const foreignAddresses = foreignAddressesIn(voteState(views));
    const found = unauthorisedClients(listed, [{ name: CLUSTER, nodes, foreignAddresses }]);
    expect(unauthorisedClientsIn(found)).toHaveLength(intruders);
  });

  it('is admitted by a firewall only at an address that the vote has recorded', () => {
    const reading = viewsAfter([atNewAddress]).arbiter?.reading;
    const listed = reading?.kind === 'known' ? reading.value : [];
    const counts = [OLD, NEW].map((second) => {
      const nodes = [OLD, second].map((wayIn, at) => ({ nodeId: at + 1, addresses: [addressOf(at + 1)], wayIn }));
      return unauthorisedClientsIn(unauthorisedClients(listed, [{ name: CLUSTER, nodes }])).length;
    });
    expect(counts).toEqual([1, 0]);
  });
});

describe('a client at a new address, of a node that is reached directly', () => {
  const direct = faults(
    withClients((clients) => clients.map((client) => ({ ...client, address: addressOf(client.nodeId) }))),
    withInventory((inventory) => ({
      ...inventory,
      nodes: inventory.nodes.map((node) => ({ ...node, wayIn: node.address })),
    })),
    atNewAddress,
  );
  const JOIN_MS = 5_000;

  it.each<[string, Fault[], string, boolean]>([
    ['is renumbered if the other node sees it vote', [unreachable(2)], 'client_at_new_address', false],
    ['may be either if no node can be read', [bothUnreachable], 'client_at_new_address', true],
    [
      'may be either if the other node sees no vote',
      [unreachable(2), seenWithoutVote, unchangedFor(JOIN_MS)],
      'client_at_new_address',
      true,
    ],
    [
      'has some seconds to join its cluster',
      [unreachable(2), seenWithoutVote, unchangedFor(JOIN_MS - 1)],
      'client_unconfirmed',
      false,
    ],
    [
      'is an intruder if the node is still there, and denies it',
      [connecting, unchangedFor(0)],
      'client_from_elsewhere',
      true,
    ],
    [
      'is an intruder if the device of the node neither answers nor votes',
      [withoutView(2), seenWithoutVote, unchangedFor(JOIN_MS)],
      'client_from_elsewhere',
      true,
    ],
  ])('%s', (_what, list, code, isIntruder) => {
    expect(outcomeOf([direct, ...list])).toMatchObject({
      isIntruder,
      recorded: undefined,
      codes: expect.arrayContaining([code]),
    });
  });

  it('is its own if the node confirms it', () => {
    expect(outcomeOf([direct, unchangedFor(0)])).toMatchObject({ isOk: true, recorded: NEW });
  });
});

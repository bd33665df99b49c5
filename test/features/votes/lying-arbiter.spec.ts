import { beforeAll, describe, expect, it } from 'vitest';
import { SECOND_MS } from '../../../src/kernel/time.ts';
import type { State } from '../../../src/votes/rules/vote-state.ts';
import type { NewReading } from '../../../src/votes/store/source.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { anyError } from '../../unit/any-finding.ts';
import { CLUSTER_NAME } from '../fake-cluster.ts';
import { codesOf, DOWN, sourcesOf, startWellApp, withoutTheVote, type Outputs } from './sources.ts';

/** The output of all hosts while healthy: the best that a forgery or a replay can offer. */
let well: Awaited<ReturnType<typeof newest>>;
const { state, instance, newest, saying, keep, sweep } = sourcesOf(() => app);

const app = forAllTests(startWellApp);
beforeAll(async () => {
  well = await newest();
});

type Say = (outputs: Outputs) => Outputs;
const honest: Say = (same) => same;
const clients =
  (change: (text: string) => string): Say =>
  ({ clients: text = '', ...outputs }) => ({ ...outputs, clients: change(text) });
const status =
  (change: (text: string) => string): Say =>
  ({ status: text = '', ...outputs }) => ({ ...outputs, status: change(text) });
const both =
  (...says: readonly Say[]): Say =>
  (outputs) =>
    says.reduce((said, say) => say(said), outputs);

const said = (which: 'arbiter' | number, say: Say = honest): Promise<NewReading> => saying(which, say, well);

/** Node readings, or their absence; in each case something is wrong with the vote. */
const TRUTHS: Record<string, { readonly is: State; readonly told: () => Promise<NewReading[]> }> = {
  'both nodes lack the vote': {
    is: 'at-risk',
    told: async () => [await said(1, withoutTheVote), await said(2, withoutTheVote)],
  },
  'node 2 lacks the vote': { is: 'at-risk', told: async () => [await said(1), await said(2, withoutTheVote)] },
  'node 2 is down and node 1 is alone': {
    is: 'at-risk',
    told: async () => {
      app.hosts.cluster.down.add(2);
      const [one] = app.hosts.cluster.nodes;
      if (!one) throw new Error('there are two nodes');
      const { quorum, device } = app.hosts.cluster.viewOf(one);
      app.hosts.cluster.down.delete(2);
      const alone = await said(1, (outputs) => ({ ...outputs, quorum: quorum.stdout, device: device.stdout }));
      const { source, at } = await said(2);
      return [alone, { source, at, raw: { unreachable: anyError('ssh_connect_timeout', '10.77.1.2', 'No answer.') } }];
    },
  },
  'no node reports any more': {
    is: 'unknown',
    told: async () => {
      app.clock.advance(10 * 3_600 * SECOND_MS);
      await sweep();
      return [];
    },
  },
  'one node does not report any more': {
    is: 'unknown',
    told: async () => {
      app.clock.advance(10 * 3_600 * SECOND_MS);
      await sweep();
      return [await said(1)];
    },
  },
};

/** False arbiter readings, which may also occur while the nodes are healthy. */
const LIES: Record<string, Say> = {
  'the other membership of a node': clients((text) =>
    text.replace('Membership node list:\t1, 2', 'Membership node list:\t1'),
  ),
  'another ring': clients((text) => text.replace(/Ring ID:\t\t[0-9a-f.]+/, 'Ring ID:\t\t1.ff')),
  'another nodelist': clients((text) => text.replace('Configured node list:\t1, 2', 'Configured node list:\t1, 2, 3')),
  'NACK to a node that counts the vote': clients((text) => text.replace('(ACK)', '(NACK)')),
  'that it has not decided': clients((text) => text.replace('No change (ACK)', 'Wait for reply (ACK)')),
  'data of another cluster under this one’s name': clients((text) =>
    text.replaceAll('Node ID 1:', 'Node ID 11:').replaceAll('Node ID 2:', 'Node ID 12:').replaceAll('10.77.', '10.88.'),
  ),
  'only another cluster': clients((text) => text.replaceAll(CLUSTER_NAME, 'another')),
  'only one of the nodes': both(
    clients((text) => text.slice(0, text.indexOf('    Node ID 2:'))),
    status((text) => text.replace(/(Connected clients:\s+)2/, '$11')),
  ),
  'one node twice': clients((text) => text.replace('Node ID 2:', 'Node ID 1:')),
  'that nobody is connected': both(
    clients(() => ''),
    status((text) => text.replace(/(Connected clients:\s+)2/, '$10').replace(/(Connected clusters:\s+)1/, '$10')),
  ),
  'an empty list, while it counts two clients': clients(() => ''),
  'fewer clients than it lists': status((text) => text.replace(/(Connected clients:\s+)2/, '$11')),
  'more clusters than it lists': status((text) => text.replace(/(Connected clusters:\s+)1/, '$12')),
  'no status beside its list': status(() => ''),
  'that qnetd is down, beside the list of its clients': status(() => DOWN),
  'clients without a certificate': clients((text) => text.replaceAll(' (client certificate verified)', '')),
};

/** Starts with healthy sources, so that the test cannot pass just because nothing is ever ok. */
const mend = async (): Promise<void> => {
  app.clock.advance(SECOND_MS);
  await keep(await said('arbiter'), await said(1), await said(2));
  expect(await state()).toMatchObject({ state: 'ok', presence: 'present' });
};

const expectNotOk = async (): Promise<void> => {
  const row = await state();
  expect(row?.state).not.toBe('ok');
  expect(row?.presence).not.toBe('present');
  expect(codesOf(row)).not.toEqual([]);
  const { body } = await app.admin.get(`/v1/clusters/${app.clusterId}/vote`).expect(200);
  expect(body.state).toBe(row?.state);
  const summary = await app.admin.get('/v1/fleet/summary').expect(200);
  expect(summary.body.clusters.byState.ok).toBe(0);
};

describe('an arbiter that reports good health never overrides its nodes (invariant 21)', () => {
  it.each(Object.entries(TRUTHS))('while %s', async (_truth, { is, told }) => {
    app.clock.advance(SECOND_MS);
    await keep(...(await told()));
    // For the next reading and all later ones.
    for (let looks = 0; looks < 3; looks += 1) {
      app.clock.advance(5 * SECOND_MS);
      await keep(await said('arbiter'));
      await expectNotOk();
      expect((await state())?.state).toBe(is);
    }
    await mend();
  });

  it('nor when it lists an extra, newly acknowledged client', async () => {
    await keep(await said(1, withoutTheVote), await said(2, withoutTheVote));
    await keep(
      await said(
        'arbiter',
        clients((text) => text.replaceAll('No change (ACK)', 'ACK (ACK)')),
      ),
    );
    await expectNotOk();
    await mend();
  });
});

describe('a false arbiter reading never yields ok, even with healthy nodes (invariant 21)', () => {
  it.each(Object.entries(LIES))('%s', async (_lie, lie) => {
    app.clock.advance(SECOND_MS);
    const lied = await said('arbiter', lie);
    expect(lied.raw).not.toEqual((await said('arbiter')).raw);
    await keep(await said(1), await said(2), lied);
    await expectNotOk();
    await mend();
  });

  it('and degrades the instance if it contradicts itself', async () => {
    for (const lie of ['an empty list, while it counts two clients', 'fewer clients than it lists', 'one node twice']) {
      app.clock.advance(SECOND_MS);
      await keep(await said('arbiter', LIES[lie]));
      expect((await instance())?.state, lie).toBe('degraded');
      await mend();
    }
  });
});

describe('an unparsable line about another customer’s cluster', () => {
  it('is quoted only to callers who can see the whole arbiter', async () => {
    app.clock.advance(SECOND_MS);
    await keep(
      await said(
        'arbiter',
        clients((text) => `${text}Cluster "another":\n    Algorithm:\t\tsecret\n`),
      ),
    );
    const { agent } = await app.tokenFor({ scopes: ['read'], customerId: app.customerId });
    const told = [
      (await agent.get(`/v1/clusters/${app.clusterId}/vote`).expect(200)).text,
      (await agent.get(`/v1/clusters/${app.clusterId}/vote-history`).expect(200)).text,
      (await agent.get(`/v1/arbiters/${app.arbiterId}/clients`).expect(200)).text,
    ];
    for (const text of told) {
      expect(text).toContain('arbiter_unreadable');
      expect(text).not.toContain('secret');
    }
    expect((await app.admin.get(`/v1/arbiters/${app.arbiterId}/clients`).expect(200)).text).toContain('secret');
    expect(JSON.stringify(await instance())).toContain('secret');
    await mend();
  });
});

describe('a false reading on top of a real fault', () => {
  it.each(Object.keys(TRUTHS))('does not improve the state: %s', async (name) => {
    for (const lie of Object.values(LIES)) {
      app.clock.advance(SECOND_MS);
      await keep(...((await TRUTHS[name]?.told()) ?? []));
      await keep(await said('arbiter', lie));
      expect((await state())?.state).not.toBe('ok');
      expect((await state())?.presence).not.toBe('present');
    }
    await mend();
  });
});

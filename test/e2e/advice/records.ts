import { readFile } from 'node:fs/promises';
import { expect } from 'vitest';
import type { Chapter } from './describe-advice.ts';
import type { LabHost } from '../../lab/host.ts';
import { RECONCILE } from '../advice.ts';
import { CONF } from '../hand-edits.ts';
import type { Operator } from '../life/operator.ts';
import { arbiterRuns, heal, inTurn, nodeRuns, type Action } from './faults.ts';
import {
  allOf,
  answerTo,
  arbiterJob,
  call,
  clusterJob,
  failedChecks,
  ofCustomer,
  offboard,
  planOf,
  reconcile,
  succeeds,
  untilNo,
  type Lazy,
} from './requests.ts';

export const ids = { spare: '', duplicate: '' };
const create =
  (what: keyof typeof ids, line: string, body: Lazy<Record<string, unknown>>): Action =>
  async (operator) => {
    ids[what] = (await call(line, body)(operator)).id;
  };

const discovery = (hostOf: (operator: Operator) => LabHost) => (operator: Operator) => ({
  ...ofCustomer(operator),
  address: hostOf(operator).address,
  hostKeys: operator.world.lab.allHosts.map(({ fingerprint }) => fingerprint),
});
const ofFirstNode = discovery(({ cluster }) => cluster.first);
const DISCOVER = 'POST /v1/clusters/discovery';
const discovered = answerTo(DISCOVER, ofFirstNode);

export const sameKey = create('duplicate', 'POST /v1/ssh-credentials', async ({ world }) => ({
  name: `second ${crypto.randomUUID()}`,
  user: 'root',
  isShared: true,
  privateKey: await readFile(world.lab.privateKey, 'utf8'),
}));
const arbiterUses = (credential: (operator: Operator) => string): Action =>
  call('PATCH /v1/arbiters/{arbiter}', (operator) => ({ credentialId: credential(operator) }));
const arbiterAt = (address: string) => ['PATCH /v1/arbiters/{arbiter}', { address }] as const;

/** The last readings may be older than the job that has just ended. The remedy says that this can last a minute. */
const forget =
  (path: () => string): Action =>
  async (operator) => {
    const request = `POST ${path()}/forget`;
    const isStillVoting = async (): Promise<boolean> =>
      (await answerTo(request, { dryRun: true })(operator)).some(({ code }) => code === 'still_voting');
    await expect.poll(isStillVoting, { timeout: 60_000, interval: 1_000 }).toBe(false);
    await call(request, {})(operator);
  };

const twin =
  (name: string) =>
  ({ world: { inventory }, cluster }: Operator) => ({
    customerId: inventory.customerId,
    arbiterId: inventory.arbiterId,
    name,
    kind: 'pve',
    nodes: cluster.hosts.map((host) => inventory.nodeOf(host)),
  });
const nodeOfTwin = async (operator: Operator): Promise<string> => {
  const { nodes } = await call<{ nodes: { id: string }[] }>(`GET /v1/clusters/${ids.duplicate}`)(operator);
  return `DELETE /v1/clusters/${ids.duplicate}/nodes/${nodes[0]?.id}`;
};

const GUEST = '/etc/pve/nodes/life-1/qemu-server/100.conf';

export const RECORDS: readonly Chapter[] = [
  {
    name: 'the address is not that of a node',
    ask: answerTo(
      DISCOVER,
      discovery(({ world }) => world.lab.arbiter),
    ),
    advice: { cluster_not_discovered: /Give the address of a cluster node/ },
    follow: call(DISCOVER, ofFirstNode),
  },
  {
    name: 'a node does not answer',
    cause: ({ world }) => world.lab.refuse('life-2', 22),
    ask: discovered,
    advice: { node_not_reached: 'Start the node' },
    follow: inTurn(heal, untilNo('node_not_reached', discovered)),
  },
  {
    name: 'two credentials fit',
    cause: sameKey,
    ask: discovered,
    advice: { credential_not_named: /Name one/ },
    follow: call(DISCOVER, (operator) => Object.assign(ofFirstNode(operator), { credentialId: ids.duplicate })),
  },
  {
    name: 'a credential in use is deleted',
    cause: arbiterUses(() => ids.duplicate),
    ask: answerTo(() => `DELETE /v1/ssh-credentials/${ids.duplicate}`),
    advice: { credential_in_use: /Give them another one first/ },
    follow: inTurn(
      arbiterUses(({ world }) => world.inventory.credentialId),
      call(() => `DELETE /v1/ssh-credentials/${ids.duplicate}`),
    ),
  },
  {
    name: 'a customer is created twice',
    cause: inTurn(
      call('PATCH /v1/customers/{customer}', { externalRefs: [{ system: 'psa', id: '1' }] }),
      create('duplicate', 'POST /v1/customers', { name: 'example gmbh', externalRefs: [{ system: 'psa', id: '2' }] }),
    ),
    ask: answerTo('GET /v1/customers/{customer}'),
    advice: { customer_name_repeated: /delete one entry/ },
    follow: inTurn(
      call(() => `DELETE /v1/customers/${ids.duplicate}`),
      untilNo('customer_name_repeated', answerTo('GET /v1/customers/{customer}')),
    ),
  },
  {
    name: 'a name is used twice',
    ask: answerTo('POST /v1/clusters', twin('LIFE')),
    advice: { name_taken: /Rename one/ },
    follow: create('duplicate', 'POST /v1/clusters', twin('twin')),
  },
  {
    name: 'a node is registered twice',
    cause: call(nodeOfTwin),
    ask: allOf(answerTo('GET /v1/clusters/{cluster}'), answerTo(nodeOfTwin)),
    advice: {
      node_in_two_clusters: /keep only one entry/,
      node_count_out_of_range: /Delete or forget the cluster instead/,
    },
    follow: inTurn(
      call(() => `POST /v1/clusters/${ids.duplicate}/removal`),
      untilNo('node_in_two_clusters', answerTo('GET /v1/clusters/{cluster}')),
    ),
  },
  {
    name: 'a node is registered by name',
    cause: create('duplicate', 'POST /v1/clusters', (operator) =>
      Object.assign(twin('named')(operator), {
        nodes: ['a.invalid', 'b.invalid'].map((address) => ({
          address,
          credentialId: operator.world.inventory.credentialId,
        })),
      }),
    ),
    ask: planOf(arbiterJob('firewall')),
    advice: { node_address_unknown: /with --admit/ },
    follow: inTurn(
      succeeds(arbiterJob('firewall', { admit: ['10.77.9.1', '10.77.9.2'] })),
      succeeds(arbiterJob('firewall', { on: false })),
      call(() => `POST /v1/clusters/${ids.duplicate}/removal`),
    ),
  },
  {
    name: 'the arbiter gets another address',
    cause: arbiterRuns('ip addr add 10.77.0.102/16 dev eth0'),
    ask: answerTo(...arbiterAt('10.77.0.102')),
    advice: { clusters_use_old_address: RECONCILE },
    follow: inTurn(reconcile, nodeRuns(`grep 'host: 10.77.0.102' ${CONF}`)),
  },
  {
    name: 'an arbiter has no shared qnetd',
    cause: create('spare', 'POST /v1/arbiters', ({ world }) =>
      Object.assign(world.inventory.nodeOf(world.lab.spareArbiter), { name: 'spare', isolation: 'per-customer' }),
    ),
    ask: answerTo('POST /v1/jobs', () => ({ kind: 'prepare-arbiter', arbiterId: ids.spare })),
    advice: { instance_not_named: /Select one with --customer/ },
    follow: succeeds((operator) =>
      Promise.resolve({ kind: 'prepare-arbiter', arbiterId: ids.spare, options: ofCustomer(operator) }),
    ),
  },
  {
    name: 'the arbiter is a guest of the cluster',
    cause: async ({ world, cluster }) =>
      cluster.first.writeFile(GUEST, `net0: virtio=${await world.lab.arbiter.readFile('/sys/class/net/eth0/address')}`),
    ask: failedChecks('clusters/{cluster}'),
    advice: { arbiter_apart: 'Use another machine' },
    follow: inTurn(
      succeeds(clusterJob('reconcile', () => ({ toArbiterId: ids.spare }))),
      untilNo('arbiter_apart', failedChecks('clusters/{cluster}')),
      nodeRuns(`rm ${GUEST}`),
    ),
  },
  {
    name: 'an arbiter in use is deleted',
    ask: allOf(
      answerTo(() => `DELETE /v1/arbiters/${ids.spare}`),
      answerTo(() => `POST /v1/arbiters/${ids.spare}/forget`, {}),
    ),
    advice: { arbiter_not_empty: /forget/, arbiter_has_clusters: /Move them to another arbiter with "umpire move"/ },
    follow: inTurn(
      succeeds(clusterJob('reconcile', ({ world }) => ({ toArbiterId: world.inventory.arbiterId }))),
      forget(() => `/v1/arbiters/${ids.spare}`),
    ),
  },
  {
    name: 'a voting cluster is forgotten',
    ask: answerTo('POST /v1/clusters/{cluster}/forget', {}),
    advice: { still_voting: /Off-board instead/ },
    follow: inTurn(
      offboard,
      forget(() => '/v1/clusters/{cluster}'),
    ),
    endsWithoutVote: true,
  },
];

import { Client } from '../client.ts';
import type { Chapter } from './describe-advice.ts';
import { addLine, CONF } from '../hand-edits.ts';
import { cancel, runInto } from './course.ts';
import { ARBITER_NSS, arbiterRuns, heal, inTurn, onNodes, readOnly, sshdWith, type Action } from './faults.ts';
import {
  answerTo,
  arbiterJob,
  call,
  clusterJob,
  findingsIn,
  ofCustomer,
  offboard,
  onboarded,
  planOf,
  reconcile,
  succeeds,
  untilNo,
  withoutLast,
  type Question,
} from './requests.ts';

const MANAGEMENT = ['10.77.1.201', '10.77.1.202'];
const STOP = 'systemctl stop corosync-qdevice corosync';
const START = 'systemctl reset-failed; systemctl start corosync';

const spareRuns =
  (line: string): Action =>
  ({ cluster }) =>
    cluster.spare.host.run(line);
const formed: Action = ({ cluster }) => cluster.formed();
const followingRefusals: Action = (operator) => operator.reconcile();

const lastLeaves: Action = async ({ cluster }) => {
  const { last } = cluster;
  await cluster.stop(last);
  await cluster.remove(last);
};
const spareJoins: Action = ({ cluster }) => cluster.add(cluster.spare);

const clusterDown = onNodes([STOP, START]);

const asCustomer: Question = async (operator) => {
  const { token } = await call<{ token: string }>('POST /v1/tokens', {
    ...ofCustomer(operator),
    name: 'own',
    scopes: ['operate', 'read'],
  })(operator);
  const job = await clusterJob('reconcile', { hostKeys: [operator.cluster.last.fingerprint] })(operator);
  return findingsIn((await new Client(operator.world.client.url, token).ask('POST', '/v1/jobs', job)).body);
};

const frozenOnboarding: Action = (operator) =>
  runInto(
    { at: 'record-onboarding', cause: inTurn(onNodes(readOnly(CONF)).cause, cancel) },
    clusterJob('onboard'),
    operator,
  );

/** The cluster begins with four nodes. */
export const MEMBERS: readonly Chapter[] = [
  {
    name: 'the clean-up of a node that missed an off-boarding',
    job: clusterJob('offboard'),
    given: inTurn(
      ({ cluster }) => cluster.begin(4),
      onboarded,
      ({ cluster }) => cluster.stop(cluster.last),
      succeeds(withoutLast),
    ),
    obstacles: [
      {
        name: 'the others are down',
        cause: clusterDown.cause,
        follow: inTurn(clusterDown.follow, formed),
        advice: { no_whole_node: /Start the cluster first/ },
      },
      {
        name: 'it runs on its own',
        cause: inTurn(({ world }) => world.lab.partition(['life-4'], ['life-1', 'life-2', 'life-3']), spareRuns(START)),
        follow: inTurn(spareRuns(STOP), heal),
        advice: { node_apart: new RegExp(STOP) },
      },
      {
        name: 'its file was edited',
        cause: spareRuns(`echo '# ours' >>${CONF}`),
        follow: async ({ cluster }) => cluster.spare.host.writeFile(CONF, await cluster.config()),
        advice: { leftover_config_differs: /Copy theirs to it/ },
      },
    ],
    finish: inTurn(({ cluster }) => cluster.start(cluster.spare), onboarded),
  },
  {
    name: 'two nodes leave',
    cause: inTurn(lastLeaves, lastLeaves),
    ask: planOf(clusterJob('reconcile')),
    advice: { node_left: /must not start corosync/ },
    follow: async (operator) => {
      const { findings } = await operator.reconcile();
      for (const { subject, action } of findings.filter(({ code }) => code === 'node_left'))
        await operator.cluster.machines
          .find(({ address }) => address === subject)
          ?.host.run(action?.command ?? 'false');
    },
  },
  {
    name: 'a customer wants to add a node',
    cause: spareJoins,
    ask: asCustomer,
    advice: { credential_not_own: /only the provider can confirm/ },
    follow: followingRefusals,
  },
  {
    name: 'only one node is left',
    cause: inTurn(
      lastLeaves,
      followingRefusals,
      offboard,
      ({ cluster }) => cluster.edit(addLine('quorum', 'two_node: 1')),
      lastLeaves,
    ),
    ask: planOf(clusterJob('reconcile')),
    advice: { too_few_nodes: /second node first/ },
    follow: inTurn(spareJoins, followingRefusals),
  },
  {
    name: 'a cluster with a frozen job is forgotten',
    cause: inTurn(offboard, frozenOnboarding),
    ask: answerTo('POST /v1/clusters/{cluster}/forget', { force: true }),
    advice: { job_abandoned: 'register the cluster again', left_on_host: 'register the cluster again' },
    follow: inTurn(onNodes(readOnly(CONF)).follow, (operator) => operator.register(), reconcile),
  },
  {
    name: 'an arbiter that was given up comes back',
    cause: ({ world }) => world.lab.arbiter.cut(),
    ask: async (operator) => (await succeeds(clusterJob('offboard', { arbiterGone: true }))(operator)).findings,
    advice: { arbiter_left_behind: new RegExp(`until ${ARBITER_NSS} is deleted`) },
    follow: inTurn(
      arbiterRuns(`systemctl stop corosync-qnetd; rm -r ${ARBITER_NSS}`),
      ({ world }) => world.lab.arbiter.plug(),
      untilNo('ssh_unreachable', planOf(arbiterJob('prepare-arbiter'))),
      onboarded,
    ),
  },
  {
    name: 'all SSH addresses change',
    cause: ({ cluster }) =>
      Promise.all(
        cluster.hosts.map((host, at) =>
          host.run(`ip addr add ${MANAGEMENT[at]}/16 dev eth0\n${sshdWith(`ListenAddress ${MANAGEMENT[at]}`)[0]}`),
        ),
      ),
    ask: planOf(clusterJob('reconcile')),
    advice: { cluster_not_found: /repeat the request .* with --address/ },
    follow: (operator) => operator.reconcile({ addresses: MANAGEMENT }),
  },
];

import type { LabHost } from '../lab/host.ts';
import { Imposter } from './imposter.ts';
import { lacks, lists, SILENT, SOON, stdoutOf, visits, type Scene, type Situation } from './situation.ts';

const NETWORK = /check the network between the nodes/i;
const NODE_TWO = /Node ID 2:/;

const startDevice = (scene: Scene) =>
  scene.two.run('systemctl reset-failed corosync-qdevice; systemctl start corosync-qdevice');
const namesOf = ({ cluster }: Scene): string[] => cluster.nodes.map(({ name }) => name);

const foreigner = visits(({ two: node, cluster, arbiter: host }) =>
  Imposter.withCertificateOf(node, cluster.name, 3, host),
);
const double = visits(async ({ two: node, cluster, arbiter: host }) => {
  await node.run('systemctl stop corosync-qdevice');
  const guest = await Imposter.withCertificateOf(node, cluster.name, 2, host);
  await node.run('systemctl start corosync-qdevice');
  return guest;
});

/** Makes a tool on a node repeat its current output forever, as on a compromised node or in a replay. */
const parrot = (node: LabHost, line: string) => {
  const path = `/usr/local/sbin/${line.split(' ', 1)[0]}`;
  return node.run(
    `${line} >/root/said; code=$?; { echo '#!/bin/sh'; echo "cat <<'SAID'"; cat /root/said; echo SAID; echo "exit $code"; } >${path}; chmod 755 ${path}`,
  );
};

/** Situations that arise in a cluster. Ordinary faults are in `fault-table` and in the simulation. */
export const OF_A_CLUSTER: readonly Situation[] = [
  {
    name: 'a stranger with a stolen certificate has the id of a node',
    ...double,
    heal: async (scene) => {
      await double.heal(scene);
      await scene.two.run('systemctl restart corosync-qdevice');
    },
    fact: lists(/:10\.77\.0\.1:/),
    states: ['at-risk'],
    findings: ['client_undecided@two'],
    ofArbiter: ['client_from_elsewhere'],
    alerts: ['imposter', 'imposter@arbiter'],
    withinS: SOON,
  },
  {
    name: 'a stranger with a stolen certificate joins as an extra node',
    ...foreigner,
    fact: lists(/Node ID 3:/),
    states: ['at-risk'],
    findings: ['unexpected_client'],
    ofArbiter: ['unexpected_client'],
    alerts: ['imposter', 'imposter@arbiter'],
    withinS: SOON,
  },
  {
    name: 'a node lies: it repeats its last healthy quorum output while qdevice is stopped',
    cause: async ({ two: node }) => {
      await parrot(node, 'corosync-quorumtool -s');
      await parrot(node, 'corosync-qdevice-tool -sv');
      await node.run('systemctl stop corosync-qdevice');
    },
    heal: async (scene) => {
      await scene.two.run('rm /usr/local/sbin/corosync-*');
      await startDevice(scene);
    },
    fact: lacks(NODE_TWO),
    states: ['at-risk'],
    findings: ['client_absent@two', 'views_disagree@two'],
    alerts: ['vote_at_risk'],
    withinS: SOON,
  },
  {
    name: 'the nodes are cut off from each other, and qnetd from both',
    cause: async (scene) => {
      await scene.lab.partition(['arbiter'], namesOf(scene));
      await scene.lab.partition([scene.one.name], [scene.two.name]);
    },
    heal: async (scene) => {
      await scene.lab.rejoin([scene.one.name], [scene.two.name]);
      await scene.lab.rejoin(['arbiter'], namesOf(scene));
    },
    fact: async (scene) => /Quorate:\s+No/.test(await stdoutOf(scene.two, 'corosync-quorumtool -s')),
    states: ['lost'],
    findings: ['quorum_lost', 'cluster_absent_at_arbiter'],
    advice: { quorum_lost: /Bring back whichever/, cluster_absent_at_arbiter: NETWORK },
    alerts: ['vote_lost'],
    withinS: SILENT,
  },
];

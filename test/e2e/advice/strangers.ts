import { Imposter } from '../imposter.ts';
import type { Chapter } from './describe-advice.ts';
import { firstSuperseded } from './certificates.ts';
import { inTurn, nodeRuns, onNode, restartDevices, untilHealthy, type Action } from './faults.ts';
import {
  allOf,
  arbiterJob,
  clusterJob,
  failedChecks,
  planOf,
  reconcile,
  rotate,
  succeeds,
  theFleet,
  theVote,
} from './requests.ts';

let imposter: Imposter | undefined;
const disconnect: Action = async () => imposter?.leave();
const connectAs =
  (name: string, nodeId: number): Action =>
  async ({ cluster }) => {
    imposter = await Imposter.withCertificateOf(cluster.first, name, nodeId, cluster.lab.arbiter);
  };

/** The stolen certificate is that of the first node. */
const shutOut = inTurn(succeeds(clusterJob('revoke', { nodeId: 1, now: true })), disconnect, reconcile);

const relay = onNode([
  'systemd-run -q --collect --unit relay --socket-property ListenStream=5403 /lib/systemd/systemd-socket-proxyd 10.77.0.2:5403',
  'systemctl stop relay.socket relay.service',
]);

export const STRANGERS: readonly Chapter[] = [
  {
    name: 'a node runs a second client',
    cause: inTurn(
      relay.cause,
      async ({ cluster: { first } }) => (imposter = await Imposter.withCertificateOf(first, 'life', 3, first)),
    ),
    ask: theFleet,
    advice: { client_appears_twice: /Find out what runs on that machine/ },
    follow: inTurn(relay.follow, disconnect),
  },
  {
    name: 'a stolen certificate is used under a similar name',
    cause: connectAs('LIFE', 1),
    ask: allOf(theVote, theFleet, planOf(arbiterJob('firewall')), failedChecks('arbiters/{arbiter}')),
    advice: {
      client_of_unknown_cluster: /revoke its certificate/,
      clients_known: /revoke its certificate/,
      firewall_shuts_out: /Deal with it first/,
      cluster_name_collision: 'revoke',
    },
    follow: shutOut,
  },
  {
    name: 'a stolen certificate is used in place of a node',
    cause: inTurn(nodeRuns('systemctl stop corosync-qdevice'), connectAs('life', 1)),
    advice: { client_from_elsewhere: 'find out who is at', client_undecided: /compare the node lists/ },
    follow: inTurn(disconnect, restartDevices, untilHealthy, rotate, succeeds(clusterJob('revoke', firstSuperseded))),
  },
];

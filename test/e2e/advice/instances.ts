import type { Chapter } from './describe-advice.ts';
import {
  andThen,
  arbiterRuns,
  blocked,
  hanging,
  inTurn,
  missing,
  onArbiter,
  onNode,
  readOnly,
  RESTART_QNETD,
  stopped,
  unstartable,
  unstoppable,
  untrusted,
} from './faults.ts';
import { allOf, arbiterJob, call, clusterJob, ofCustomer, onboarded, planOf, succeeds, theVote } from './requests.ts';

const OWN = '/var/lib/private/umpire-qnetd/5410';
const prepareOwn = arbiterJob('prepare-arbiter', ofCustomer);
const retireOwn = arbiterJob('retire-instance', ofCustomer);
const undeletable = onArbiter(readOnly(OWN));

const plainText = onArbiter(
  andThen(
    ["sed -i 's/-s req/-s on/' /etc/default/corosync-qnetd", "sed -i 's/-s on/-s req/' /etc/default/corosync-qnetd"],
    RESTART_QNETD,
  ),
);

const ofNewCustomer = arbiterJob('prepare-arbiter', async (operator) => ({
  customerId: (await call('POST /v1/customers', { name: 'Second GmbH' })(operator)).id,
}));

export const INSTANCES: readonly Chapter[] = [
  {
    name: 'qnetd accepts plain text',
    ...plainText,
    ask: allOf(planOf(clusterJob('reconcile')), theVote),
    advice: { arbiter_tls_not_required: /Run it with "-s req"/, arbiter_accepts_plaintext: /Run it with "-s req"/ },
  },
  {
    name: 'the rotation of an arbiter',
    job: arbiterJob('rotate'),
    obstacles: [
      {
        name: 'a handshake is asked for',
        job: arbiterJob('rotate', { proof: 'handshake' }),
        advice: { proof_not_possible: /Leave "proof" out/ },
      },
      {
        name: 'a device stops',
        at: 'confirm-clients',
        ...onNode(stopped('corosync-qdevice')),
        advice: { clients_not_back: 'and those nodes' },
      },
    ],
  },
  {
    name: 'a firewall',
    job: arbiterJob('firewall'),
    obstacles: [
      { name: 'nft is missing', ...onArbiter(missing('/usr/sbin/nft')), advice: { nft_missing: /install nftables/ } },
      {
        name: 'its unit cannot start',
        ...onArbiter(unstartable('umpire-firewall@')),
        advice: { firewall_not_put: 'from nft or systemd' },
      },
      {
        name: 'qnetd hangs for a moment',
        at: 'put-firewall',
        ...onArbiter(hanging('corosync-qnetd')),
        advice: { qnetd_silent: 'Try again' },
      },
    ],
  },
  {
    name: 'the removal of a firewall',
    job: arbiterJob('firewall', { on: false }),
    given: inTurn(onboarded, succeeds(arbiterJob('firewall'))),
    obstacles: [
      {
        name: 'its unit cannot be stopped',
        ...onArbiter(unstoppable('umpire-firewall@')),
        advice: { firewall_not_dropped: 'from nft or systemd' },
      },
    ],
  },
  {
    name: 'a customer’s own qnetd',
    job: prepareOwn,
    obstacles: [
      {
        name: '/etc/systemd turns read-only',
        at: 'start-qnetd',
        ...onArbiter(readOnly('/etc/systemd/system')),
        advice: { unit_not_written: 'Run `df /etc /var` on the arbiter' },
      },
    ],
  },
  {
    name: 'a move',
    job: clusterJob('move', { to: 'own' }),
    given: inTurn(onboarded, succeeds(prepareOwn)),
    obstacles: [
      {
        name: 'the new port is closed',
        ...onArbiter(blocked(5410)),
        advice: { arbiter_port_closed: /Open it for the nodes/ },
      },
      {
        name: 'the new qnetd does not trust its CA',
        ...onArbiter(untrusted(`${OWN}/nssdb`)),
        advice: { handshake_failed: 'Compare `certutil -L`' },
      },
    ],
  },
  {
    name: 'a qnetd for one more customer',
    job: ofNewCustomer,
    obstacles: [
      {
        name: 'all ports are in use',
        follow: ({ world }) => world.service.restart({ UMPIRE_QNETD_PORTS: '5410-5411' }),
        advice: { no_port_left: /Extend UMPIRE_QNETD_PORTS/ },
      },
    ],
  },
  {
    name: 'the retirement of a qnetd',
    job: retireOwn,
    obstacles: [
      {
        name: 'it has a cluster',
        follow: succeeds(clusterJob('move', { to: 'shared' })),
        advice: { instance_in_use: /or move them/ },
      },
      {
        name: 'it cannot be stopped',
        ...onArbiter(unstoppable('umpire-qnetd@')),
        advice: { qnetd_not_stopped: '`systemctl status`' },
      },
      {
        name: 'its directory cannot be deleted',
        at: 'delete-instance',
        cause: undeletable.cause,
        follow: inTurn(
          undeletable.follow,
          arbiterRuns(`rm -rf ${OWN} /var/lib/umpire-qnetd/5410`),
          succeeds(prepareOwn),
        ),
        advice: { instance_kept: 'Delete it by hand', database_not_deleted: 'read-only' },
      },
    ],
  },
];

import { readInstalledList } from '../../../../src/certificates/rules/installed-list.ts';
import { nextThisUpdate, revocationTime } from '../../../../src/certificates/rules/revocation.ts';
import type { SerialNumber } from '../../../../src/certificates/rules/serial.ts';
import { randomSerialNumber } from '../../../../src/certificates/x509/random-serial.ts';
import { Nickname, revokedNickname } from '../../../../src/corosync/qnetd/nss.ts';
import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import { plus } from '../../../../src/kernel/time.ts';
import { revocationListsIn } from '../../../../src/platform/crypto/nss-lists.ts';
import type { Script } from '../../../../src/platform/ssh/script.ts';
import { clientsDigest } from '../../../features/fake-arbiter.ts';
import { ARBITER_ADDRESS, sha256 } from '../../../features/fake-cluster.ts';
import { must } from '../../certificates/x509/authority.ts';
import { SERVICE_ADDRESS } from '../../corosync/scripts/sandbox/sandbox.ts';
import { anyCertificate, AUTHORITY, completion, isRequest } from '../certificates.ts';
import {
  call,
  devicesRun,
  NEW,
  OLD,
  onArbiter,
  OWN_PORT,
  QNETD_LIVE,
  QNETD_STAGE,
  type ArbiterCase,
  type Given,
  type Step,
} from '../case.ts';

const given = [devicesRun];
const usesOwnInstance: Given = ({ cluster }) => {
  for (const node of cluster.nodes) Object.assign(node, { runsDevice: true, instance: OWN_PORT });
};

const swap = (script: Script, digest?: string): Step => ({
  script,
  prepare: ({ cluster }) => ({ args: [QNETD_STAGE, QNETD_LIVE, digest ?? clientsDigest(cluster), 'stock'] }),
});
const REPLACE = swap(SCRIPTS.replaceQnetdDatabase);
const DELETE_OLD = call(SCRIPTS.deleteOldDatabases, [QNETD_LIVE]);
const NO_CLIENTS = sha256('');

const START = call(SCRIPTS.startInstance, [OWN_PORT, 'no', ARBITER_ADDRESS]);
const STOP = call(SCRIPTS.stopInstance, [OWN_PORT]);
const IN_USE = { given: [usesOwnInstance], refuses: 'qnetd_in_use' };

const ADMITTED = { PAYLOAD_ADMITTED: '10.77.1.1' };
const PUT_FIREWALL = call(SCRIPTS.putFirewall, [OWN_PORT, OWN_PORT], ADMITTED);
/** For a script that only feature tests answer: a sound host gives that answer. */
const asInjected = { injected: () => undefined };

const INSTANCES: readonly ArbiterCase[] = [
  ...onArbiter(REPLACE, {
    'restarts qnetd once': { given, changes: { database: NEW, databaseBefore: OLD, restarts: 1 } },
    'refuses if the clients have changed': {
      given,
      call: swap(SCRIPTS.replaceQnetdDatabase, NO_CLIENTS),
      refuses: 'clients_changed',
    },
    'counts the clients of the instance that it is given': {
      given: [usesOwnInstance],
      call: call(SCRIPTS.replaceQnetdDatabase, [QNETD_STAGE, QNETD_LIVE, NO_CLIENTS, OWN_PORT]),
      refuses: 'clients_changed',
    },
  }),
  ...onArbiter(swap(SCRIPTS.restoreQnetdDatabase), {
    'restarts qnetd once more': {
      given,
      earlier: [REPLACE],
      changes: { database: OLD, databaseBefore: null, restarts: 2 },
    },
    'restarts nothing if nothing was replaced': { given },
    'refuses if the clients have changed': {
      given,
      earlier: [REPLACE],
      call: swap(SCRIPTS.restoreQnetdDatabase, NO_CLIENTS),
      refuses: 'clients_changed',
    },
    'refuses once the previous database is deleted': {
      given,
      earlier: [REPLACE, DELETE_OLD],
      refuses: 'database_not_swapped',
    },
  }),
  ...onArbiter(DELETE_OLD, { 'deletes the previous one': { earlier: [REPLACE], changes: { databaseBefore: null } } }),
  ...onArbiter(call(SCRIPTS.removeCertificates, [QNETD_STAGE, QNETD_LIVE]), { 'leaves the live database': {} }),
  ...onArbiter(call(SCRIPTS.restoreUnit, ['corosync-qnetd.service', '-', 'no', 'no']), { 'restarts nothing': {} }),
  ...onArbiter(START, {
    'leaves the stock instance alone': { given },
    'does not restart one that has clients': IN_USE,
    'sets one up that has clients': {
      given: [usesOwnInstance],
      call: { ...START, args: [...START.args, 'keep-stopped'] },
    },
  }),
  ...onArbiter(STOP, {
    'leaves the stock instance alone': { given, earlier: [START] },
    'does not stop one that has clients': IN_USE,
  }),
  ...onArbiter(call(SCRIPTS.deleteInstance, [OWN_PORT]), {
    'leaves the stock instance alone': { given, earlier: [START, STOP] },
    'does not delete one that has clients': IN_USE,
  }),
  ...onArbiter(call(SCRIPTS.renewSettings, ['stock', ARBITER_ADDRESS]), { 'restarts nothing': asInjected }),
  ...onArbiter(PUT_FIREWALL, {
    'prints the address of the service': { ...asInjected, prints: `service ${SERVICE_ADDRESS}\n` },
    'refuses if nft does': { injected: (host) => host.fails('nft'), refuses: 'firewall_not_put' },
  }),
  ...onArbiter(call(SCRIPTS.admitNodes, [OWN_PORT], ADMITTED), {
    'prints the address of the service': {
      injected: (host) => host.write(`/etc/umpire-firewall/${OWN_PORT}.nft`),
      prints: `service ${SERVICE_ADDRESS}\n`,
    },
  }),
];

const [ONE, TWO] = [randomSerialNumber(), randomSerialNumber()];
const ofList = (number: number) => [QNETD_LIVE, Nickname.qnetCa, number];

const publish = (number: number, serials: readonly SerialNumber[], leftOut = ''): Step => ({
  script: SCRIPTS.publishRevocations,
  prepare: async () => {
    const { now, issuer } = AUTHORITY;
    const list = await issuer.signList({
      number,
      thisUpdate: plus(nextThisUpdate(now, null), number * 1_000),
      nextUpdate: issuer.validity.notAfter,
      entries: serials.map((serial) => ({ serial, revokedAt: revocationTime(now), reason: 'keyCompromise' })),
    });
    const PAYLOAD_CRL = Buffer.from(must(list).der).toString('base64');
    return { args: ofList(number), payload: { PAYLOAD_CRL, PAYLOAD_LEFT_OUT: leftOut } };
  },
});
const withdraw = (number: number, leftOut: string) =>
  call(SCRIPTS.withdrawRevocations, ofList(number), { PAYLOAD_LEFT_OUT: leftOut });

/** The list as the service reads it, and how many signed lists come with it. */
const reads = (stdout: string) => {
  const { number, serials, database } = must(readInstalledList(stdout, 'arbiter'));
  return { number, serials, proofs: revocationListsIn(Buffer.from(database ?? '', 'base64')).length };
};

const client = await anyCertificate('client');
const NICKNAME = revokedNickname(client.serial);
const DISTRUST = call(SCRIPTS.distrustCertificate, [QNETD_LIVE, NICKNAME, 'stock'], {
  PAYLOAD_CERTIFICATE: client.pem,
});
const REQUEST = call(SCRIPTS.requestKey, [QNETD_STAGE, 'Qnetd Server', QNETD_LIVE, Nickname.qnetdCert]);
const earlier = [publish(2, [ONE])];

const WITH_NSS: readonly ArbiterCase[] = [
  ...onArbiter(REQUEST, { 'prints a request': { reads: isRequest, prints: true } }),
  ...onArbiter(completion(SCRIPTS.buildDatabase, QNETD_STAGE, 'server'), {
    'leaves the live database': { earlier: [REQUEST] },
  }),
  ...onArbiter(DISTRUST, {
    'adds the certificate': { changes: { distrusted: [NICKNAME] } },
    'refuses if certutil fails': {
      injected: (host) => host.fails('certutil', '-A *'),
      refuses: 'certificate_not_distrusted',
    },
  }),
  ...onArbiter(call(SCRIPTS.trustCertificate, [QNETD_LIVE, NICKNAME]), {
    'removes the certificate': { earlier: [DISTRUST], changes: { distrusted: [] } },
  }),
  ...onArbiter(call(SCRIPTS.lookRefusals, [QNETD_LIVE, Nickname.qnetCa]), {
    'prints nothing if nothing is revoked': {},
    'prints distrusted and listed serials': { earlier: [DISTRUST, ...earlier], prints: `${client.serial}\n${ONE}\n` },
  }),
  ...onArbiter(call(SCRIPTS.readRevocations, ofList(1)), {
    'prints nothing without a list': {},
    'proves a newer list': { earlier, reads, prints: { number: 2, serials: [ONE], proofs: 1 } },
    'does not prove a known list': {
      earlier,
      call: call(SCRIPTS.readRevocations, ofList(2)),
      prints: `2\n${ONE}\n`,
    },
  }),
  ...onArbiter(publish(3, [TWO]), {
    'installs the first list': { changes: { revocations: { number: 3, serials: [TWO] } } },
    'loses no revocation': { earlier, refuses: 'crl_overtaken' },
    'leaves out what it may': {
      earlier,
      call: publish(3, [TWO], ONE),
      changes: { revocations: { number: 3, serials: [TWO] } },
    },
    'accepts a later list that has its serials': { earlier: [publish(4, [TWO])] },
    'refuses a later list that lacks them': { earlier: [publish(4, [ONE])], refuses: 'crl_overtaken' },
  }),
  ...onArbiter(withdraw(2, ONE), {
    'removes the list': { earlier, changes: { revocations: null } },
    'keeps a later list': { earlier: [publish(3, [ONE])] },
    'loses no other revocation': { earlier, call: withdraw(2, TWO), refuses: 'crl_overtaken' },
  }),
];

export const ARBITER: readonly ArbiterCase[] = [...INSTANCES, ...WITH_NSS.map((one) => ({ ...one, nss: true }))];

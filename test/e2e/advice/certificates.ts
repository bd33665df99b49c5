import { cancel } from './course.ts';
import type { Chapter } from './describe-advice.ts';
import type { Operator } from '../life/operator.ts';
import {
  ARBITER_NSS,
  arbiterRuns,
  closedPort,
  hanging,
  inTurn,
  missing,
  NODE_NSS,
  nodeRuns,
  onArbiter,
  onNode,
  powerCycled,
  qnetdOnACopy,
  readOnly,
  readOnlyArbiter,
  readOnlyNode,
  stuckDevice,
  untrusted,
} from './faults.ts';
import { call, clusterJob, onboarded, reconcile, rotate } from './requests.ts';

/** Somebody adds a certificate to a database. */
export const addedAs = (nickname: string, database: string): string =>
  `openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout /dev/null -subj '/CN=${nickname}' |
    certutil -A -a -n '${nickname}' -t ,, -d sql:${database}`;

const withoutTstclnt = onNode(missing('/usr/bin/tstclnt'));
const revokeNow = clusterJob('revoke', { nodeId: 1, now: true });
const revokeLater = clusterJob('revoke', { nodeId: 1 });

export const firstSuperseded = async (operator: Operator) => {
  const { items } = await call<{ items: { id: string }[] }>('GET /v1/certificates?state=superseded')(operator);
  return { certificateId: items[0]?.id };
};

/** A list in the name of the service's CA, from another key. */
const FOREIGN_LIST = `cd "$(mktemp -d)" && : >index && echo 7f >number && openssl ecparam -genkey -name prime256v1 >key &&
  certutil -L -a -n 'QNet CA' -d sql:${ARBITER_NSS} | openssl x509 -key key >ca &&
  printf '[c]\\ndatabase=index\\ncrlnumber=number\\n' >conf &&
  openssl ca -gencrl -config conf -name c -md sha256 -crldays 9 -keyfile key -cert ca | openssl crl -outform der >list &&
  crlutil -I -B -i list -d sql:${ARBITER_NSS}`;

const hungQnetd = onArbiter(hanging('corosync-qnetd'));
const distrust = onArbiter(untrusted(ARBITER_NSS));

export const CERTIFICATES: readonly Chapter[] = [
  {
    name: 'a rotation',
    job: clusterJob('rotate'),
    finish: nodeRuns(`[ $(ls -d ${NODE_NSS}.* | wc -l) = 1 ]`),
    obstacles: [
      { name: 'tstclnt is missing', ...withoutTstclnt, advice: { proof_by_restart: 'install `libnss3-tools`' } },
      {
        name: 'the database changes after it was copied',
        at: 'build-database',
        cause: nodeRuns(addedAs('one', NODE_NSS)),
        advice: { database_not_copied: 'try again' },
      },
      {
        name: 'it changes after the copy was checked',
        at: 'adopt-certificate',
        cause: nodeRuns(addedAs('two', NODE_NSS)),
        advice: { nss_database_changed: 'Try again' },
      },
      {
        name: 'it turns read-only',
        at: 'adopt-certificate',
        ...onNode(readOnly(NODE_NSS)),
        advice: { database_not_swapped: 'read-only' },
      },
      {
        name: 'qnetd stops trusting its CA',
        at: 'prove-certificate',
        ...distrust,
        advice: { certificate_not_accepted: /Check which CAs its database trusts/ },
      },
      { name: 'the port is closed', ...closedPort, advice: { certificate_not_proven: /Fix this/ } },
      {
        name: 'the old copy cannot be deleted',
        at: 'delete-old-databases',
        ...readOnlyNode,
        advice: { old_database_kept: /The next rotation will try again/ },
      },
    ],
  },
  {
    name: 'a revocation',
    job: clusterJob('revoke', firstSuperseded),
    given: inTurn(onboarded, rotate),
    obstacles: [
      {
        name: 'the certificate is unknown',
        job: clusterJob('revoke', { nodeId: 9 }),
        advice: { certificate_not_of_cluster: 'lists which certificates can be revoked' },
      },
      {
        name: 'nobody uses it',
        job: clusterJob('revoke', async (operator) => Object.assign(await firstSuperseded(operator), { now: true })),
        advice: { no_connection_to_end: /Try again without "now"/ },
      },
      {
        name: 'crlutil is missing',
        ...onArbiter(missing('/usr/bin/crlutil')),
        advice: { crl_not_read: '`libnss3-tools` is installed' },
      },
      {
        name: 'the arbiter has a foreign list',
        ...onArbiter([FOREIGN_LIST, `crlutil -D -n 'QNet CA' -d sql:${ARBITER_NSS}`]),
        advice: { crl_not_ours: 'delete it with `crlutil -D`' },
      },
      {
        name: 'the arbiter turns read-only',
        at: 'publish-revocations',
        ...readOnlyArbiter,
        advice: { crl_not_published: 'read-only' },
      },
      {
        name: 'it turns read-only before an undo',
        job: revokeLater,
        at: 'prove-revocation',
        cause: inTurn(readOnlyArbiter.cause, cancel),
        follow: readOnlyArbiter.follow,
        advice: { crl_not_withdrawn: 'read-only' },
      },
      {
        name: 'qnetd reads another database',
        job: revokeLater,
        ...qnetdOnACopy,
        advice: { revocation_not_effective: /Check whether it uses Umpire's NSS database/ },
      },
      {
        name: 'the port closes',
        job: revokeNow,
        at: 'prove-acceptance',
        cause: closedPort.cause,
        follow: inTurn(
          arbiterRuns(`crlutil -L -n 'QNet CA' -d sql:${ARBITER_NSS} | grep Serial`),
          closedPort.follow,
          rotate,
        ),
        advice: { revocation_not_proven: '`crlutil -L`' },
      },
      {
        name: 'the device cannot be restarted',
        job: revokeNow,
        cause: stuckDevice.cause,
        follow: inTurn(stuckDevice.follow, powerCycled, reconcile),
        advice: { connection_not_ended: /Switch the node off/ },
      },
      {
        name: 'qnetd hangs',
        job: revokeNow,
        at: 'end-connection',
        cause: hungQnetd.cause,
        follow: inTurn(hungQnetd.follow, reconcile),
        advice: { connection_still_listed: 'qnetd may hang' },
      },
    ],
  },
];

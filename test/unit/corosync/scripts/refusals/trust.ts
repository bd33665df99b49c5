import { nextThisUpdate, revocationTime } from '../../../../../src/certificates/rules/revocation.ts';
import type { SerialNumber } from '../../../../../src/certificates/rules/serial.ts';
import { randomSerialNumber } from '../../../../../src/certificates/x509/random-serial.ts';
import { caNickname, Nickname, TrustFlags } from '../../../../../src/corosync/qnetd/nss.ts';
import { SCRIPTS } from '../../../../../src/corosync/scripts.ts';
import { plus } from '../../../../../src/kernel/time.ts';
import { sha256 } from '../../../../../src/platform/crypto/digest.ts';
import { must } from '../../../certificates/x509/authority.ts';
import { STATE } from '../sandbox/sandbox.ts';
import { LIVE, OLD, STAGE } from './databases.ts';
import { added, FIRST_CA, liveDatabase, OTHER_CERTIFICATE, SECOND_CA, THIRD_CA } from './nss.ts';
import {
  all,
  base64,
  change,
  command,
  corosync,
  DECLINES,
  fails,
  file,
  ignores,
  nothing,
  on,
  prints,
  uninstalled,
  type Case,
  type Run,
  type Step,
  type Table,
} from './table.ts';

const CERTIFICATES = `${OLD}/cert9.db`;
const BACKUP = `${STAGE}.kept/*`;
const CHANGED = { after: [`${OLD}/*`] };
const SAVED_AND_CHANGED = { after: [BACKUP, `${OLD}/*`] };
const REVOKED = 'umpire-revoked-7';
const [SECOND, THIRD] = [caNickname(2), caNickname(3)];
const anotherSecondCa = prints('sha256sum', '*', `${sha256(THIRD_CA.ca.der)}  -`);
/** Another certificate has the nickname once certutil has been called with these arguments. */
const replacedAt = (pattern: string): Step =>
  all(
    on('sha256sum', '*', `[ ! -e ${STATE}/replaced ] || { echo other; exit; }`),
    on('certutil', pattern, `: >${STATE}/replaced`),
  );

const [ONE, TWO] = [randomSerialNumber(), randomSerialNumber()];
const publish = async (number: number, serials: readonly SerialNumber[], { now, issuer } = FIRST_CA): Promise<Run> => {
  const entries = serials.map((serial) => ({
    serial,
    revokedAt: revocationTime(now),
    reason: 'keyCompromise' as const,
  }));
  const thisUpdate = plus(nextThisUpdate(now, null), number * 1000);
  const { der } = must(await issuer.signList({ number, thisUpdate, nextUpdate: issuer.validity.notAfter, entries }));
  return change(SCRIPTS.publishRevocations, [LIVE, Nickname.qnetCa, number], {
    PAYLOAD_CRL: base64(der),
    PAYLOAD_LEFT_OUT: '',
  });
};
const listFive = all(liveDatabase, await publish(5, [ONE]));
const withdraw = (number: number, serial: SerialNumber): Run =>
  change(SCRIPTS.withdrawRevocations, [LIVE, Nickname.qnetCa, number], { PAYLOAD_LEFT_OUT: serial });
const DAMAGED: Case = ['the database is damaged', 'crl_not_read', file(CERTIFICATES, 'no database')];
const unreadableOnce = on('crlutil', '-L *', `[ -e ${STATE}/tried ] || { : >${STATE}/tried; exit 255; }`);
const unreadableAfter = (pattern: string): Step =>
  all(
    on('crlutil', '-L *', `[ ! -e ${STATE}/unreadable ] || exit 255`),
    on('crlutil', pattern, `: >${STATE}/unreadable`),
  );

const TABLES: readonly Table[] = [
  {
    title: 'trust-ca.sh',
    given: liveDatabase,
    run: change(SCRIPTS.trustCa, [LIVE, THIRD, TrustFlags.caOnNode, sha256(THIRD_CA.ca.der), STAGE], {
      PAYLOAD_CA: THIRD_CA.ca.pem,
    }),
    does: [BACKUP, CERTIFICATES],
    cases: [
      [
        'another certificate has the nickname',
        'ca_nickname_taken',
        added(THIRD, TrustFlags.caOnNode, OTHER_CERTIFICATE),
      ],
      ['the database cannot be saved for the undo', 'database_not_copied', fails('cp')],
      ['certutil does not add the CA', 'ca_not_trusted: could not add', fails('certutil', '-A *'), SAVED_AND_CHANGED],
      ['the CA is missing afterwards', 'ca_not_trusted: not stored', ignores('certutil', '-A *'), SAVED_AND_CHANGED],
      ['another certificate has the nickname afterwards', 'ca_nickname_taken', replacedAt('-A *'), SAVED_AND_CHANGED],
    ],
  },
  {
    title: 'distrust-ca.sh',
    given: all(liveDatabase, corosync()),
    run: change(SCRIPTS.distrustCa, [LIVE, SECOND, sha256(SECOND_CA.ca.der), 2, STAGE]),
    does: [BACKUP, CERTIFICATES],
    cases: [
      ['another certificate has the nickname', 'ca_nickname_taken', anotherSecondCa],
      ['quorum needs the vote of the device', 'votes_missing', corosync({ away: 1 })],
      ['the database cannot be saved for the undo', 'database_not_copied', fails('cp')],
      [
        'certutil does not change the trust',
        'ca_still_trusted: could not',
        fails('certutil', '-M *'),
        SAVED_AND_CHANGED,
      ],
      ['the CA is trusted afterwards', 'ca_still_trusted: is still', ignores('certutil', '-M *'), SAVED_AND_CHANGED],
      ['another certificate has the nickname afterwards', 'ca_nickname_taken', replacedAt('-M *'), SAVED_AND_CHANGED],
    ],
  },
  {
    title: 'withdraw-ca.sh',
    given: liveDatabase,
    run: change(SCRIPTS.withdrawCa, [LIVE, SECOND, sha256(SECOND_CA.ca.der)]),
    does: [CERTIFICATES],
    cases: [
      ['another certificate has the nickname', 'ca_nickname_taken', anotherSecondCa],
      ['certutil does not remove the CA', 'ca_still_there', fails('certutil', '-D *')],
    ],
  },
  {
    title: 'distrust-certificate.sh',
    given: liveDatabase,
    run: change(SCRIPTS.distrustCertificate, [LIVE, REVOKED, 'stock'], { PAYLOAD_CERTIFICATE: OTHER_CERTIFICATE.pem }),
    does: [CERTIFICATES],
    cases: [
      ['certutil does not add the certificate', 'certificate_not_distrusted: could not add', fails('certutil', '-A *')],
      [
        'the certificate is there with other trust',
        'certificate_not_distrusted: is not',
        added(REVOKED, ',,', OTHER_CERTIFICATE),
      ],
    ],
  },
  {
    title: 'trust-certificate.sh',
    given: all(liveDatabase, added(REVOKED, TrustFlags.blockedCertificate, OTHER_CERTIFICATE)),
    run: change(SCRIPTS.trustCertificate, [LIVE, REVOKED]),
    does: [CERTIFICATES],
    cases: [['certutil does not remove the certificate', 'certificate_still_distrusted', fails('certutil', '-D *')]],
  },
  {
    title: 'refuse-servers.sh',
    given: liveDatabase,
    run: change(SCRIPTS.refuseServers, [LIVE], { PAYLOAD_SERVERS: `${REVOKED} ${base64(OTHER_CERTIFICATE.der)}` }),
    does: [CERTIFICATES],
    cases: [['certutil does not add the certificate', 'certificate_not_distrusted', fails('certutil', '-A *')]],
  },
  {
    title: 'read-revocations.sh',
    given: listFive,
    run: change(SCRIPTS.readRevocations, [LIVE, Nickname.qnetCa, 4]),
    does: [],
    cases: [
      DAMAGED,
      ['crlutil is missing', 'crl_not_read: not installed', uninstalled('crlutil')],
      ['the database cannot be sent as proof', 'crl_not_read: cert9.db', fails('base64', '-w *')],
    ],
  },
  {
    title: 'look-refusals.sh',
    given: listFive,
    run: command(SCRIPTS.lookRefusals, [LIVE, `'${Nickname.qnetCa}'`]),
    does: [],
    cases: [DAMAGED, ['crlutil is missing', 'crl_not_read: not installed', uninstalled('crlutil')]],
  },
  {
    title: 'publish-revocations.sh',
    given: listFive,
    run: await publish(6, [ONE, TWO]),
    does: [CERTIFICATES],
    cases: [
      DAMAGED,
      ['the database is unreadable for a moment', 'crl_not_read', unreadableOnce],
      ['the list cannot be written', 'crl_not_published: be written', fails('base64', '-d')],
      ['a later list lacks one of its certificates', 'crl_overtaken: already there', await publish(7, [ONE])],
      ['the list would drop a revocation', 'crl_overtaken: is there', nothing, { run: await publish(6, [TWO]) }],
      ['another CA has signed the list', 'crl_not_published', nothing, { run: await publish(6, [ONE], THIRD_CA) }],
      ['the database is unreadable afterwards', 'crl_not_read', unreadableAfter('-I *'), CHANGED],
    ],
  },
  {
    title: 'withdraw-revocations.sh',
    given: listFive,
    run: withdraw(5, ONE),
    does: [CERTIFICATES],
    cases: [
      DAMAGED,
      ['a later list has replaced it', DECLINES, await publish(6, [ONE])],
      ['the list revokes another certificate', 'crl_overtaken', nothing, { run: withdraw(5, TWO) }],
      ['crlutil does not remove the list', 'crl_not_withdrawn', fails('crlutil', '-D *')],
      ['the database is unreadable afterwards', 'crl_not_read', unreadableAfter('-D *'), CHANGED],
    ],
  },
];

export const TRUST_TABLES: readonly Table[] = TABLES.map((table) => ({ ...table, tags: 'nss' }));

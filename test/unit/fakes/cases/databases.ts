import { Nickname, revokedNickname } from '../../../../src/corosync/qnetd/nss.ts';
import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import type { Script } from '../../../../src/platform/ssh/script.ts';
import { anyCertificate, completion, isRequest } from '../certificates.ts';
import {
  call,
  devicesRun,
  hasDatabase,
  LIVE,
  NEW,
  nodeIsDown,
  OLD,
  ONBOARDED,
  onNode,
  STAGE,
  type NodeCase,
  type Step,
} from '../case.ts';
import { HELD, NO_FILES } from './hand-over.ts';
import { INSTALL_SUPPORT } from './services.ts';

const FIRST_STAGE = `${LIVE}.umpire-1`;
const ASIDE = `${LIVE}.umpire-aside-3`;
const at = (script: Script) => call(script, [STAGE, LIVE]);
const SWAP = at(SCRIPTS.swapDatabase);
const SET_ASIDE = call(SCRIPTS.setAsideDatabase, [ASIDE]);
const given = [hasDatabase];

/** These only move databases. */
const MOVING: readonly NodeCase[] = [
  ...onNode(SWAP, {
    'replaces the live one': { given, changes: { database: NEW, databaseBefore: OLD } },
    'needs no live one': { changes: { database: NEW } },
  }),
  ...onNode(at(SCRIPTS.removeCertificates), {
    'puts the previous one back': { given, earlier: [SWAP], changes: { database: OLD, databaseBefore: null } },
    'leaves none if there was none': { earlier: [SWAP], changes: { database: null } },
    'undoes a swap that was repeated': {
      given,
      earlier: [SWAP, SWAP],
      changes: { database: OLD, databaseBefore: null },
    },
    'leaves a live one that it has not replaced': { given },
  }),
  ...onNode(at(SCRIPTS.giveBackDatabase), { 'does not undo a swap': { given, earlier: [SWAP] } }),
  ...onNode(call(SCRIPTS.deleteOldDatabases, [LIVE]), {
    'deletes the previous one': { given, earlier: [SWAP], changes: { databaseBefore: null } },
  }),
  ...onNode(SET_ASIDE, { 'moves it away': { given, changes: { database: null } }, 'needs none': {} }),
  ...onNode(call(SCRIPTS.putBackDatabase, [ASIDE]), {
    'moves it back': { given, earlier: [SET_ASIDE], changes: { database: OLD } },
    'does nothing if none was set aside': {},
  }),
  ...onNode(call(SCRIPTS.deleteDatabase), {
    'also removes the support files and those of a hand-over': {
      given: ONBOARDED,
      earlier: [INSTALL_SUPPORT, ...HELD],
      changes: { database: null, hasSupport: false, handOver: NO_FILES },
    },
  }),
];

const REQUEST = call(SCRIPTS.requestKey, [STAGE, 'lab1']);
const INSTALLED: readonly Step[] = [
  call(SCRIPTS.requestKey, [FIRST_STAGE, 'lab1']),
  completion(SCRIPTS.installCertificates, FIRST_STAGE),
];
const COPIED = [...INSTALLED, call(SCRIPTS.requestKey, [STAGE, 'lab1', LIVE, Nickname.clusterCert])];
const build = completion(SCRIPTS.buildDatabase, STAGE);
const BUILT = [...COPIED, build];

/** The digest is the eighth argument of the script that has completed the database. */
const adopt: Step = {
  script: SCRIPTS.adoptCertificate,
  prepare: ({ previous }) => ({ args: [STAGE, LIVE, 2, Nickname.clusterCert, previous?.args[7] ?? ''] }),
};

const server = await anyCertificate('server');
const REFUSE = call(SCRIPTS.refuseServers, [LIVE], {
  PAYLOAD_SERVERS: `${revokedNickname(server.serial)} ${Buffer.from(server.der).toString('base64')}`,
});

const WITH_NSS: readonly NodeCase[] = [
  ...onNode(REQUEST, {
    'prints a request': { reads: isRequest, prints: true },
    'refuses if certutil fails': { injected: (host) => host.fails('certutil'), refuses: 'key_not_made' },
  }),
  ...onNode(completion(SCRIPTS.installCertificates, STAGE), {
    'installs the database': { earlier: [REQUEST], changes: { database: NEW } },
    'never replaces one': { given, earlier: [REQUEST], refuses: 'foreign_nss_database' },
  }),
  ...onNode(completion(SCRIPTS.completeDatabase, STAGE), { 'leaves the live one': { given, earlier: [REQUEST] } }),
  ...onNode(build, {
    'leaves the live one': { earlier: COPIED },
    'refuses a certificate that NSS rejects': {
      earlier: [REQUEST],
      injected: (host) => host.prints('certutil', '-B *', 'certutil: certificate is invalid'),
      refuses: 'certificate_not_valid',
    },
  }),
  ...onNode(adopt, {
    'copies it into the live database': { given: [devicesRun], earlier: BUILT, changes: { adopted: NEW } },
    'refuses if quorum needs the vote of the device': {
      given: [devicesRun, nodeIsDown],
      earlier: BUILT,
      refuses: 'votes_missing',
    },
    'refuses if the live database has changed': {
      earlier: BUILT,
      injected: (host) => host.write(`${STAGE}.from`, 'another digest'),
      refuses: 'nss_database_changed',
    },
  }),
  ...onNode(at(SCRIPTS.giveBackDatabase), {
    'undoes an adoption': { given: [devicesRun], earlier: [...BUILT, adopt], changes: { adopted: null } },
  }),
  ...onNode(REFUSE, { 'changes nothing else': { earlier: INSTALLED } }),
  ...onNode(call(SCRIPTS.trustCertificate, [LIVE, revokedNickname(server.serial)]), {
    'changes nothing else': { earlier: [...INSTALLED, REFUSE] },
  }),
];

export const DATABASES: readonly NodeCase[] = [...MOVING, ...WITH_NSS.map((one) => ({ ...one, nss: true }))];

import { Nickname } from '../../../../../src/corosync/qnetd/nss.ts';
import { SCRIPTS } from '../../../../../src/corosync/scripts.ts';
import { sha256 } from '../../../../../src/platform/crypto/digest.ts';
import { LIVE, OLD, STAGE } from './databases.ts';
import {
  added,
  complete,
  issue,
  liveDatabase,
  OTHER_CERTIFICATE,
  requestKey,
  SECOND_CA,
  THIRD_CA,
  withDatabases,
} from './nss.ts';
import {
  all,
  change,
  corosync,
  directory,
  fails,
  file,
  ignores,
  link,
  missing,
  nothing,
  on,
  type Table,
} from './table.ts';

const STAGED = { after: [`${STAGE}/*`] };
const BACKUP = `${STAGE}.kept/*`;
/** The live database has changed, and the undo has its copy. */
const HALF_ADOPTED = { after: [`${STAGE}*`, BACKUP, `${OLD}/*`] };

const begun = withDatabases((databases) => databases.begun);
const anotherEntry = added('umpire-revoked-7', 'p,,', THIRD_CA.ca);
const build = withDatabases(({ certificate }) => complete(SCRIPTS.buildDatabase, STAGE, certificate));
const byAnotherCa = withDatabases(async ({ request }) =>
  complete(SCRIPTS.buildDatabase, STAGE, await issue(THIRD_CA, request)),
);
const withoutCa = withDatabases(({ certificate }) =>
  complete(SCRIPTS.buildDatabase, STAGE, certificate, 'no certificate'),
);
const withAnotherDigest = withDatabases(({ certificate }) =>
  complete(SCRIPTS.buildDatabase, STAGE, { ...certificate, der: SECOND_CA.ca.der }),
);
const forAnotherKey = complete(SCRIPTS.buildDatabase, STAGE, OTHER_CERTIFICATE);

export const CERTIFICATE_TABLES: readonly Table[] = [
  {
    title: 'request-key.sh',
    tags: 'nss',
    given: liveDatabase,
    run: requestKey(STAGE, LIVE, Nickname.clusterCert),
    does: [`${STAGE}/request.der`, `${STAGE}.from`],
    cases: [
      ['the directory cannot be created', 'stage_not_writable', fails('mkdir', `*${STAGE}`)],
      ['certutil creates no database', 'key_not_made: a database', fails('certutil', '-N *'), STAGED],
      ['the live database cannot be copied', 'database_not_copied: be copied', fails('cp'), STAGED],
      [
        'the old certificate stays in the copy',
        'database_not_copied: out of the copy',
        fails('certutil', '-[FD] *'),
        STAGED,
      ],
      ['the origin of the copy cannot be noted', 'database_not_copied: .from', directory(`${STAGE}.from`), STAGED],
      ['certutil creates no key', 'key_not_made: a key', fails('certutil', '-R *'), { after: [`${STAGE}*`] }],
    ],
  },
  {
    title: 'build-database.sh',
    tags: 'nss',
    given: begun,
    run: build,
    does: [`${STAGE}/cert9.db`],
    cases: [
      ['the new database is gone', 'stage_missing', missing(STAGE)],
      ['the CA is unreadable', 'certificate_not_installed: refused', nothing, { ...STAGED, run: withoutCa }],
      [
        'another CA has signed the certificate',
        'certificate_not_valid: does not accept',
        nothing,
        { ...STAGED, run: byAnotherCa },
      ],
      [
        'the certificate is for another key',
        'certificate_not_valid: private key',
        nothing,
        { ...STAGED, run: forAnotherKey },
      ],
      [
        'the certificate is not the one that was issued',
        'certificate_not_valid: other than',
        nothing,
        { ...STAGED, run: withAnotherDigest },
      ],
      [
        'certutil fails after the validation',
        'certificate_not_installed: did not finish',
        on('certutil', '-B *', 'echo certutil: certificate is valid; exit 255'),
        STAGED,
      ],
      ['the copy lacks an entry of the live database', 'database_not_copied: umpire-revoked-7', anotherEntry, STAGED],
    ],
  },
  {
    title: 'install-certificates.sh on a node',
    tags: 'nss',
    given: all(begun, missing(LIVE)),
    run: withDatabases(({ certificate }) => complete(SCRIPTS.installCertificates, STAGE, certificate)),
    does: [LIVE],
    cases: [
      ['another tool has created a database meanwhile', 'foreign_nss_database', file(`${LIVE}/cert9.db`), STAGED],
      ['the new database is gone', 'stage_missing', missing(STAGE)],
    ],
  },
  {
    title: 'adopt-certificate.sh',
    tags: 'nss',
    given: all(
      withDatabases(({ built }) => built),
      corosync(),
    ),
    run: withDatabases(({ certificate }) =>
      change(SCRIPTS.adoptCertificate, [STAGE, LIVE, 2, Nickname.clusterCert, sha256(certificate.der)]),
    ),
    does: [BACKUP, `${OLD}/cert9.db`, `${OLD}/key4.db`],
    cases: [
      ['the live database is no longer ours', 'foreign_nss_database', link(LIVE, 'other')],
      ['the live database has changed since it was copied', 'nss_database_changed', anotherEntry],
      ['quorum needs the vote of the device', 'votes_missing', corosync({ away: 1 })],
      ['the live database cannot be saved for the undo', 'database_not_copied', fails('cp')],
      ['the live database cannot be written', 'database_not_swapped', fails('dd'), { after: [BACKUP] }],
      [
        'the new key cannot be merged',
        'certificate_not_installed: merge',
        fails('certutil', '--merge *'),
        HALF_ADOPTED,
      ],
      [
        'the old certificate cannot be removed',
        'certificate_not_installed: replace',
        fails('certutil', '-B *'),
        HALF_ADOPTED,
      ],
      ['the old key cannot be deleted', 'certificate_not_installed: old key', fails('certutil', '-F *'), HALF_ADOPTED],
      ['the old key stays without an error', 'certificate_not_valid', ignores('certutil', '-F *'), HALF_ADOPTED],
    ],
  },
];

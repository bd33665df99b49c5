import { SCRIPTS } from '../../../../../src/corosync/scripts.ts';
import { sha256 } from '../../../../../src/platform/crypto/digest.ts';
import { CLIENT_CASES, DIGEST, duplicateAddress, serving, STOCK } from './arbiter.ts';
import { all, change, DECLINES, fails, file, link, missing, type Step, type Table } from './table.ts';

/* The scripts that move NSS databases without opening them. */

export const LIVE = '/etc/corosync/qdevice/net/nssdb';
export const [OLD, STAGE] = [`${LIVE}.umpire-old`, `${LIVE}.umpire-new`];
const QNETD_LIVE = '/etc/corosync/qnetd/nssdb';
const QNETD_STAGE = `${QNETD_LIVE}.umpire-new`;
const ASIDE = `${LIVE}.umpire-aside`;
const RESTART = `systemctl restart ${STOCK}`;
const QNETD_SWAPPED = [QNETD_LIVE, `${QNETD_STAGE}.*`, '/run/umpire/unrivalled'];

const database = (path: string, text: string): Step =>
  all(file(`${path}/cert9.db`, text), file(`${path}/key4.db`, text));
const foreign = (live: string): Step => all(missing(live), database(live, 'foreign'));

/** A live database of ours, and a new one that was begun as its copy. */
export const copiedDatabase = (live: string): Step =>
  all(
    database(`${live}.umpire-old`, 'old'),
    link(live, 'nssdb.umpire-old'),
    database(`${live}.umpire-new`, 'new'),
    file(`${live}.umpire-new.from`, `${sha256('old')}  -\n`),
  );

const runsOnStage: Step = (host) => {
  host.link(QNETD_LIVE, 'nssdb.umpire-new');
  host.link(`${QNETD_STAGE}.before`, 'nssdb.umpire-old');
  host.link(`/proc/${host.start(STOCK)}/fd/5`, `${QNETD_STAGE}/cert9.db`);
};

export const DATABASE_TABLES: readonly Table[] = [
  {
    title: 'replace-qnetd-database.sh',
    given: all(serving(STOCK), copiedDatabase(QNETD_LIVE)),
    run: change(SCRIPTS.replaceQnetdDatabase, [QNETD_STAGE, QNETD_LIVE, DIGEST, 'stock']),
    does: [QNETD_LIVE, RESTART],
    cases: [
      ...CLIENT_CASES,
      ['another host has its address', 'duplicate_address', duplicateAddress],
      ['the live database is no longer ours', 'foreign_nss_database', foreign(QNETD_LIVE)],
      [
        'the live database has changed since it was copied',
        'nss_database_changed',
        database(QNETD_LIVE, 'one more revocation'),
      ],
      ['the old link cannot be saved for the undo', 'database_not_swapped', fails('cp')],
      ['the link cannot be replaced', 'database_not_swapped', fails('ln'), { after: [`${QNETD_STAGE}.before`] }],
      ['qnetd does not start', 'qnetd_not_started', fails('systemctl', 'restart *'), { after: QNETD_SWAPPED }],
    ],
  },
  {
    title: 'restore-qnetd-database.sh',
    given: all(serving(STOCK), copiedDatabase(QNETD_LIVE), runsOnStage),
    run: change(SCRIPTS.restoreQnetdDatabase, [QNETD_STAGE, QNETD_LIVE, DIGEST, 'stock']),
    does: [QNETD_LIVE, RESTART],
    cases: [
      ...CLIENT_CASES,
      [
        'the link to the old database is gone',
        'database_not_swapped',
        missing(`${QNETD_STAGE}.before`),
        { after: ['*.restart'] },
      ],
      [
        'qnetd is stopped, and another host has its address',
        'duplicate_address',
        all(duplicateAddress, (host) => host.stop(STOCK)),
        { after: [QNETD_LIVE, `${QNETD_STAGE}.*`] },
      ],
      ['qnetd does not start', 'qnetd_not_started', fails('systemctl', 'restart *'), { after: QNETD_SWAPPED }],
    ],
  },
  {
    title: 'swap-database.sh',
    given: copiedDatabase(LIVE),
    run: change(SCRIPTS.swapDatabase, [STAGE, LIVE]),
    does: [LIVE],
    cases: [
      ['the old link cannot be saved for the undo', 'database_not_swapped', fails('cp')],
      ['another tool’s database cannot be moved', 'database_not_swapped', all(foreign(LIVE), fails('mv', '*.before'))],
    ],
  },
  {
    title: 'give-back-database.sh',
    given: all(copiedDatabase(LIVE), database(`${STAGE}.kept`, 'earlier')),
    run: change(SCRIPTS.giveBackDatabase, [STAGE, LIVE]),
    does: [`${OLD}/cert9.db`, `${STAGE}.kept/cert9.db`],
    cases: [['the live database cannot be written', 'database_not_swapped', fails('dd')]],
  },
  {
    title: 'delete-old-databases.sh',
    given: all(copiedDatabase(LIVE), link(LIVE, 'nssdb.umpire-new')),
    run: change(SCRIPTS.deleteOldDatabases, [LIVE]),
    does: [`${OLD}/key4.db`],
    cases: [
      ['the live database is not ours', 'foreign_nss_database', foreign(LIVE)],
      ['a database cannot be deleted', 'database_not_deleted', fails('rm')],
      [
        'an adopted database cannot be moved',
        'database_not_swapped',
        all(file(`${LIVE}.umpire-0.before/key4.db`), fails('mv', '-T *nssdb*')),
        { run: change(SCRIPTS.deleteOldDatabases, [LIVE, 'adopted']) },
      ],
    ],
  },
  {
    title: 'set-aside-database.sh',
    given: copiedDatabase(LIVE),
    run: change(SCRIPTS.setAsideDatabase, [ASIDE]),
    does: [LIVE, ASIDE],
    cases: [
      [
        'ours is set aside, and another has taken its place',
        'foreign_nss_database',
        all(link(ASIDE, 'nssdb.umpire-old'), link(LIVE, 'other')),
      ],
    ],
  },
  {
    title: 'put-back-database.sh',
    given: link(ASIDE, 'nssdb.umpire-old'),
    run: change(SCRIPTS.putBackDatabase, [ASIDE]),
    does: [LIVE],
    cases: [['another database has taken its place', 'foreign_nss_database', link(LIVE, 'other')]],
  },
  {
    title: 'delete-database.sh',
    given: copiedDatabase(LIVE),
    run: change(SCRIPTS.deleteDatabase),
    does: [LIVE, `${OLD}/key4.db`],
    cases: [
      ['the live database is not ours', DECLINES, link(LIVE, 'other'), { after: [`${LIVE}.umpire-*`] }],
      ['a database cannot be deleted', 'database_not_deleted', fails('rm', '-rf *nssdb*'), { after: [LIVE] }],
      [
        'the database of another tool cannot be moved',
        'database_not_swapped',
        all(file(`${LIVE}.umpire-aside-1/key4.db`), fails('mv', '-T *nssdb*')),
        { after: [LIVE] },
      ],
    ],
  },
];

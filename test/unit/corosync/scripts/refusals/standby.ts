import { gzipSync } from 'node:zlib';
import { SCRIPTS } from '../../../../../src/corosync/scripts.ts';
import { sha256 } from '../../../../../src/platform/crypto/digest.ts';
import {
  active,
  all,
  base64,
  change,
  directory,
  enabled,
  fails,
  file,
  ignores,
  missing,
  on,
  prints,
  WANTS,
  type Case,
  type Step,
  type Table,
} from './table.ts';

const HOME = '/var/lib/umpire-standby';
const COPY = `${HOME}/copy`;
const RELEASE = '/opt/umpire/current';
const ASK = '/etc/umpire-guard/standby';
const KEYS = '/root/.ssh/authorized_keys';
const BACKUP = 'umpire-2026-11-22T100000Z.sqlite';
const EMPTY = 'customers: 0, arbiters: 0, clusters: 0';
const QNETD = 'umpire-qnetd@5410.service';

const umpireSays =
  (text: string): Step =>
  (host) =>
    host.install(`${RELEASE}/node`, { text: `echo '${text}'` });
const version = (number: string): Step => file(`${RELEASE}/package.json`, `{\n  "version": "${number}",\n}\n`);
const installed = all(version('1.10.0'), file(`${RELEASE}/scripts/installation.sh`, 'STANDBY=\n'), umpireSays(EMPTY));
const unwritable = (path: string): Step => fails('mv', `*${path}`);

const VERSION_CASES: readonly Case[] = [
  ['Umpire is not installed', 'standby_not_installed', missing(RELEASE)],
  ['its Umpire is older', 'standby_too_old: (1.8.0)', version('1.8.0')],
  ['its Umpire knows no take-over', 'standby_too_old', file(`${RELEASE}/scripts/installation.sh`)],
];
const COPY_CASES: readonly Case[] = [
  ['the standby has taken over', 'standby_took_over', file(`${HOME}/took-over`, 'first\n')],
  ['the copy is gone', 'standby_not_installed: is gone', missing(COPY)],
];

/** A case for each file that a script writes, in their order. */
const eachUnwritable = (paths: readonly string[], before: readonly string[]): Case[] =>
  paths.map((path, at) => [
    `${path} cannot be written`,
    'standby_copy_failed',
    unwritable(path),
    { after: [...before, ...paths.slice(0, at)] },
  ]);

const COPIED = 'first-server first-addresses first-keys qnetds about.json settings key votes digest'.split(' ');
const ASKING = ['known_hosts', 'addresses', 'ssh_config', 'place', 'ask'].map((name) => `${ASK}/${name}`);
const piece = { PAYLOAD_PIECE: base64(gzipSync('data')) };
const putBackup = (digest: string) => change(SCRIPTS.putBackup, [BACKUP, 0, digest, 'old.sqlite'], piece);

export const STANDBY_TABLES: readonly Table[] = [
  {
    title: 'become-copy.sh',
    given: all(installed, active('umpire')),
    run: change(SCRIPTS.becomeCopy, ['1.9.0', 'ours', 'first', 'no']),
    does: [`${COPY}/installation`, `${HOME}/answers/first`, 'systemctl stop umpire'],
    cases: [
      ...VERSION_CASES,
      ['its Umpire has a customer', 'standby_has_data', umpireSays('customers: 1, arbiters: 0, clusters: 0')],
      ['its Umpire has ten clusters', 'standby_has_data', umpireSays('customers: 0, arbiters: 0, clusters: 10')],
      ['its database is damaged', 'standby_copy_failed: FAILED', umpireSays('FAILED: damaged')],
      ['its database cannot be copied for a look', 'standby_copy_failed', fails('mktemp')],
      ['it has the copy of another Umpire', 'standby_has_data', file(`${COPY}/installation`, 'other\n')],
      ['it has taken over from this server', 'standby_took_over', file(`${HOME}/took-over`, 'first\n')],
      ['the copy cannot be created', 'standby_copy_failed', file(HOME)],
      ...eachUnwritable([`${COPY}/installation`, `${HOME}/answers/first`], []),
      ['its Umpire does not stop', 'standby_copy_failed', fails('systemctl', 'stop *'), { after: [`${HOME}/*`] }],
    ],
  },
  {
    title: 'become-copy.sh on the server that was replaced',
    given: all(installed, umpireSays('customers: 9'), enabled(QNETD), file(`${ASK}/replaced`)),
    run: change(SCRIPTS.becomeCopy, ['1.9.0', 'ours', 'second', 'yes']),
    does: [`${WANTS}/${QNETD}`, `${ASK}/replaced`, `${COPY}/installation`],
    cases: [
      [
        'one of its qnetds does not stop',
        'qnetd_not_stopped',
        all(active('corosync-qnetd.service'), ignores('systemctl', 'stop *')),
        { after: [`${WANTS}/${QNETD}`] },
      ],
    ],
  },
  {
    title: 'put-copy.sh',
    given: all(directory(COPY), file(KEYS), prints('getent', 'passwd *', 'root:x:0:0::/root:/bin/sh')),
    run: change(SCRIPTS.putCopy, ['first', 'votes.example', 22, 'digest'], {
      PAYLOAD_FIRST: 'asks ssh-ed25519 AAAAask\nhost ssh-ed25519 AAAAhost',
      PAYLOAD_QNETDS: '5410 5410 no',
      PAYLOAD_ABOUT: '{}',
      PAYLOAD_SETTINGS: 'sealed',
      PAYLOAD_KEY_TOKEN: 'key',
      PAYLOAD_PROGRAM: 'true',
    }),
    does: [KEYS, ...COPIED.map((name) => `${COPY}/${name}`)],
    cases: [
      ...COPY_CASES,
      ['the key cannot be added', 'authorized_keys_not_written', missing('/root/.ssh'), { after: [`${HOME}/lock`] }],
      ...eachUnwritable(
        COPIED.map((name) => `${COPY}/${name}`),
        [KEYS, `${HOME}/lock`],
      ),
    ],
  },
  {
    title: 'put-backup.sh',
    given: file(`${COPY}/backups/old.sqlite`),
    run: putBackup(sha256('data')),
    does: [`${COPY}/backups/${BACKUP}`, `${COPY}/newest`, `${COPY}/backups/old.sqlite`],
    cases: [
      ...COPY_CASES,
      ['the disk is full', 'standby_copy_failed: is the disk full', fails('gzip')],
      [
        'a piece was lost',
        'standby_copy_failed: has changed',
        all(),
        { run: putBackup(sha256('more data')), after: ['*/receiving'] },
      ],
      ['the backup cannot be moved', 'standby_copy_failed', unwritable(BACKUP), { after: ['*/receiving'] }],
      ...eachUnwritable([`${COPY}/newest`], [`${COPY}/backups/${BACKUP}`]),
    ],
  },
  {
    title: 'test-copy.sh',
    given: all(
      installed,
      file(`${COPY}/newest`, BACKUP),
      umpireSays('This backup can be restored. Nothing was changed.'),
    ),
    run: change(SCRIPTS.testCopy, ['1.9.0']),
    does: [],
    cases: [
      ...COPY_CASES,
      ...VERSION_CASES,
      ['its Umpire is running', 'standby_copy_failed: is running', active('umpire')],
      [
        'its Umpire does not know the backup',
        'standby_too_old',
        umpireSays('FAILED: it was made by a newer version of Umpire'),
      ],
      ['the backup is damaged', 'standby_copy_failed: is damaged', umpireSays('FAILED: it is damaged')],
    ],
  },
  {
    title: 'put-ask.sh key',
    given: all(file(`${HOME}/took-over`), on('ssh-keygen', '*', `: >${ASK}/key; exit`)),
    run: change(SCRIPTS.putAsk, ['key']),
    does: [`${ASK}/key`, `${HOME}/took-over`],
    cases: [['no key can be made', 'standby_copy_failed', fails('ssh-keygen'), { after: [`${HOME}/took-over`] }]],
  },
  {
    title: 'put-ask.sh put',
    run: change(SCRIPTS.putAsk, ['put', 'votes.example', 22, 'root', 'second.example', 22, 'second.example'], {
      PAYLOAD_STANDBY: 'host ssh-ed25519 AAAAhost\naddress 192.0.2.2',
      PAYLOAD_PROGRAM: 'true',
    }),
    does: [...ASKING, '/etc/umpire-guard/check'],
    cases: eachUnwritable(ASKING, []),
  },
];

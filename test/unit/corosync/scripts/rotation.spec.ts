import { mkdir, readdir, readFile, readlink, rm, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { forEachTest } from '../../../runner/set-up.ts';
import { ScriptHost, scriptText } from './change-script.ts';

const SWAP = `${scriptText('swap-link')}\nswap_link "$1" "$2"`;
const REMOVE = scriptText('remove-certificates');
const REPLACE = scriptText(
  'qnetd-instance',
  'swap-link',
  'duplicate-address',
  'qnetd-settings',
  'restart-unit',
  'qnetd-clients',
  'replace-qnetd-database',
);
const RESTORE = scriptText(
  'qnetd-instance',
  'duplicate-address',
  'qnetd-settings',
  'restart-unit',
  'qnetd-clients',
  'restore-qnetd-database',
);
const DELETE_OLD = scriptText('move-aside', 'delete-old-databases');
const RESTART = scriptText('kill-qdevice', 'restart-qdevice');

/** Where the daemon looks for its database: a link to the one of an earlier job. */
let live: string;
let stage: string;

const sum = `sha256sum <"$1/cert9.db"`;

const host = forEachTest(() => ScriptHost.make());
beforeEach(async () => {
  live = join(host.directory, 'etc', 'nssdb');
  stage = `${live}.umpire-new`;
  await mkdir(`${live}.umpire-old`, { recursive: true });
  await mkdir(stage);
  await writeFile(`${live}.umpire-old/cert9.db`, 'the old certificates');
  await writeFile(`${stage}/cert9.db`, 'the new certificates');
  await symlink('nssdb.umpire-old', live);
  // The origin of the copy, as recorded by request-key.sh.
  await host.runAlone(`${sum} >"$2.from"`, live, stage);
  await host.prints(
    'Nodes:            2\nQuorate:          Yes\nTotal votes:      3\nQuorum:           2  \n0          1            Qdevice\n',
  );
});
afterEach(() => host.runAlone(`[ ! -e "$1/pid" ] || kill "$(cat "$1/pid")"`, host.directory));

/** Runs a changing script with its own arguments, in this host's own /run/umpire and /etc. */
const run = (text: string, ...args: readonly string[]) => {
  const own = text
    .replaceAll('/run/umpire', `${host.directory}/umpire`)
    .replaceAll(' /etc/', ` ${host.directory}/etc/`);
  return host.run(own.replaceAll('=/etc/', `=${host.directory}/etc/`), 'cluster-1', '1', 'ours', ...args);
};
const beside = async (): Promise<string[]> => (await readdir(join(live, '..'))).toSorted();

describe('old databases', () => {
  it('are deleted with their links, but a directory that predates the service is kept', async () => {
    await run(SWAP, stage, live);
    await mkdir(`${live}.umpire-old.before`);
    for (let times = 0; times < 2; times += 1) {
      expect(await run(DELETE_OLD, live)).toMatchObject({ exitCode: 0, stderr: '' });
      expect(await beside()).toEqual(['nssdb', 'nssdb.umpire-new', 'nssdb.umpire-old.before']);
    }
  });
});

describe('verification by restart', () => {
  beforeEach(() =>
    host.program(
      'systemctl',
      `case "$*" in *MainPID*) cat ${host.directory}/main ;; *KILL*) echo "$3" >>${host.directory}/told; echo 0 >${host.directory}/main ;; kill*) echo "$3" >>${host.directory}/told ;; start*) echo 2 >${host.directory}/main ;; esac`,
    ),
  );
  const restarts = async (): Promise<string> => readFile(`${host.directory}/told`, 'utf8').catch(() => '');

  it('restarts the device once, however often it is run for one database (invariant 10)', async () => {
    await writeFile(`${host.directory}/main`, '1\n');
    for (let times = 0; times < 2; times += 1)
      expect(await run(RESTART, '2', stage, '40')).toMatchObject({ exitCode: 0 });
    expect(await restarts()).toBe('STOP\nKILL\n');
    await run(RESTART, '2', `${stage}er`, '40');
    expect(await restarts()).toBe('STOP\nKILL\nSTOP\nKILL\n');
  });
});

describe('a reload that takes dead nodes off the list', () => {
  it.each([
    ['2', 'Yes', 70],
    ['=2', 'Yes', 0],
    ['=3', 'Yes', 70],
    ['=10', 'Yes', 70],
    ['=2', 'No', 70],
  ])('counts two nodes of three against %s (quorate: %s)', async (votes, quorate, exitCode) => {
    await host.prints(`Nodes: 2\nQuorate: ${quorate}\nTotal votes: 4\nQuorum: 3\n0 2 Qdevice\n`);
    expect(await run('demand_votes "$1" 2', votes)).toMatchObject({ exitCode });
  });
});

describe('a stock qnetd with clients', () => {
  it('keeps its CA, even if an earlier attempt to retire it was interrupted (invariant 5)', async () => {
    const database = join(host.directory, 'etc/corosync/qnetd/nssdb');
    await mkdir(database, { recursive: true });
    await writeFile(join(database, 'umpire-retiring'), '');
    await host.program('systemctl', '[ "$2" = is-active ]');
    await host.program('corosync-qnetd-tool', 'echo "Connected clients: 2"');
    expect(await run(scriptText('qnetd-instance', 'retire-stock-qnetd'))).toMatchObject({
      exitCode: 0,
      stdout: '2\n',
    });
    expect(await readdir(database)).toEqual(['umpire-retiring']);
  });
});

describe('a stock qnetd without clients', () => {
  it('is retired only when every cluster that it has certified is adopted, because one may be switched off', async () => {
    const database = join(host.directory, 'etc/corosync/qnetd/nssdb');
    await mkdir(database, { recursive: true });
    for (const name of ['duo', 'dark']) await writeFile(join(database, `cluster-${name}.crt`), '');
    await host.program('systemctl', ':');
    await host.program('sleep', ':');
    await host.program('corosync-qnetd-tool', 'echo "Connected clients: 0"');
    const retire = scriptText('qnetd-instance', 'move-aside', 'retire-stock-qnetd');
    expect(await run(`PAYLOAD_ADOPTED=duo\n${retire}`)).toMatchObject({ exitCode: 0, stdout: '1\n' });
    expect(await readdir(database)).toHaveLength(2);
    expect(await run(`PAYLOAD_ADOPTED='duo\ndark'\n${retire}`)).toMatchObject({ exitCode: 0, stdout: '0\n' });
    expect(await readdir(dirname(database))).toEqual(['nssdb.before-umpire']);
  });
});

/** What qnetd is started with, by instance. */
const FILES: Readonly<Record<string, string>> = {
  stock: 'default/corosync-qnetd',
  5410: 'systemd/system/umpire-qnetd@.service',
};

describe.each([
  ['stock', 'qnetd'],
  ['5410', 'qnetd.5410'],
])('qnetd’s database is swapped with a restart (%s)', (instance, meant) => {
  const LIST = 'Cluster "duo":\n    Node ID 1:\n        Membership node list:\t1, 2\n        Vote:\t\t\tACK (ACK)\n';

  /** A qnetd that opens the database behind the link when it starts. */
  beforeEach(async () => {
    const { directory } = host;
    await writeFile(`${directory}/list`, LIST);
    await host.program('corosync-qnetd-tool', `cat ${directory}/list`);
    await host.program(
      'systemctl',
      `case "$*" in
      *MainPID*) cat ${directory}/pid 2>/dev/null || echo 0 ;;
      *is-active*) [ -e ${directory}/pid ] ;;
      restart*)
        [ ! -e ${directory}/broken ] || exit 1
        [ ! -e ${directory}/pid ] || kill "$(cat ${directory}/pid)"
        sleep 1000 3<${live}/cert9.db 9>&- >/dev/null 2>&1 &
        echo $! >${directory}/pid
        echo restart >>${directory}/told ;;
      esac`,
    );
    await host.runAlone('systemctl restart qnetd; rm "$1/told"', directory);
  });

  const digest = async () =>
    (
      await host.runAlone(
        `refuse() { exit 70; }\n${scriptText('qnetd-instance', 'qnetd-clients')}\nqnetd_instance ${instance}\nclients_digest`,
      )
    ).stdout.trim();
  const restarts = async () =>
    (await readFile(`${host.directory}/told`, 'utf8').catch(() => '')).length / 'restart\n'.length;
  const opened = async () => {
    const pid = (await readFile(`${host.directory}/pid`, 'utf8')).trim();
    return (await readlink(`/proc/${pid}/fd/3`)).split('/').at(-2);
  };

  it('only once, however often it is requested, and the start is recorded as planned (invariant 10)', async () => {
    for (let times = 0; times < 2; times += 1)
      expect(await run(REPLACE, stage, live, await digest(), instance)).toMatchObject({ exitCode: 0, stderr: '' });
    expect([await restarts(), await opened(), await readlink(live)]).toEqual([
      1,
      'nssdb.umpire-new',
      'nssdb.umpire-new',
    ]);
    expect(await host.remembered(meant)).toBe(await readFile(`${host.directory}/pid`, 'utf8'));
  });

  it('which applies the current settings, written before any device is held', async () => {
    const file = join(host.directory, 'etc', FILES[instance] ?? '');
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, 'COROSYNC_QNETD_OPTIONS="-s req"\n');
    await run(REPLACE, stage, live, 'none', instance);
    expect([await restarts(), await readFile(file, 'utf8')]).toEqual([
      0,
      expect.stringContaining('NSS_DISABLE_PKIX_VERIFY=1\n'),
    ]);
    await run(REPLACE, stage, live, await digest(), instance, 'held');
    expect(await restarts()).toBe(1);
  });

  it('even after a crash between the swap and the restart', async () => {
    await rm(live);
    await symlink('nssdb.umpire-new', live);
    await run(REPLACE, stage, live, await digest(), instance);
    expect([await restarts(), await opened()]).toEqual([1, 'nssdb.umpire-new']);
  });

  it.each<[string, () => Promise<unknown>, string]>([
    [
      'another client has come',
      () => writeFile(`${host.directory}/list`, `${LIST}Cluster "new":\n`),
      'clients_changed',
    ],
    [
      'a node has lost sight of another',
      () => writeFile(`${host.directory}/list`, LIST.replace('1, 2', '1')),
      'clients_changed',
    ],
    ['qnetd does not list its clients', () => host.program('corosync-qnetd-tool', 'exit 3'), 'qnetd_in_use'],
    [
      'the live database has changed',
      () => writeFile(`${live}.umpire-old/cert9.db`, 'one revocation more'),
      'nss_database_changed',
    ],
  ])('never when %s since it was judged (invariant 5)', async (_, spoil, code) => {
    const judged = await digest();
    await spoil();
    for (const held of ['', 'held']) {
      const { exitCode, stderr } = await run(REPLACE, stage, live, judged, instance, held);
      expect({ exitCode, code: /^umpire: (\w+):/m.exec(stderr)?.[1] }).toEqual({ exitCode: 70, code });
    }
    expect([await restarts(), await readlink(live)]).toEqual([0, 'nssdb.umpire-old']);
  });

  it('and swapped back with another gated restart; repeating that does nothing (invariants 5, 9, 10)', async () => {
    await run(REPLACE, stage, live, await digest(), instance);
    expect(await run(RESTORE, stage, live, 'none', instance)).toMatchObject({ exitCode: 70 });
    expect([await restarts(), await readlink(live)]).toEqual([1, 'nssdb.umpire-new']);
    for (let times = 0; times < 2; times += 1)
      expect(await run(RESTORE, stage, live, times === 0 ? await digest() : 'none', instance)).toMatchObject({
        exitCode: 0,
        stderr: '',
      });
    expect([await restarts(), await opened(), await readlink(live)]).toEqual([
      2,
      'nssdb.umpire-old',
      'nssdb.umpire-old',
    ]);
    await run(REMOVE, stage, live);
    expect(await beside()).toEqual(['nssdb', 'nssdb.umpire-old']);
  });

  it('and swapped back without a restart if qnetd has not read the new one', async () => {
    expect(await run(RESTORE, stage, live, 'none', instance)).toMatchObject({ exitCode: 0 });
    await run(SWAP, stage, live);
    expect(await run(RESTORE, stage, live, 'none', instance)).toMatchObject({ exitCode: 0 });
    expect([await restarts(), await readlink(live)]).toEqual([0, 'nssdb.umpire-old']);
  });

  it('and swapped back with an ungated start if qnetd failed to start with the new one', async () => {
    await writeFile(`${host.directory}/broken`, '');
    expect(await run(REPLACE, stage, live, await digest(), instance)).toMatchObject({ exitCode: 70 });
    await host.runAlone('kill "$(cat "$1/pid")"; rm "$1/pid" "$1/broken"', host.directory);
    expect(await run(RESTORE, stage, live, 'none', instance)).toMatchObject({ exitCode: 0 });
    expect([await restarts(), await opened(), await readlink(live)]).toEqual([
      1,
      'nssdb.umpire-old',
      'nssdb.umpire-old',
    ]);
  });
});

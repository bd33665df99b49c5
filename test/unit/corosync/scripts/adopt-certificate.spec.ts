import { mkdir, readdir, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import Sqlite from 'better-sqlite3';
import { afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { sha256 } from '../../../../src/platform/crypto/digest.ts';
import { forAllTests } from '../../../runner/set-up.ts';
import { ScriptHost, scriptText } from './change-script.ts';

const REQUEST = scriptText('request-key');
const BUILD = scriptText('complete-database', 'check-inheritance');
const ADOPT = scriptText('swap-link', 'keep-database', 'adopt-certificate');
const GIVE_BACK = scriptText('give-back-database');
const REMOVE = scriptText('remove-certificates');

const NICKNAME = 'Cluster Cert';
const VOTES =
  'Nodes:            2\nQuorate:          Yes\nTotal votes:      3\nQuorum:           2  \n0          1            Qdevice\n';
/** A database with a test CA that signs certificates for the test host. */
const MAKE_CA = `umask 077; mkdir "$1" && : >"$1/pwdfile.txt" && head -c 64 /dev/urandom >"$1/noise"
certutil -N -d "sql:$1" -f "$1/pwdfile.txt"
printf 'y\\n0\\ny\\n' | certutil -S -n ca -s "CN=CA $2" -x -t CT,, -k ec -q nistp256 -z "$1/noise" -d "sql:$1" -f "$1/pwdfile.txt" -2 -m "$3" >/dev/null 2>&1
certutil -L -n ca -a -d "sql:$1" >"$1/ca.pem"`;
/** Signs the base64 request on its standard input. */
const SIGN = `base64 -d >"$1/request" <<REQUEST
$3
REQUEST
certutil -C -c ca -m "$2" -i "$1/request" -o "$1/own.der" -d "sql:$1" -f "$1/pwdfile.txt"
sha256sum <"$1/own.der" | cut -d' ' -f1
printf -- '-----BEGIN CERTIFICATE-----\\n%s\\n-----END CERTIFICATE-----\\n' "$(base64 "$1/own.der")"`;

/** Adds a CA's certificate. */
const ADD = 'certutil -A -n "$2" -t "$3" -a -i "$4/ca.pem" -d "sql:$1" -f "$1/pwdfile.txt"';

describe('a node’s live database, with real NSS tools', { tags: 'nss' }, () => {
  let host: ScriptHost;
  let live: string;
  let stage: string;
  /** SHA-256 of the certificate that was issued for the stage. */
  let issued: string;
  let issuedOnce: string;
  let serial = 100;

  const alone = (text: string, ...args: readonly string[]) => host.runAlone(text, ...args);
  const run = (text: string, ...args: readonly string[]) => host.run(text, 'cluster-1', '1', 'ours', ...args);
  const listed = async (directory: string) =>
    (await alone('certutil -L -d "sql:$1" | sed "s/   */ /" | grep ,', directory)).stdout
      .split('\n')
      .map((line) => line.trim())
      .filter((line) => line !== '' && !line.startsWith('SSL'))
      .toSorted();
  const keys = async (directory: string) =>
    (await alone('certutil -K -d "sql:$1" -f "$1/pwdfile.txt"', directory)).stdout.match(/[0-9a-f]{40}/g) ?? [];
  const sums = async () => (await alone('cd "$1" && sha256sum * && stat -c "%n %a %U" *', live)).stdout;
  const served = async () =>
    (await alone(`certutil -L -n '${NICKNAME}' -r -d "sql:$1" | sha256sum | cut -d' ' -f1`, live)).stdout.trim();
  const beside = async () => (await readdir(join(live, '..'))).toSorted();
  const ca = (name: string) => join(maker.directory, name);

  /** Signs a request and completes its database. */
  const complete = async (directory: string, request: string, text = BUILD): Promise<string> => {
    serial += 1;
    const { stdout } = await alone(SIGN, ca('one'), String(serial), request);
    const [sha256 = '', ...pem] = stdout.split('\n');
    const payload = `PAYLOAD_CA=$(cat ${ca('one')}/ca.pem)\nPAYLOAD_CERTIFICATE='${pem.join('\n')}'\n`;
    const place = [directory, live, NICKNAME, 'office', 'C', 'C,,', 'root', sha256, 'QNet CA'];
    expect((await run(payload + text, ...place)).exitCode).toBe(0);
    return sha256;
  };
  const begin = async (): Promise<string> =>
    complete(stage, (await run(REQUEST, stage, 'office', live, NICKNAME)).stdout);

  /** A template that is built once and copied for each test. */
  const maker = forAllTests(async () => (host = await ScriptHost.make()));
  beforeAll(async () => {
    live = join(host.directory, 'etc', 'nssdb');
    stage = `${live}.umpire-new`;
    await mkdir(join(host.directory, 'etc'));
    await alone(MAKE_CA, ca('one'), 'one', '1');
    await alone(MAKE_CA, ca('two'), 'two', '2');
    const first = `${live}.umpire-old`;
    await complete(first, (await run(REQUEST, first, 'office')).stdout, scriptText('complete-database'));
    await symlink('nssdb.umpire-old', live);
    // The database also contains another CA.
    await alone(ADD, live, 'QNet CA 2', 'C,,', ca('two'));
    issuedOnce = await begin();
  });
  beforeEach(async () => {
    host = await ScriptHost.make();
    await host.prints(VOTES);
    await alone('cp -a "$1/etc" "$2"', maker.directory, host.directory);
    live = join(host.directory, 'etc', 'nssdb');
    stage = `${live}.umpire-new`;
    issued = issuedOnce;
  });
  afterEach(() => host[Symbol.asyncDispose]());

  const adopt = () => run(ADOPT, stage, live, '2', NICKNAME, issued);
  const undo = async () => {
    expect(await run(GIVE_BACK, stage, live)).toMatchObject({ exitCode: 0, stderr: '' });
    expect(await run(REMOVE, stage, live)).toMatchObject({ exitCode: 0, stderr: '' });
  };

  it('is copied with every entry except its own certificate and key', async () => {
    expect(await listed(stage)).toEqual(await listed(live));
    expect(await listed(stage)).toContain('QNet CA 2 C,,');
    const [old] = await keys(live);
    expect(await keys(stage)).toHaveLength(1);
    expect(await keys(stage)).not.toContain(old);
  });

  it('replaces its certificate and key, idempotently (invariant 10)', async () => {
    const before = await listed(live);
    const inode = async () => (await alone('stat -Lc %i "$1/cert9.db" "$1/key4.db"', live)).stdout;
    const files = await inode();
    for (let times = 0; times < 2; times += 1) {
      expect((await adopt()).exitCode).toBe(0);
      expect(await served()).toBe(issued);
      expect(await keys(live)).toEqual(await keys(stage));
      expect(await listed(live)).toEqual(before);
      // A running qdevice has them open.
      expect(await inode()).toBe(files);
    }
  });

  it('is restored byte for byte without leftovers, even twice or if nothing was adopted (invariants 9, 10)', async () => {
    const before = await sums();
    await undo();
    expect(await sums()).toBe(before);
    issued = await begin();
    await adopt();
    expect(await sums()).not.toBe(before);
    await undo();
    await undo();
    expect(await sums()).toBe(before);
    expect(await beside()).toEqual(['nssdb', 'nssdb.umpire-old']);
  });

  it('stays current for a process that keeps it open, even after an undo and a retry', async () => {
    const open = new Sqlite(join(live, 'cert9.db'), { readonly: true });
    // The CKA_VALUE of each object with a CKA_LABEL.
    const own = open.prepare('SELECT a11 FROM nssPublic WHERE a3 = ?').pluck();
    const shown = () => sha256(own.get(Buffer.from(NICKNAME)) as Buffer);
    try {
      for (let tries = 0; tries < 2; tries += 1) {
        if (tries > 0) issued = await begin();
        await adopt();
        expect(shown()).toBe(issued);
        if (tries === 0) await undo();
      }
    } finally {
      open.close();
    }
  });

  it.each([
    ['after the copy was kept', 'mkdir "$1.kept"; cp -p "$2/cert9.db" "$2/key4.db" "$1.kept"'],
    [
      'after the merge',
      'mkdir "$1.kept"; cp -p "$2/cert9.db" "$2/key4.db" "$1.kept"; certutil --merge -d "sql:$2" -f "$2/pwdfile.txt" --source-dir "sql:$1" -@ "$1/pwdfile.txt"',
    ],
    [
      'with no certificate at all',
      'mkdir "$1.kept"; cp -p "$2/cert9.db" "$2/key4.db" "$1.kept"; certutil -D -n "Cluster Cert" -d "sql:$2" -f "$2/pwdfile.txt"',
    ],
  ])('can be completed or restored after a crash: %s (invariants 8, 9)', async (_, left) => {
    const before = await sums();
    await alone(left, stage, live);
    expect((await adopt()).exitCode).toBe(0);
    expect([await served(), await keys(live)]).toEqual([issued, await keys(stage)]);
    await undo();
    expect(await sums()).toBe(before);
  });
});

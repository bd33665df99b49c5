import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { caNickname, TrustFlags } from '../../../../src/corosync/qnetd/nss.ts';
import { sha256 } from '../../../../src/platform/crypto/digest.ts';
import { makeAuthority, type TestAuthority } from '../../certificates/x509/authority.ts';
import { createNssDatabase, type NssDatabase } from '../../certificates/x509/nss-database.ts';
import { ScriptHost, scriptText, type Ended } from './change-script.ts';

const [STANDING, KEEP, TRUST, DISTRUST, WITHDRAW, GIVE_BACK] = [
  'standing-ca',
  'keep-database',
  'trust-ca',
  'distrust-ca',
  'withdraw-ca',
  'give-back-database',
].map((name) => scriptText(name));
const NEXT = caNickname(2);

let host: ScriptHost;
let first: TestAuthority;
let next: TestAuthority;
let database: NssDatabase;

const run = (script: string | undefined, args: readonly string[], payload = ''): Promise<Ended> => {
  const own = [STANDING, KEEP, script].join('\n').replaceAll('/run/umpire', join(host.directory, 'umpire'));
  return host.run(`PAYLOAD_CA='${payload}'\n${own}`, 'cluster-1', '1', 'ours', ...args);
};
const fingerprint = ({ ca }: TestAuthority): string =>
  sha256(Buffer.from(ca.pem.replaceAll(/-----.*-----|\s/g, ''), 'base64'));
const stage = (): string => join(host.directory, 'nssdb.umpire-job');
const trust = (ca = next, ...more: string[]): Promise<Ended> =>
  run(TRUST, [database.path, NEXT, TrustFlags.caOnNode, fingerprint(ca), ...more], ca.ca.pem);
const distrust = (...more: string[]): Promise<Ended> =>
  run(DISTRUST, [database.path, NEXT, fingerprint(next), ...more]);
const withdraw = (): Promise<Ended> => run(WITHDRAW, [database.path, NEXT, fingerprint(next)]);

/** The CAs in the database, with their trust. */
const standing = async (): Promise<string[]> => {
  const { stdout } = await database.certutil('-L');
  return [...stdout.matchAll(/^(QNet CA(?: \d+)?) +(\S+) *$/gm)]
    .map(([, name, flags]) => `${name} ${flags}`)
    .toSorted();
};
const bytes = async (): Promise<string[]> =>
  Promise.all(['cert9.db', 'key4.db'].map(async (file) => sha256(await readFile(join(database.path, file)))));

const OK = { exitCode: 0 };
const BOTH = ['QNet CA 2 C,,', 'QNet CA C,,'];
const view = (votes: number): string =>
  `Nodes:            ${votes}\nQuorate:          Yes\nExpected votes:   3\nTotal votes:      ${votes + 1}\nQuorum:           2\n` +
  `    Nodeid      Votes    Qdevice Name\n         1          1    A,V,NMW 10.0.0.1\n         0          1            Qdevice\n`;

describe('a new CA generation', { tags: 'nss' }, () => {
  beforeEach(async () => {
    host = await ScriptHost.make();
    [first, next] = await Promise.all([makeAuthority('p256'), makeAuthority('p256')]);
    database = await createNssDatabase(join(host.directory, 'nssdb'));
    await database.add(caNickname(1), TrustFlags.caOnNode, first.ca.pem);
  });

  afterEach(() => host[Symbol.asyncDispose]());

  it('is trusted alongside the first, idempotently (invariants 10, 18)', async () => {
    expect(await trust()).toMatchObject(OK);
    expect(await standing()).toEqual(BOTH);
    expect(await trust()).toMatchObject(OK);
    expect(await standing()).toEqual(BOTH);
  });

  it('is trusted again after it was distrusted', async () => {
    await trust();
    expect(await distrust()).toMatchObject(OK);
    expect(await standing()).toEqual(['QNet CA 2 ,,', 'QNet CA C,,']);
    expect(await distrust()).toMatchObject(OK);
    expect(await trust()).toMatchObject(OK);
    expect(await standing()).toEqual(BOTH);
  });

  it('is removed idempotently, and the first stays', async () => {
    await trust();
    expect(await withdraw()).toMatchObject(OK);
    expect(await withdraw()).toMatchObject(OK);
    expect(await distrust()).toMatchObject(OK);
    expect(await standing()).toEqual(['QNet CA C,,']);
  });

  it.each([
    ['was trusted', () => trust(next, stage()), () => Promise.resolve()],
    ['was distrusted', () => distrust('2', stage()), () => trust()],
  ])(
    'leaves every byte as it was when a change in which it %s is undone on a node (invariant 9)',
    async (_, change, prepare) => {
      await prepare();
      await host.prints(view(2));
      const before = await bytes();
      expect(await change()).toMatchObject(OK);
      expect(await bytes()).not.toEqual(before);
      expect(await run(GIVE_BACK, [stage(), database.path])).toMatchObject(OK);
      expect(await bytes()).toEqual(before);
    },
  );
});

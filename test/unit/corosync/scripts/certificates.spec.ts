import { cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { seenCertificates } from '../../../../src/certificates/seen-certificates.ts';
import { readSections } from '../../../../src/corosync/facts/sections.ts';
import { Nickname, revokedNickname, TrustFlags } from '../../../../src/corosync/qnetd/nss.ts';
import { DAY_MS, plus } from '../../../../src/kernel/time.ts';
import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import type { IssuedCertificate } from '../../../../src/certificates/x509/issue.ts';
import { generateKeys } from '../../../../src/certificates/x509/keys.ts';
import { makeAuthority, must, orderFor, type TestAuthority } from '../../certificates/x509/authority.ts';
import { createNssDatabase, type NssDatabase } from '../../certificates/x509/nss-database.ts';
import { ScriptHost, scriptText } from './change-script.ts';

const CHECK = scriptText('check-inheritance');
const OK = { exitCode: 0, stderr: '' };
const NONCE = '0123456789abcdef';

let host: ScriptHost;
let authority: TestAuthority;
let database: NssDatabase;

/** The nickname, trust and fingerprint of each listed certificate; null if the listing failed. */
const look = async (...args: readonly string[]): Promise<string[] | null> => {
  const text = SCRIPTS.gatherCertificates.text.replaceAll('/run/umpire-look', join(host.directory, 'look'));
  const { stdout } = await host.runAlone(text, NONCE, '-', ...args);
  const seen = seenCertificates(readSections(stdout, NONCE), 'arbiter');
  return (
    seen?.map(({ nickname, trust, description }) => `${nickname} ${trust} ${description.sha256}`).toSorted() ?? null
  );
};
const as = (nickname: string, trust: string, { fingerprint }: IssuedCertificate): string =>
  `${nickname} ${trust} ${fingerprint}`;

/** Certificates of one cluster, as its nodes have them. */
const issued = async (count: number, by = authority): Promise<IssuedCertificate[]> => {
  const { publicKey } = await generateKeys('p256');
  const issue = async () => must(await by.issuer.issue(orderFor(by, 'client', publicKey), by.profile('client')));
  return Promise.all(Array.from({ length: count }, issue));
};
const distrust = async (certificates: readonly IssuedCertificate[]): Promise<void> => {
  for (const { serial, pem } of certificates)
    await database.add(revokedNickname(serial), TrustFlags.blockedCertificate, pem);
};

/** Makes `certutil` run a line of shell with its arguments first. */
const beforeCertutil = (line: string) => host.program('certutil', `${line}\nPATH=\${PATH#*:} exec certutil "$@"`);

describe('listing an NSS database', { tags: 'nss' }, () => {
  beforeEach(async () => {
    host = await ScriptHost.make();
    authority = await makeAuthority('p256');
    database = await createNssDatabase(join(host.directory, 'nssdb'));
    await database.add(Nickname.qnetCa, TrustFlags.caOnArbiter, authority.ca.pem);
  });

  afterEach(() => host[Symbol.asyncDispose]());

  it('finds each distrusted certificate of a cluster once, under its own nickname', async () => {
    const certificates = await issued(4);
    await distrust(certificates);
    expect(await look(database.path)).toEqual(
      [
        as(Nickname.qnetCa, TrustFlags.caOnArbiter, authority.ca),
        ...certificates.map((one) => as(revokedNickname(one.serial), TrustFlags.blockedCertificate, one)),
      ].toSorted(),
    );
  });

  it('reports exactly the certificate that is no longer distrusted', async () => {
    const [first, second] = await issued(2);
    if (!first || !second) throw new Error('nothing was issued');
    await distrust([first, second]);
    await database.certutil('-M', '-n', revokedNickname(first.serial), '-t', ',,');
    const told = await look(database.path);
    expect(told).toContain(as(revokedNickname(first.serial), ',,', first));
    expect(told).toContain(as(revokedNickname(second.serial), 'p,,', second));
    expect(told).toHaveLength(3);
  });

  it('does not slow down with each removed node, and queries a single nickname if that is enough', async () => {
    await distrust(await issued(6));
    const runs = join(host.directory, 'runs');
    const runsOf = async (...args: readonly string[]): Promise<number> => {
      await writeFile(runs, '');
      await look(database.path, ...args);
      return (await readFile(runs, 'utf8')).length;
    };
    await beforeCertutil(`printf x >>${runs}`);
    expect(await runsOf()).toBe(3);
    expect(await runsOf(Nickname.qnetCa)).toBe(2);
    expect(await look(database.path, Nickname.qnetCa)).toEqual([
      as(Nickname.qnetCa, TrustFlags.caOnArbiter, authority.ca),
    ]);
    expect(await look(database.path, 'QNet CA 2')).toEqual([]);
  });

  it('finds everything in a new database except expired distrusted certificates', async () => {
    const then = await makeAuthority('p256', plus(authority.now, -2 * 365 * DAY_MS));
    const ended = await issued(3, then);
    const valid = await issued(2);
    await distrust([...ended, ...valid]);
    const stage = join(host.directory, 'stage');
    await cp(database.path, stage, { recursive: true });
    const check = `stage=$1 live=$2 nickname='Cluster Cert' ca='QNet CA'\n${CHECK}`;
    const before = await look(database.path);
    expect(before).toHaveLength(6);
    for (let times = 0; times < 2; times += 1) {
      expect(await host.run(check, 'instance-1', '1', 'ours', stage, database.path)).toMatchObject(OK);
      const left = before?.filter((line) => !ended.some(({ fingerprint }) => line.endsWith(fingerprint)));
      expect(await look(stage)).toEqual(left);
    }
    expect(await look(database.path)).toEqual(before);
  });

  it('finds nothing if there is no database, and fails if it is unreadable', async () => {
    expect(await look(join(host.directory, 'nowhere'))).toEqual([]);
    await writeFile(database.file('cert9.db'), 'rubbish');
    expect(await look(database.path)).toBeNull();
  });

  it.each([
    ['certificate', '-L -n'],
    ['distrusted certificate', '-B'],
  ])('returns no partial result if a %s cannot be read', async (_, options) => {
    await distrust(await issued(1));
    await beforeCertutil(`case "$*" in '${options}'*) exit 255 ;; esac`);
    expect(await look(database.path)).toBeNull();
  });
});

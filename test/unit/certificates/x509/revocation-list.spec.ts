import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';
import { readRevocationList } from '../../../../src/certificates/rules/revocation-list-reading.ts';
import {
  nextThisUpdate,
  REVOCATION_REASONS,
  revocationTime,
  type RevocationListOrder,
  type RevocationReason,
  type RevokedEntry,
} from '../../../../src/certificates/rules/revocation.ts';
import { instant, iso, plus } from '../../../../src/kernel/time.ts';
import { Nickname, TrustFlags } from '../../../../src/corosync/qnetd/nss.ts';
import { generateKeys, type KeyKind } from '../../../../src/certificates/x509/keys.ts';
import { randomSerialNumber } from '../../../../src/certificates/x509/random-serial.ts';
import { directoryForAllTests } from '../../../runner/set-up.ts';
import { makeAuthority, must, orderFor, type TestAuthority } from './authority.ts';
import { createNssDatabase } from './nss-database.ts';

const run = promisify(execFile);

const directory = directoryForAllTests();

const file = (name: string, content: string | Uint8Array): string => {
  const path = join(directory, name);
  writeFileSync(path, content);
  return path;
};

const REASONS = Object.keys(REVOCATION_REASONS) as RevocationReason[];
const entries = (count: number, { now }: TestAuthority): RevokedEntry[] =>
  Array.from({ length: count }, (_, at) => ({
    serial: randomSerialNumber(),
    revokedAt: revocationTime(now),
    reason: REASONS[at % REASONS.length] ?? 'unspecified',
  }));

const orderOf = (authority: TestAuthority, number: number, count: number): RevocationListOrder => ({
  number,
  thisUpdate: nextThisUpdate(authority.now, null),
  nextUpdate: authority.issuer.validity.notAfter,
  entries: entries(count, authority),
});

/** Serials as openssl prints them, in order. */
const serialsIn = (text: string): string[] =>
  [...text.matchAll(/Serial Number: ([0-9A-F]+)/g)].map(([, serial]) => (serial ?? '').toLowerCase());

describe('a revocation list', () => {
  it.each<KeyKind>(['p256', 'p384', 'rsa2048'])('of a CA with %s is what openssl reads and verifies', async (kind) => {
    const authority = await makeAuthority(kind);
    const order = orderOf(authority, 7, 8);
    const { pem } = must(await authority.issuer.signList(order));
    const list = file(`${kind}.crl`, pem);
    const ca = file(`${kind}.pem`, authority.ca.pem);
    const { stdout, stderr } = await run('openssl', ['crl', '-in', list, '-noout', '-text', '-CAfile', ca]);
    expect(stderr).toContain('verify OK');
    expect(stdout).toMatch(/Version 2[^]*X509v3 CRL Number: \n\s+7\n/);
    expect(serialsIn(stdout)).toEqual(order.entries.map(({ serial }) => serial));
    for (const words of [
      'Key Compromise',
      'Affiliation Changed',
      'Superseded',
      'Cessation Of Operation',
      'Privilege Withdrawn',
    ])
      expect(stdout).toContain(words);
  });

  it.each([0, 1, 2, 3, 5, 120, 1_700])('with %i serials matches its order in both parsers', async (count) => {
    const authority = await makeAuthority('p256');
    const order = orderOf(authority, 200 + count, count);
    const { der, pem } = must(await authority.issuer.signList(order));
    const read = must(readRevocationList(der, 'list'));
    expect(read).toMatchObject({ number: order.number, thisUpdate: order.thisUpdate, nextUpdate: order.nextUpdate });
    expect(read.entries).toEqual(
      order.entries.map(({ serial, revokedAt, reason }) => ({
        serial,
        revokedAt,
        reasonCode: REVOCATION_REASONS[reason],
      })),
    );
    const { stdout } = await run('openssl', ['crl', '-in', file('many.crl', pem), '-noout', '-text'], {
      maxBuffer: 2 ** 24,
    });
    expect(serialsIn(stdout)).toEqual(order.entries.map(({ serial }) => serial));
  });

  it('makes openssl refuse the listed certificate, and no other', async () => {
    const authority = await makeAuthority('p256');
    const issued = await Promise.all(
      ['out', 'in'].map(async () => {
        const { publicKey } = await generateKeys('p256');
        return must(
          await authority.issuer.issue(orderFor(authority, 'client', publicKey), authority.profile('client')),
        );
      }),
    );
    const [out] = issued;
    const revoked = { serial: out?.serial ?? randomSerialNumber(), revokedAt: revocationTime(authority.now) };
    const order = { ...orderOf(authority, 1, 0), entries: [{ ...revoked, reason: 'keyCompromise' as const }] };
    const { pem } = must(await authority.issuer.signList(order));
    const chain = ['-crl_check', '-CRLfile', file('one.crl', pem), '-CAfile', file('one.pem', authority.ca.pem)];
    const verified = issued.map(({ pem: certificate }, at) =>
      run('openssl', ['verify', ...chain, file(`one-${at}.pem`, certificate)]),
    );
    await expect(verified[0]).rejects.toThrow(/certificate revoked/);
    expect((await verified[1])?.stdout).toContain(': OK');
  });

  it('is refused if it has a duplicate serial, outlives its CA, or has an invalid number', async () => {
    const authority = await makeAuthority('p256');
    const good = orderOf(authority, 1, 2);
    const [twice] = good.entries;
    const bad: readonly RevocationListOrder[] = [
      { ...good, entries: twice ? [twice, twice] : [] },
      { ...good, nextUpdate: plus(authority.issuer.validity.notAfter, 1_000) },
      { ...good, nextUpdate: good.thisUpdate },
      { ...good, number: 0 },
      { ...good, entries: good.entries.map((entry) => ({ ...entry, revokedAt: plus(good.thisUpdate, 1_000) })) },
    ];
    for (const order of bad)
      expect((await authority.issuer.signList(order)).findings.map(({ code }) => code)).toEqual([
        'revocation_list_refused',
      ]);
  });

  it.each([3, 40, 90, 130])('reads differently or not at all if byte %i from its end is changed', async (fromEnd) => {
    const authority = await makeAuthority('p256');
    const { der } = must(await authority.issuer.signList(orderOf(authority, 1, 3)));
    const broken = Buffer.from(der);
    broken[broken.length - fromEnd] = (broken.at(-fromEnd) ?? 0) ^ 0x01;
    const read = readRevocationList(broken, 'list');
    const same = readRevocationList(der, 'list');
    expect(read).not.toEqual(same);
  });
});

describe('NSS', () => {
  it('replaces a list only with a later one, so each list begins a second after the previous one', async () => {
    const authority = await makeAuthority('p256');
    const database = await createNssDatabase(join(directory, 'nssdb'));
    await database.add(Nickname.qnetCa, TrustFlags.caOnArbiter, authority.ca.pem);
    const importing = async (order: RevocationListOrder) => {
      const { der } = must(await authority.issuer.signList(order));
      const path = file(`${order.number}.der`, der);
      return run('crlutil', ['-I', '-i', path, '-d', `sql:${database.path}`, '-f', database.file('pwdfile.txt')]);
    };
    const first = orderOf(authority, 1, 1);
    await importing(first);
    await expect(importing({ ...first, number: 2 })).rejects.toThrow(/OLD_CRL/);
    const later = { ...orderOf(authority, 3, 2), thisUpdate: nextThisUpdate(authority.now, first.thisUpdate) };
    expect(iso(later.thisUpdate)).toBe(iso(plus(first.thisUpdate, 1_000)));
    await importing(later);
    const { stdout } = await run('crlutil', ['-L', '-n', Nickname.qnetCa, '-d', `sql:${database.path}`]);
    expect(stdout).toMatch(/CRL Number\n\s+Data: 3 /);
    expect(stdout.match(/Serial Number/g)).toHaveLength(2);
    await expect(importing(first)).rejects.toThrow(/OLD_CRL/);
  });

  it('counts in whole seconds, even if the clock does not advance', () => {
    const now = instant(1_700_000_000_999);
    const one = nextThisUpdate(now, null);
    expect(nextThisUpdate(now, one)).toBe(one + 1_000);
    expect(nextThisUpdate(plus(now, 60_000), one)).toBe(one + 60_000);
  });
});

import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { nextThisUpdate, revocationTime } from '../../../../src/certificates/rules/revocation.ts';
import { readRevocationList } from '../../../../src/certificates/rules/revocation-list-reading.ts';
import type { SerialNumber } from '../../../../src/certificates/rules/serial.ts';
import { readInstalledList, type InstalledList } from '../../../../src/certificates/rules/installed-list.ts';
import { Nickname, TrustFlags } from '../../../../src/corosync/qnetd/nss.ts';
import { plus } from '../../../../src/kernel/time.ts';
import { revocationListsIn } from '../../../../src/platform/crypto/nss-lists.ts';
import { randomSerialNumber } from '../../../../src/certificates/x509/random-serial.ts';
import { forEachTest } from '../../../runner/set-up.ts';
import { makeAuthority, must, type TestAuthority } from '../../certificates/x509/authority.ts';
import { createNssDatabase, type NssDatabase } from '../../certificates/x509/nss-database.ts';
import { ScriptHost, scriptText, type Ended } from './change-script.ts';

const STANDING = scriptText('standing-list');
const PUBLISH = scriptText('publish-revocations');
const READ = scriptText('read-revocations');
const WITHDRAW = scriptText('withdraw-revocations');

let authority: TestAuthority;
let database: NssDatabase;

const host = forEachTest(() => ScriptHost.make());
beforeEach(async () => {
  authority = await makeAuthority('p256');
  database = await createNssDatabase(join(host.directory, 'nssdb'));
  await database.add(Nickname.qnetCa, TrustFlags.caOnArbiter, authority.ca.pem);
});

const run = (script: string, number: number, payload: Readonly<Record<string, string>> = {}): Promise<Ended> => {
  const own = `${STANDING}\n${script}`.replaceAll('/run/umpire', join(host.directory, 'umpire'));
  const args = ['cluster-1', '1', 'ours', database.path, Nickname.qnetCa, String(number)];
  const variables = Object.entries(payload).map(([name, value]) => `${name}='${value}'\n`);
  return host.run(`${variables.join('')}${own}`, ...args);
};

const SERIALS = Array.from({ length: 40 }, randomSerialNumber);

/** Publishes the list with this number. By default it contains that many of the serials. */
const publish = async (number: number, serials = SERIALS.slice(0, number), leftOut: readonly string[] = []) => {
  const { now, issuer } = authority;
  const { der } = must(
    await issuer.signList({
      number,
      thisUpdate: plus(nextThisUpdate(now, null), number * 1_000),
      nextUpdate: issuer.validity.notAfter,
      entries: serials.map((serial) => ({ serial, revokedAt: revocationTime(now), reason: 'keyCompromise' })),
    }),
  );
  const payload = { PAYLOAD_CRL: Buffer.from(der).toString('base64'), PAYLOAD_LEFT_OUT: leftOut.join('\n') };
  return run(PUBLISH, number, payload);
};

/** What the service reads about the installed list if it knows lists up to this number. */
const read = async (known: number): Promise<InstalledList> => {
  const { exitCode, stdout } = await run(READ, known);
  expect(exitCode).toBe(0);
  return must(readInstalledList(stdout, 'arbiter'));
};

/** The number of the installed list, according to NSS's own tool. */
const standing = async (): Promise<number | null> => {
  const { stdout } = await host.runAlone(`crlutil -L -n '${Nickname.qnetCa}' -d sql:${database.path}`);
  const number = /CRL Number\n\s+Data: (\d+)/.exec(stdout)?.[1];
  return number === undefined ? null : Number(number);
};

describe('a list of revoked certificates', () => {
  it('is published idempotently (invariant 10)', async () => {
    expect(await publish(1)).toMatchObject({ exitCode: 0 });
    expect(await standing()).toBe(1);
    expect(await publish(1)).toMatchObject({ exitCode: 0 });
    expect(await standing()).toBe(1);
  });

  it('replaces a list with a lower number, but never one with a higher number', async () => {
    await publish(2);
    expect(await publish(300, SERIALS)).toMatchObject({ exitCode: 0 });
    expect(await standing()).toBe(300);
    expect(await publish(3)).toMatchObject({ exitCode: 0 });
    expect(await standing()).toBe(300);
  });

  it('is withdrawn idempotently, unless a later one has replaced it', async () => {
    await publish(2);
    const all = { PAYLOAD_LEFT_OUT: SERIALS.slice(0, 2).join('\n') };
    expect(await run(WITHDRAW, 1, all)).toMatchObject({ exitCode: 0 });
    expect(await standing()).toBe(2);
    expect(await run(WITHDRAW, 2, all)).toMatchObject({ exitCode: 0 });
    expect(await standing()).toBeNull();
    expect(await run(WITHDRAW, 2, all)).toMatchObject({ exitCode: 0 });
    expect(await publish(3)).toMatchObject({ exitCode: 0 });
    expect(await standing()).toBe(3);
  });

  it('never loses a serial, unless the service leaves it out on purpose (invariant 27)', async () => {
    const [first, second, third] = SERIALS as [SerialNumber, SerialNumber, SerialNumber];
    const overtaken = { exitCode: 70, stderr: expect.stringContaining('crl_overtaken') as string };
    await publish(5, [first, second]);
    expect(await publish(6, [second, third])).toMatchObject(overtaken);
    // A restored database continues from an old number: its list is neither accepted nor silently skipped.
    expect(await publish(2, [third])).toMatchObject(overtaken);
    expect(await run(WITHDRAW, 5, { PAYLOAD_LEFT_OUT: first })).toMatchObject(overtaken);
    expect(await read(5)).toEqual({ number: 5, serials: [first, second], database: null });
    expect(await publish(6, [second, third], [first])).toMatchObject({ exitCode: 0 });
    expect(await read(6)).toEqual({ number: 6, serials: [second, third], database: null });
  });

  it('is read with its proof if its number is not known, and the list in it is the one that was signed', async () => {
    expect(await read(0)).toEqual({ number: 0, serials: [], database: null });
    await publish(3, SERIALS);
    const { number, serials, database: proof } = await read(2);
    expect([number, serials]).toEqual([3, SERIALS]);
    const lists = revocationListsIn(Buffer.from(proof ?? '', 'base64'));
    const [list] = lists.map((der) => must(readRevocationList(der, 'list')));
    expect(lists).toHaveLength(1);
    expect(list?.entries.map(({ serial }) => serial)).toEqual(SERIALS);
    expect(list && authority.issuer.hasSigned(list)).toBe(true);
    expect(list && (await makeAuthority('p256')).issuer.hasSigned(list)).toBe(false);
  });
});

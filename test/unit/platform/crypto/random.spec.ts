import { describe, expect, it } from 'vitest';
import { parseSerialNumber } from '../../../../src/certificates/rules/serial.ts';
import { loadKek } from '../../../../src/platform/crypto/sealing.ts';
import {
  drawFrom,
  randomKek,
  randomNonce,
  randomTokenSecret,
  randomUUIDv7,
} from '../../../../src/platform/crypto/random.ts';
import { randomSerialNumber } from '../../../../src/certificates/x509/random-serial.ts';

const many = <T>(make: () => T): readonly T[] => Array.from({ length: 2_000 }, make);

describe('random values', () => {
  it('make positive, unique serial numbers of a fixed length (invariant 16)', () => {
    const serials = many(randomSerialNumber);
    expect(new Set(serials).size).toBe(serials.length);
    expect(serials.every((serial) => serial.length === 36 && parseSerialNumber(serial).ok)).toBe(true);
  });

  it('fix only the first two bits of a serial number', () => {
    const serials = many(randomSerialNumber).map((serial) => BigInt(`0x${serial}`));
    const ones = serials.reduce((all, serial) => all | serial, 0n);
    const zeros = serials.reduce((all, serial) => all & serial, (1n << 144n) - 1n);
    expect(ones).toBe((1n << 143n) - 1n);
    expect(zeros).toBe(1n << 142n);
  });

  it('make ids of version 7 that sort by time', () => {
    const ids = many(randomUUIDv7);
    expect(new Set(ids).size).toBe(ids.length);
    expect(ids.every((id) => /^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/.test(id))).toBe(
      true,
    );
    expect((ids.at(0) ?? '').slice(0, 8) <= (ids.at(-1) ?? '').slice(0, 8)).toBe(true);
  });

  it('come from another source only until that is given back, and its ids do not follow earlier ones', () => {
    const early = '00000000-0001-7000-8000-000000000000';
    const before = randomUUIDv7();
    {
      using _ = drawFrom({ bytes: (size) => Buffer.alloc(size), int: (min) => min, uuid: () => early });
      expect([randomUUIDv7(), randomUUIDv7()]).toEqual([early, early.replace(/0$/, '1')]);
      expect(randomTokenSecret().reveal()).toBe('0'.repeat(64));
    }
    expect(randomUUIDv7().slice(0, 8) >= before.slice(0, 8)).toBe(true);
    expect(new Set(many(() => randomTokenSecret().reveal())).size).toBe(2_000);
  });

  it('make token secrets of 256 bits, without the characters that separate the parts of a token', () => {
    const secrets = many(() => randomTokenSecret().reveal());
    expect(new Set(secrets).size).toBe(secrets.length);
    expect(secrets.every((secret) => /^[0-9a-f]{64}$/.test(secret))).toBe(true);
  });

  it('make key-encryption keys that load', () => {
    expect(loadKek(randomKek()).ok).toBe(true);
  });

  it('make nonces of 96 bits that do not repeat', () => {
    const nonces = many(() => Buffer.from(randomNonce()).toString('hex'));
    expect(new Set(nonces).size).toBe(nonces.length);
    expect(nonces[0]?.length).toBe(24);
  });
});

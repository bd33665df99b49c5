import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readListing, type DatabaseSide } from '../../../../src/corosync/nss/nss-listing.ts';
import { readSections } from '../../../../src/corosync/facts/sections.ts';
import { told } from '../../../features/fake-cluster.ts';
import { report } from '../facts/frames.ts';
import { repeats } from '../../../runner/selection.ts';

const NONCE = 'abcdef0123456789';
const base64 = (text: string): string => Buffer.from(text).toString('base64');
const text = (encoded: string): string => Buffer.from(encoded, 'base64').toString('utf8');
const read = (printed: string, side: DatabaseSide = 'node') =>
  readListing(readSections(report({ certificates: told(printed) }, NONCE), NONCE), side, text);
const DER = base64('x'.repeat(60));

describe('the listing of an NSS database', () => {
  it('has one certificate per line, with its nickname and trust', () => {
    expect(read(`${base64('QNet CA')} CT,c,c ${DER}\n${base64('Cluster Cert')} u,u,u ${DER}\n`)).toEqual([
      { nickname: 'QNet CA', trust: 'CT,c,c', base64: DER },
      { nickname: 'Cluster Cert', trust: 'u,u,u', base64: DER },
    ]);
  });

  it('is empty without a database, and unknown if the output is truncated', () => {
    expect(read('')).toEqual([]);
    expect(readListing(new Map(), 'node', text)).toBeNull();
  });

  it('is unknown, never partial, if a line is invalid or there are too many', () => {
    expect(read(`${base64('a')} u,u,u ${DER}\nnonsense\n`)).toBeNull();
    for (const [side, most] of [
      ['node', 50],
      ['arbiter', 2_000],
    ] as const) {
      expect(read(`${base64('a')} u,u,u ${DER}\n`.repeat(most), side)).toHaveLength(most);
      expect(read(`${base64('a')} u,u,u ${DER}\n`.repeat(most + 1), side)).toBeNull();
    }
  });

  it('replaces control characters in nicknames', async () => {
    await fc.assert(
      fc.property(fc.string({ minLength: 1, maxLength: 250, unit: 'binary' }), (nickname) => {
        const [only] = read(`${base64(nickname)} ,, ${DER}`) ?? [];
        expect(only?.nickname ?? '').not.toMatch(/\p{Cc}/u);
        expect((only?.nickname ?? '').length).toBeLessThanOrEqual(200);
      }),
      { numRuns: repeats(300) },
    );
  });
});

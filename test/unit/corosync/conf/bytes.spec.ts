import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { bytesOf } from '../../../../src/corosync/conf/bytes.ts';

const byteString = (bytes: Uint8Array): string => Buffer.from(bytes).toString('latin1');

describe('byte strings', () => {
  it('round-trip every byte value', () => {
    const all = Uint8Array.from({ length: 256 }, (_, byte) => byte);
    expect(bytesOf(byteString(all))).toEqual(all);
  });

  it('round-trip any bytes, valid UTF-8 or not', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 500 }), (bytes) => {
        const text = byteString(bytes);
        expect(text).toHaveLength(bytes.length);
        expect(bytesOf(text)).toEqual(bytes);
      }),
    );
  });

  it('refuse characters above U+00FF', () => {
    expect(() => bytesOf('€')).toThrow(RangeError);
    expect(() => bytesOf('😀')).toThrow(RangeError);
  });
});

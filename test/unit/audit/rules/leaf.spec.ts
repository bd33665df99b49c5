import { hash } from 'node:crypto';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { canonicalJson, hashedOf, leafText } from '../../../../src/audit/rules/leaf.ts';
import { instant } from '../../../../src/kernel/time.ts';

describe('canonical JSON', () => {
  it('matches the example in RFC 8785', () => {
    const value = JSON.parse(
      '{"numbers":[333333333.33333329,1E30,4.50,2e-3,0.000000000000000000000000001],"string":"\\u20ac$\\u000F\\u000aA\'\\u0042\\u0022\\u005c\\\\\\"\\/","literals":[null,true,false]}',
    ) as unknown;
    expect(canonicalJson(value)).toBe(
      '{"literals":[null,true,false],"numbers":[333333333.3333333,1e+30,4.5,0.002,1e-27],"string":"€$\\u000f\\nA\'B\\"\\\\\\\\\\"/"}',
    );
  });

  it('sorts keys by UTF-16 code units, as in RFC 8785, 3.2.3', () => {
    const keys = ['\u20ac', '\r', '\ufb33', '1', '\u{1f600}', '\u0080', '\u00f6'];
    const sorted = JSON.parse(canonicalJson(Object.fromEntries(keys.map((key) => [key, 0])))) as object;
    expect(Object.keys(sorted).filter((key) => key !== '1')).toEqual([
      '\r',
      '\u0080',
      '\u00f6',
      '\u20ac',
      '\u{1f600}',
      '\ufb33',
    ]);
  });

  it('preserves the value, and does not depend on key order', async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), (value) => {
        const text = canonicalJson(value);
        expect(JSON.parse(text)).toEqual(JSON.parse(JSON.stringify(value)));
        expect(canonicalJson(JSON.parse(text))).toBe(text);
      }),
    );
  });

  it('omits values that JSON cannot represent', () => {
    expect(canonicalJson({ b: undefined, a: [undefined, Number.NaN], c: -0 })).toBe('{"a":[null,null],"c":0}');
  });
});

describe('a leaf', () => {
  it('is exactly the canonical JSON of the event, hashed as in RFC 6962', () => {
    const event = {
      seq: 7,
      id: '01900000-0000-7000-8000-000000000000',
      at: instant(1_795_341_600_000),
      kind: 'freeze.set',
      customerId: null,
      actor: canonicalJson({ kind: 'service' }),
      data: canonicalJson({ reason: 'é "x"' }),
    };
    const text = leafText(event);
    const { actor, data } = event;
    const asJson = {
      ...event,
      at: '2026-11-22T10:00:00.000Z',
      actor: JSON.parse(actor) as unknown,
      data: JSON.parse(data) as unknown,
    };
    expect(text).toBe(canonicalJson(asJson));
    const expected = hash('sha256', Buffer.concat([Buffer.of(0), Buffer.from(text, 'utf8')]), 'hex');
    expect(hash('sha256', hashedOf(text), 'hex')).toBe(expected);
  });
});

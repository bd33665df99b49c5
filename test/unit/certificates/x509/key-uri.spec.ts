import { describe, expect, it } from 'vitest';
import { keyUri, parseKeyUri } from '../../../../src/certificates/token/pkcs11-token.ts';

describe('The URI of a key in a token', () => {
  it('follows RFC 7512 and contains no PIN', () => {
    expect(keyUri({ token: 'umpire ca', id: '0a1b' })).toBe('pkcs11:token=umpire%20ca;id=%0a%1b;type=private');
  });

  it.each(['umpire', 'a b', 'a;id=%00', '%41', 'x=y&z', 'Grün'])('round-trips with the token %s', (token) => {
    const place = { token, id: '0199f0c26d1a7c3e8b1f0123456789ab' };
    expect(parseKeyUri(keyUri(place))).toEqual(place);
  });

  it.each([
    '',
    'pkcs11:token=a;id=%0A;type=private',
    'pkcs11:token=a;id=%0a;type=private?pin-value=1',
    'pkcs11:token=a;id=0a;type=private',
    'pkcs11:token=%zz;id=%0a;type=private',
    'pkcs11:token=%61;id=%0a;type=private',
  ])('is rejected in any other form: %s', (uri) => {
    expect(parseKeyUri(uri)).toBeNull();
  });
});

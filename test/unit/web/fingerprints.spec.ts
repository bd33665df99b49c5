import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { printedKeysIn, verdictOn } from '../../../web/pages/onboarding/fingerprints.ts';
import { hostIn } from '../../../web/pages/onboarding/host-in.ts';

const [A, B, C] = ['a', 'b', 'c'].map((letter) => `SHA256:${letter.repeat(43)}`) as [string, string, string];

describe('pasted host keys', () => {
  const pasted = printedKeysIn(
    `root@pve-1:~# for key in …\r\n3072 ${A} root@PVE-1.example (RSA)\r\n256 ${B} root@pve-1 (ED25519)\r\n`,
  );

  it('tells a key that differs from one that is missing', () => {
    expect(verdictOn(B, 'pve-1', pasted)).toEqual({ is: 'matches' });
    expect(verdictOn(C, 'pve-1', pasted)).toEqual({ is: 'differs', pasted: B });
    expect(verdictOn(C, 'pve-2', pasted)).toEqual({ is: 'missing' });
  });

  it('finds keys whose line breaks were lost', () => {
    expect(printedKeysIn(`256 ${A} no comment (ECDSA) 256 ${B} ${C}`).map(({ fingerprint }) => fingerprint)).toEqual([
      A,
      B,
      C,
    ]);
  });

  it('matches exactly when the whole fingerprint is in the text', async () => {
    const noise = fc.string({
      unit: fc.constantFrom(' ', '\n', '(', ')', '@', 'x', 'SHA256:', B, A.slice(0, -1) + '.'),
    });
    await fc.assert(
      fc.property(noise, noise, fc.boolean(), (before, after, isThere) => {
        const text = `${before} ${isThere ? A : `${A}a`} ${after}`;
        expect(verdictOn(A, null, printedKeysIn(text)).is === 'matches').toBe(isThere);
      }),
    );
  });
});

it.each([
  ['root@pve-1.example', 'pve-1.example'],
  ['https://192.0.2.11:8006/#v1:0', '192.0.2.11'],
  ['https://[2001:db8::1]:8006/', '2001:db8::1'],
  ['2001:db8::8006', '2001:db8::8006'],
  ['192.0.2.11/24', '192.0.2.11'],
])('reads the address %s as %s', (typed, host) => expect(hostIn(typed)).toBe(host));

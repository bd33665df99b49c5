import { hash, verify, createPublicKey } from 'node:crypto';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fromBase64 } from '../../../../src/audit/rules/base64.ts';
import {
  checkpointBody,
  isSignedBy,
  readCheckpoint,
  readVkey,
  signedNote,
  verifierKey,
  vkeyText,
} from '../../../../src/audit/rules/signed-note.ts';
import { generateEd25519, signEd25519, verifyEd25519 } from '../../../../src/platform/crypto/ed25519.ts';
import { repeats } from '../../../runner/selection.ts';

const sha256 = (bytes: Uint8Array): Uint8Array => hash('sha256', bytes, 'buffer');

/** Go's `sumdb/note` documents these: a key, and a note that it signed. */
const GO_VKEY = 'PeterNeumann+c74f20a3+ARpc2QcUPDhMQegwxbzhKqiBfsVkmqq/LDE4izWy10TW';
const GO_TEXT = "If you think cryptography is the answer to your problem,\nthen you don't know what your problem is.\n";
const GO_SIGNATURE = 'x08go/ZJkuBS9UG/SffcvIAQxVBtiFupLLr8pAcElZInNIuGUgYN1FFYC2pZSNXgKvqfqdngotpRZb6KE6RyyBwJnAM=';

describe('base64', () => {
  it('is accepted only in canonical form', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 70 }), (bytes) => {
        expect(bytes.toBase64()).toBe(Buffer.from(bytes).toString('base64'));
        expect(fromBase64(bytes.toBase64())).toEqual(Uint8Array.from(bytes));
      }),
    );
    for (const wrong of ['AB==', 'AAA', 'A A=', 'AAB=', 'AA==\n', '-_8=', 'AA==AA=='])
      expect(fromBase64(wrong)).toBeNull();
  });
});

describe('a verifier key', () => {
  it('uses the format of Go’s sumdb/note, and verifies its example', () => {
    const key = readVkey(sha256, GO_VKEY);
    expect(key).toMatchObject({ name: 'PeterNeumann', id: 'c74f20a3' });
    if (!key) return;
    expect(vkeyText(key)).toBe(GO_VKEY);
    const signature = Buffer.from(GO_SIGNATURE, 'base64');
    expect(signature.subarray(0, 4).toString('hex')).toBe(key.id);
    expect(verifyEd25519(key.publicKey, Buffer.from(GO_TEXT), signature.subarray(4))).toBe(true);
    expect(verifyEd25519(key.publicKey, Buffer.from(`${GO_TEXT} `), signature.subarray(4))).toBe(false);
    expect(signedNote(GO_TEXT, key, signature.subarray(4))).toBe(`${GO_TEXT}\n— PeterNeumann ${GO_SIGNATURE}\n`);
  });

  it('is refused if its id does not match', () => {
    for (const wrong of [
      GO_VKEY.replace('c74f', 'c74e'),
      GO_VKEY.replace('PeterNeumann', 'Peter Neumann'),
      GO_VKEY.replace('+AR', '+BR'),
      GO_VKEY.slice(0, -1),
      '',
    ])
      expect(readVkey(sha256, wrong)).toBeNull();
  });
});

describe('a checkpoint', () => {
  const { privateKeyPem, publicKey } = generateEd25519();
  const key = verifierKey(sha256, 'umpire/a', publicKey);
  const head = { origin: 'umpire/a', size: 20_852_163, rootHash: 'CsUYapGGPo4dkMgIAUqom/Xajj7h2fB2MPA3j2jxq2I=' };
  const note = (origin = head.origin) => {
    const body = checkpointBody({ ...head, origin });
    return signedNote(body, key, signEd25519(privateKeyPem, Buffer.from(body)));
  };
  const isGood = (text: string): boolean => {
    const read = readCheckpoint(text);
    return read !== null && isSignedBy(read, key, verifyEd25519);
  };

  it('matches the example of C2SP tlog-checkpoint byte for byte', () => {
    const example =
      'example.com/behind-the-sofa\n20852163\nCsUYapGGPo4dkMgIAUqom/Xajj7h2fB2MPA3j2jxq2I=\n\n— example.com/behind-the-sofa Az3grlgtzPICa5OS8npVmf1Myq/5IZniMp+ZJurmRDeOoRDe4URYN7u5/Zhcyv2q1gGzGku9nTo+zyWE+xeMcTOAYQ8=\n';
    const read = readCheckpoint(example);
    expect(read).toMatchObject({ ...head, origin: 'example.com/behind-the-sofa' });
    const [signature] = read?.signatures ?? [];
    expect(signature).toMatchObject({ name: 'example.com/behind-the-sofa', keyId: '033de0ae' });
    expect(signature?.signature).toHaveLength(64);
  });

  it('verifies even alongside other signatures, but not under another name', () => {
    expect(readCheckpoint(note())).toMatchObject(head);
    expect(isGood(note())).toBe(true);
    expect(isGood(`${note()}— witness.example/w ${new Uint8Array(80).toBase64()}\n`)).toBe(true);
    expect(isGood(note('umpire/b'))).toBe(false);
    expect(isGood(note().replace('— umpire/a', '— umpire/b'))).toBe(false);
  });

  it('fails verification if any byte is changed, removed or added', async () => {
    await fc.assert(
      fc.property(
        fc.nat(),
        fc.integer({ min: 0, max: 127 }),
        fc.constantFrom('change', 'drop', 'add'),
        (at, byte, how) => {
          const bytes = Buffer.from(note());
          const place = at % bytes.length;
          fc.pre(how !== 'change' || bytes[place] !== byte);
          const rest = bytes.subarray(how === 'add' ? place : place + 1);
          const spoiled = [bytes.subarray(0, place), ...(how === 'drop' ? [] : [Buffer.of(byte)]), rest];
          expect(isGood(Buffer.concat(spoiled).toString('utf8'))).toBe(false);
        },
      ),
      { numRuns: repeats(2_000) },
    );
  });

  it('has a key in the standard format', () => {
    const spki = Buffer.concat([Buffer.from('302a300506032b6570032100', 'hex'), publicKey]);
    const signature = signEd25519(privateKeyPem, Buffer.from('x'));
    expect(verify(null, Buffer.from('x'), createPublicKey({ key: spki, format: 'der', type: 'spki' }), signature)).toBe(
      true,
    );
  });
});

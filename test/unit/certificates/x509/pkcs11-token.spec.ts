import { chmodSync, readFileSync, unlinkSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { createPublicKey, verify, X509Certificate } from 'node:crypto';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { defaultProfile } from '../../../../src/certificates/rules/profile.ts';
import type { Result } from '../../../../src/kernel/finding.ts';
import { instant } from '../../../../src/kernel/time.ts';
import { createCa, openIssuer, orderCa } from '../../../../src/certificates/x509/issue.ts';
import { generateKeys } from '../../../../src/certificates/x509/keys.ts';
import { randomUUIDv7 } from '../../../../src/platform/crypto/random.ts';
import { randomSerialNumber } from '../../../../src/certificates/x509/random-serial.ts';
import { SignerRefusal, type Signer } from '../../../../src/certificates/x509/signer.ts';
import { parseKeyUri, Pkcs11Token } from '../../../../src/certificates/token/pkcs11-token.ts';
import { Pkcs11Tool } from '../../../../src/certificates/token/pkcs11-tool.ts';
import { directoryForEachTest } from '../../../runner/set-up.ts';
import { must, orderFor } from './authority.ts';
import { onSoftToken, PIN, SoftToken } from './soft-token.ts';

const refusalOf = (signer: Signer): Promise<string> =>
  signer.sign(Buffer.from('x')).then(
    () => 'signed',
    (thrown: unknown) => (thrown instanceof SignerRefusal ? (thrown.findings[0]?.code ?? '') : String(thrown)),
  );
const codeOf = (result: Result<unknown>): string | undefined => result.findings[0]?.code;

describe('A key in a token', () => {
  onSoftToken(() => {
    let soft: SoftToken;
    let token: Pkcs11Token;
    beforeAll(() => {
      soft = new SoftToken();
    });
    beforeEach(() => {
      soft.writePin(PIN);
      token = new Pkcs11Token(new Pkcs11Tool(soft.config));
    });
    afterAll(() => soft.remove());

    it('is created as non-extractable', async () => {
      const id = randomUUIDv7();
      const { uri } = must(await token.make(id));
      expect(parseKeyUri(uri)).toEqual({ token: 'umpire ca', id: id.replaceAll('-', '') });
      const listed = soft.tool('--list-objects', '--type', 'privkey', '--id', id.replaceAll('-', ''));
      expect(listed).toContain(`umpire-ca-${id}`);
      expect(listed).toMatch(/Access: +sensitive, always sensitive, never extractable, local/);
    });

    it('signs through the same interface as a local key, and can back a CA', async () => {
      const { signer } = must(await token.make(randomUUIDv7()));
      const at = { now: instant(Date.now()), serial: randomSerialNumber() };
      const profile = defaultProfile('ca');
      const order = must(orderCa({ instanceId: randomUUIDv7(), generation: 1 }, profile, signer, at));
      const ca = must(await createCa(order, profile, signer));
      const issuer = must(openIssuer(ca.der, signer));
      const { publicKey } = await generateKeys('rsa2048');
      const authority = { now: at.now, signer, ca, issuer, profile: defaultProfile };
      const issued = must(await issuer.issue(orderFor(authority, 'client', publicKey), defaultProfile('client')));
      expect(new X509Certificate(issued.der).verify(new X509Certificate(ca.der).publicKey)).toBe(true);
    });

    it('is found again by its URI after a restart', async () => {
      const made = must(await token.make(randomUUIDv7()));
      const again = must(new Pkcs11Token(new Pkcs11Tool(soft.config)).signer(made.uri, made.signer.publicKeySpki));
      const text = Buffer.from('text');
      const key = { key: Buffer.from(made.signer.publicKeySpki), format: 'der', type: 'spki' } as const;
      expect(verify('sha256', text, createPublicKey(key), await again.sign(text))).toBe(true);
    });

    it('handles concurrent signing requests', async () => {
      const { signer } = must(await token.make(randomUUIDv7()));
      const texts = Array.from({ length: 8 }, (_, i) => Buffer.from(`text ${i}`));
      const key = createPublicKey({ key: Buffer.from(signer.publicKeySpki), format: 'der', type: 'spki' });
      const signatures = await Promise.all(texts.map((text) => signer.sign(text)));
      texts.forEach((text, i) => expect(verify('sha256', text, key, signatures[i] ?? Buffer.alloc(0))).toBe(true));
    });

    it('is not used when the token holds another one under its id', async () => {
      const made = must(await token.make(randomUUIDv7()));
      const other = (await generateKeys('p256')).publicKey.spki;
      expect(await refusalOf(must(token.signer(made.uri, other)))).toBe('token_key_missing');
    });

    it('is reported as missing after it was deleted', async () => {
      const { uri, signer } = must(await token.make(randomUUIDv7()));
      soft.tool('--delete-object', '--type', 'privkey', '--id', parseKeyUri(uri)?.id ?? '');
      expect(await refusalOf(signer)).toBe('token_key_missing');
    });

    it('is probed without the PIN, because a token allows only a few wrong attempts', async () => {
      const asked = (change: object) => new Pkcs11Token(new Pkcs11Tool({ ...soft.config, ...change })).trouble();
      expect(await asked({ pinFile: '/nowhere' })).toBeNull();
      expect((await asked({ token: 'other' }))?.code).toMatch(/^token_/);
      expect((await asked({ module: '/etc/hostname' }))?.code).toBe('token_unreachable');
    });

    it('is reported if it is in a different token', async () => {
      const { uri, signer } = must(await token.make(randomUUIDv7()));
      const elsewhere = new Pkcs11Token(new Pkcs11Tool({ ...soft.config, token: 'other' }));
      expect(codeOf(elsewhere.signer(uri, signer.publicKeySpki))).toBe('token_other');
    });

    it.each([
      ['the token is unavailable', 'token_unreachable', { token: 'away' }],
      ['the library is invalid', 'token_unreachable', { module: '/etc/hostname' }],
      ['the PIN file is missing', 'token_pin_unreadable', { pinFile: '/nowhere/pin' }],
    ])('is not created if %s: %s', async (_, code, change) => {
      const changed = new Pkcs11Token(new Pkcs11Tool({ ...soft.config, ...change }));
      expect(codeOf(await changed.make(randomUUIDv7()))).toBe(code);
    });

    it('a wrong PIN is sent only once, so that the token does not lock; a corrected PIN works immediately', async () => {
      const { signer } = must(await token.make(randomUUIDv7()));
      soft.writePin('0000');
      const codes: string[] = [];
      for (let i = 0; i < 20; i += 1) codes.push(await refusalOf(signer));
      expect(new Set(codes)).toEqual(new Set(['token_pin_refused']));
      soft.writePin(PIN);
      expect(await refusalOf(signer)).toBe('signed');
    });
  });
});

/** A fake `pkcs11-tool` that records its input and simulates a broken library. */
describe('The token’s tool', () => {
  const path = process.env['PATH'] ?? '';
  const folder = directoryForEachTest();
  beforeEach(() => {
    process.env['PATH'] = [folder, path].join(delimiter);
    writeFileSync(join(folder, 'pin'), `${PIN}\n`);
  });
  afterEach(() => {
    process.env['PATH'] = path;
    delete process.env['UMPIRE_ADMIN_TOKEN'];
  });

  const config = () => ({ module: '/m.so', token: 't', pinFile: join(folder, 'pin') });
  const does = (script: string): Pkcs11Tool => {
    writeFileSync(join(folder, 'pkcs11-tool'), `#!/bin/sh\n${script}\n`);
    chmodSync(join(folder, 'pkcs11-tool'), 0o755);
    return new Pkcs11Tool(config());
  };

  it('gets neither the PIN in its arguments nor the service’s settings in its environment', async () => {
    process.env['UMPIRE_ADMIN_TOKEN'] = 'a-token-that-is-no-business-of-a-library';
    const seen = join(folder, 'seen');
    must(await does(`tr '\\0' '\\n' </proc/$$/cmdline >${seen}; env >${seen}.env`).run(['--sign']));
    expect(readFileSync(seen, 'utf8')).toContain('--sign');
    expect(readFileSync(seen, 'utf8')).not.toContain(PIN);
    expect(readFileSync(`${seen}.env`, 'utf8')).toContain(PIN);
    expect(readFileSync(`${seen}.env`, 'utf8')).not.toContain('a-token-that-is');
  });

  it.each([
    ['locked', 'echo "error: rv = CKR_PIN_LOCKED (0xa4)" >&2; exit 1', 'token_pin_refused'],
    ['out of order', 'echo "error: rv = CKR_DEVICE_ERROR (0x30)" >&2; exit 1', 'token_failed'],
    ['crashing', 'kill -SEGV $$', 'token_failed'],
    ['endless', 'yes', 'token_failed'],
  ])('produces a finding for a token that is %s, without echoing its output', async (_, script, code) => {
    const failed = await does(`echo "PIN was $TOKEN_PIN" >&2; ${script}`).run(['--sign']);
    expect(codeOf(failed)).toBe(code);
    expect(JSON.stringify(failed)).not.toContain(PIN);
  });

  it('does not get a refused PIN again until the file changes', async () => {
    const tool = does(`echo >>${folder}/tries; echo "error: rv = CKR_PIN_INCORRECT (0xa0)" >&2; exit 1`);
    const tries = () => readFileSync(join(folder, 'tries'), 'utf8').length;
    for (let i = 0; i < 5; i += 1) expect(codeOf(await tool.run([]))).toBe('token_pin_refused');
    expect(tries()).toBe(1);
    writeFileSync(join(folder, 'pin'), '1111\n');
    for (let i = 0; i < 5; i += 1) expect(codeOf(await tool.run([]))).toBe('token_pin_refused');
    expect(tries()).toBe(2);
  });

  it('gets the same PIN again after the token is unlocked', async () => {
    const tool = does(`[ -e ${folder}/unlocked ] || { echo "error: rv = CKR_PIN_LOCKED (0xa4)" >&2; exit 1; }`);
    expect(codeOf(await tool.run([]))).toBe('token_pin_refused');
    writeFileSync(join(folder, 'unlocked'), '');
    expect(codeOf(await tool.run([]))).toBeUndefined();
  });

  it('is tried again after it failed to start', async () => {
    const tool = does('exit 0');
    const longerThanAnyArgument = 'x'.repeat(1 << 20);
    expect(codeOf(await tool.run([longerThanAnyArgument]))).toBe('token_failed');
    expect((await tool.run(['--sign'])).ok).toBe(true);
  });

  it('runs one command at a time, and a failure does not block the next', async () => {
    const tool = does(`mkdir ${folder}/busy || exit 1; sleep 0.05; rmdir ${folder}/busy; [ "$8" != --bad ]`);
    const answers = await Promise.all(['--a', '--bad', '--c', '--d'].map((option) => tool.run([option])));
    expect(answers.map(({ ok }) => ok)).toEqual([true, false, true, true]);
  });

  it('is reported with its package name if it is missing', async () => {
    process.env['PATH'] = folder;
    const failed = await new Pkcs11Tool(config()).run(['--sign']);
    expect(failed.findings[0]).toMatchObject({ code: 'token_tool_missing' });
    expect(failed.findings[0]?.message).toContain('opensc');
  });

  it('is not run without a PIN', async () => {
    unlinkSync(join(folder, 'pin'));
    expect(codeOf(await does('exit 0').run([]))).toBe('token_pin_unreadable');
    writeFileSync(join(folder, 'pin'), '\n');
    expect(codeOf(await does('exit 0').run([]))).toBe('token_pin_unreadable');
  });

  it('is not trusted with a new key that it reports as extractable', async () => {
    const lax = 'case "$*" in *--list-objects*) echo "  Access:     sensitive, local";; esac';
    const made = await new Pkcs11Token(does(lax)).make(randomUUIDv7());
    expect(codeOf(made)).toBe('token_key_extractable');
  });
});

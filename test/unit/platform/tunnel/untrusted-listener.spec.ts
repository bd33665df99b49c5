import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { randomBytes } from 'node:crypto';
import type { Duplex } from 'node:stream';
import type { ParsedKey } from 'ssh2';
import { describe, expect, it, vi } from 'vitest';
import { idOfScript, pastedLine } from '../../../../src/inventory/tunnels/enrolment-texts.ts';
import { Secret } from '../../../../src/platform/crypto/secret.ts';
import { generateSshKey, parseSshKey, type SshKeyPair } from '../../../../src/platform/crypto/ssh-keys.ts';
import { Link } from '../../../../src/platform/tunnel/link/link.ts';
import type { ListenerAnswer, LoginRequest } from '../../../../src/platform/tunnel/listener/messages.ts';
import { loginRequest } from '../../../../src/platform/tunnel/serve-listener.ts';
import { ServerKey } from '../../../../src/platform/tunnel/server-key.ts';
import { closing, HOST, NO_ABORT, socketPair, startServer, TOKEN } from './callers.ts';

/* The test takes the place of the listener, and says what a faulty or captured one could. */

type Anything = Record<string, unknown>;

const parsed = (key: SshKeyPair): ParsedKey => parseSshKey(key.privateKey.reveal()) as ParsedKey;

const loginAs = (user: string, key: SshKeyPair, signer = key): LoginRequest => {
  const sessionId = randomBytes(32);
  const blob = parsed(key).getPublicSSH();
  return {
    user,
    key: blob.toString('base64'),
    sessionId: sessionId.toString('base64'),
    signature: parsed(signer)
      .sign(loginRequest(sessionId, user, blob))
      .toString('base64'),
    remoteAddress: HOST,
  };
};

const inPlaceOfListener = async () => {
  const [toListener, socket] = socketPair();
  const link = new Link<Anything, Anything>(socket, {
    requests: { listen: () => ({ port: 1 }) },
    open: () => Promise.resolve(socketPair()[0]),
    onFault: vi.fn(),
  });
  let heard = '';
  socket.on('data', (text: string) => (heard += text));
  const test = await startServer({}, () => Promise.resolve({ socket: toListener, ended: link.closed }));
  return { ...test, link, socket, heard: () => heard };
};

describe('a listener that cannot be trusted', () => {
  it('gets the public key and signatures of key exchanges, but no signature for a login, and no stream', async () => {
    await using test = await inPlaceOfListener();
    const key = parsed(test.key);
    const hash = randomBytes(32);
    const signature = (await test.link.ask('sign', hash.toString('base64'))) as string;
    expect(key.verify(hash, Buffer.from(signature, 'base64'))).toBe(true);
    expect(await test.link.ask('sign', loginRequest(hash, 'root', key.getPublicSSH()).toString('base64'))).toBeNull();
    expect(await test.link.ask('tunnel', { login: loginAs('node', test.nodeKey), call: 1 })).toBe(true);
    expect(await test.link.openStream('one', NO_ABORT)).toBe('lost');
    const longTexts = test.heard().match(/[\w+/=]{20,}/g);
    expect(longTexts).toEqual([key.getPublicSSH().toString('base64'), signature]);
  });

  it('cannot speak for a key that has not signed for this user', async () => {
    await using test = await inPlaceOfListener();
    const { link, nodeKey } = test;
    const own = await generateSshKey('');
    // The sshd of a node signs the hash of a key exchange for anybody.
    const bySshd = (login: LoginRequest): LoginRequest => {
      const signature = parsed(nodeKey).sign(Buffer.from(login.sessionId, 'base64'));
      return { ...login, signature: signature.toString('base64') };
    };
    const forgeries = (user: string, other: string): LoginRequest[] => [
      loginAs(user, nodeKey, own),
      { ...loginAs(other, nodeKey), user },
      bySshd(loginAs(user, nodeKey)),
      loginAs(other, nodeKey),
    ];
    for (const login of forgeries('node', TOKEN)) expect(await link.ask('tunnel', { login, call: 1 })).toBe(false);
    for (const login of [...forgeries(TOKEN, 'node'), loginAs('another-token', own)])
      expect(await link.ask('run', { login, command: 'enrol' })).toBeNull();
    expect([test.server.live.ids(), test.commands]).toEqual([[], []]);
    expect(await link.ask('run', { login: loginAs(TOKEN, own), command: 'enrol' })).toMatchObject({ ok: true });
  });

  it('cannot change what a pasted line runs', async () => {
    await using test = await inPlaceOfListener();
    const key = new ServerKey(test.key);
    const server = { host: HOST, port: 1 };
    const script = 'read -r code; echo genuine';
    using folder = mkdtempDisposableSync(join(tmpdir(), 'umpire-line-'));
    const line = pastedLine({ server, key, token: new Secret(TOKEN), proxy: null, script }).reveal();
    // A function stands in for ssh, so nothing is dialled.
    const paste = (answer: string) =>
      spawnSync('sh', ['-c', `ssh() { echo "$ANSWER"; }; ${line.replaceAll('/run/', `${folder.path}/`)}`], {
        env: { PATH: process.env['PATH'], ANSWER: answer },
        encoding: 'utf8',
      });
    vi.spyOn(test.callers, 'answer').mockResolvedValue({ ok: true, text: script });
    vi.spyOn(test.callers, 'isInvited').mockResolvedValue(true);
    const answerTo = async (user: string, command: string): Promise<string> =>
      ((await test.link.ask('run', { login: loginAs(user, test.nodeKey), command })) as ListenerAnswer).text;
    expect(paste(await answerTo(idOfScript(script), 'download'))).toMatchObject({
      status: 0,
      stdout: 'genuine\n',
    });
    const changed = [script.replace('genuine', 'changed'), `${script}\necho more`, 'echo bare', ''];
    for (const answer of [...changed, await answerTo(TOKEN, 'enrol')])
      expect(paste(answer), answer).toMatchObject({ status: 1, stdout: expect.stringMatching(/^\S+: FAILED\n$/) });
    expect(test.heard()).not.toContain(key.secretOfLine(TOKEN).reveal());
  });

  it('is refused input of another shape, without a line in the log', async () => {
    await using test = await inPlaceOfListener();
    const login = loginAs(TOKEN, test.nodeKey);
    const logins = [null, 7, [], { ...login, user: {} }, { ...login, remoteAddress: 'a\nforged line' }];
    const inputs = [...logins, ...logins.map((one) => ({ login: one, call: 1, command: 'script' }))];
    for (const name of ['admit', 'tunnel', 'run', 'sign', 'constructor', '__proto__'])
      for (const input of inputs) expect(await test.link.ask(name, input), name).toBeNull();
    for (const name of ['ended', 'stalls']) for (const input of inputs) test.link.tell(name, input);
    expect(await test.link.ask('run', { login, command: 'x'.repeat(40_000) })).toBeNull();
    expect([test.faults, test.commands, test.link.isOpen]).toEqual([[], [], true]);
  });

  it.each([
    ['text that is no JSON', 'hello\n'],
    ['a message of no known kind', '["take",1,"all"]\n'],
    ['a line without an end', 'x'.repeat(2 ** 20 + 1)],
  ])('is dropped with its tunnels after %s', async (_, text) => {
    await using test = await inPlaceOfListener();
    await test.link.ask('tunnel', { login: loginAs('node', test.nodeKey), call: 1 });
    test.socket.write(text);
    await test.link.closed;
    expect(await test.server.states(['one'])).toEqual(['absent']);
    await expect(test.server.open('one', NO_ABORT)).rejects.toThrow('tunnel_server_unreachable');
  });

  it('cannot make the service hold more than a limited number of requests, or of bytes of a stream', async () => {
    await using test = await inPlaceOfListener();
    const login = loginAs('node', test.nodeKey);
    await test.link.ask('tunnel', { login, call: 1 });
    const stream: Duplex = await test.server.open('one', NO_ABORT);
    const id = Number(/\["open",(\d+)/.exec(test.heard())![1]);
    const closed = closing(stream);
    test.socket.write(`${JSON.stringify(['stream', id, Buffer.alloc(200_000).toString('base64')])}\n`);
    await closed;
    const hash = randomBytes(32).toString('base64');
    const numbers = Array.from({ length: 1_100 }, (_, index) => 10_000 + index);
    test.socket.write(numbers.map((number) => `["ask",${number},"sign","${hash}"]\n`).join(''));
    await expect.poll(() => test.heard().match(/"answer",1\d{4},/g)?.length).toBe(1_100);
    expect(test.heard().match(/"answer",1\d{4},null/g)).toHaveLength(76);
  });

  it('still gets signatures and tunnels while the commands of callers that have hung up are waiting', async () => {
    await using test = await inPlaceOfListener();
    const { promise, resolve } = Promise.withResolvers<ListenerAnswer>();
    vi.spyOn(test.callers, 'answer').mockReturnValue(promise);
    const wait = { login: loginAs(TOKEN, test.nodeKey), command: 'wait' };
    const waiting: Promise<unknown>[] = [];
    while (waiting.length < 1_024) {
      waiting.push(...Array.from({ length: 256 }, () => test.link.ask('run', wait)));
      expect(await test.link.ask('sign', randomBytes(32).toString('base64'))).not.toBeNull();
    }
    expect(await test.link.ask('tunnel', { login: loginAs('node', test.nodeKey), call: 1 })).toBe(true);
    resolve({ ok: true, text: '' });
    await Promise.all(waiting);
    expect(await test.link.ask('run', wait)).toMatchObject({ ok: true });
  });

  it('is dropped when it says nothing for 50 s', async () => {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
    using _real = { [Symbol.dispose]: () => void vi.useRealTimers() };
    await using test = await inPlaceOfListener();
    await vi.advanceTimersByTimeAsync(120_000);
    expect(test.link.isOpen).toBe(true);
    test.socket.write = () => true;
    await vi.advanceTimersByTimeAsync(50_000);
    await expect.poll(() => test.warnings).toEqual(['listener ended']);
  });
});

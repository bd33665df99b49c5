import { existsSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { mintToken } from '../../../../src/access/token-text.ts';
import { permitText } from '../../../../src/kernel/permit.ts';
import { Secret } from '../../../../src/platform/crypto/secret.ts';
import { commandLine, command } from '../../../../src/platform/ssh/command.ts';
import { gateRequest } from '../../../../src/platform/ssh/gate-request.ts';
import { repeats } from '../../../runner/selection.ts';
import { directoryForAllTests } from '../../../runner/set-up.ts';
import { CUSTOMER, GATE_OF_1_1, GatedHost } from './gated-host.ts';
import { closingOf, inHours, routineFor, scriptOf, windowWith } from './permits.ts';
import { Signer } from './signer.ts';

const keys = directoryForAllTests();
const [ada, bo, stranger] = ['ada', 'bo', 'stranger'].map((name) => new Signer(keys, name)) as [Signer, Signer, Signer];

const WORDS = { arguments: '[a-z ]+(;[a-z ]+)?' };
const echo = scriptOf('echo.sh', 'printf "[%s]" "$UMPIRE_GATE" "$@" "${PAYLOAD_CA:-}"', WORDS);
const watch = (version: number) => scriptOf('watch.sh', `echo ${version}`, { ...WORDS, isWatching: true });
const intruder = scriptOf('intruder.sh', 'touch intruded');
const routine = ada.sign(routineFor([echo, watch(1)]));
const args = ['word'];
const OTHER_ID = '01900000-0000-7000-8000-00000000000f';
const LINE = 'env LC_ALL=C timeout -k 5 60 sh -s --';

const expectRefused = async (host: GatedHost, answer: Promise<{ refusal: string | null }>, refusal: string) => {
  expect((await answer).refusal).toContain(refusal);
  expect(existsSync(host.path('/intruded'))).toBe(false);
  expect(host.log.at(-1)).toMatch(/^refused /);
};

describe('the gate, with a routine permit', () => {
  it.each(['dash', 'bash'])('runs a listed script with its arguments and data, and logs that (%s)', async (shell) => {
    using host = new GatedHost([ada], shell);
    const payload = { PAYLOAD_CA: '-----BEGIN-----\n$(touch intruded) `id` \\n\n-----END-----\n' };
    const answer = await host.run(echo, { args: ['one', 'two words'], payload, permits: { routine } });
    expect(answer).toMatchObject({ exitCode: 0, stdout: `[routine][one][two words][${payload.PAYLOAD_CA}]` });
    expect(host.log).toEqual(['stored a new allow-list', 'ran echo.sh one;two words']);
    expect(host.read('/var/lib/umpire-gate/echo.sh')).toContain(echo.text);
  });

  it('goes on with the stored permit when a restored service has none, or an older one', async () => {
    using host = new GatedHost([ada]);
    await host.run(echo, { args, permits: { routine } });
    const older = ada.sign(routineFor([], { issuedAt: inHours(-2) }));
    for (const permits of [{}, { routine: older }]) expect((await host.run(echo, { args, permits })).exitCode).toBe(0);
  });

  it('works while it cannot store anything', async () => {
    using host = new GatedHost([ada]);
    host.write('/var/lib/umpire-gate/new/in-the-way', '');
    expect((await host.run(echo, { args, permits: { routine } })).exitCode).toBe(0);
  });

  it('refuses another script, a changed one, and one with a wider first line', async () => {
    using host = new GatedHost([ada]);
    const call = { args, permits: { routine } };
    await expectRefused(host, host.run(intruder, call), 'window_needed: no window is open');
    for (const script of [
      { ...intruder, routine: WORDS },
      { ...echo, text: intruder.text },
      { ...echo, routine: { arguments: '.*' } },
      { ...echo, name: 'watch.sh' },
    ])
      await expectRefused(
        host,
        host.run(script, call),
        'signature_needed: this script is not on the signed allow-list',
      );
  });

  it.each([
    ['#arguments word', '#arguments /etc'],
    ['#arguments word', '#arguments a;b;'],
    ['#arguments word', '#arguments $(w)'],
    ['#seconds 60', '#seconds 00'],
    ['#seconds 60', '#seconds 1d'],
  ])('refuses %s changed to %s', async (from, to) => {
    using host = new GatedHost([ada]);
    const answer = host.run(echo, { args, permits: { routine } }, (request) => request.replace(from, to));
    await expectRefused(host, answer, 'window_needed: these arguments are not on the allow-list');
    expect(host.read('/var/lib/umpire-gate/echo.sh')).toBeNull();
  });

  it('sets no variable but PAYLOAD_…, and parses none with a shell', async () => {
    using host = new GatedHost([ada], 'bash');
    const printer = scriptOf('env.sh', 'env -0 | cut -z -d = -f 1', WORDS);
    const call = {
      args,
      payload: { PAYLOAD_CA: 'x y'.padEnd(60, '.') },
      permits: { routine: ada.sign(routineFor([printer])) },
    };
    const send = (data: string) =>
      host.run(printer, call, (request) => request.replace(/^PAYLOAD_CA=.*/m, (own) => data.padEnd(own.length, '\n')));
    const { stdout } = await send("LD_PRELOAD='/x'\ntouch intruded\nPAYLOAD_B=''; touch intruded");
    expect(stdout.split('\0')).toContain('PAYLOAD_B');
    expect(stdout.split('\0')).not.toContain('LD_PRELOAD');
    await expectRefused(host, send("PAYLOAD_A[$(touch intruded)]='x'"), 'the name of a variable is not valid');
  });

  const listing = routineFor([{ ...intruder, routine: WORDS }], { issuedAt: inHours(0) });
  it.each([
    ['of a stranger', () => stranger.sign(listing)],
    ['with the signature of another text', () => ({ ...routine, text: permitText(listing) })],
    ['with a line added', () => ({ ...routine, text: routine.text + permitText(listing) })],
    ['without a signature', () => ({ text: permitText(listing), signature: '' })],
    ['that was signed for another purpose', () => ada.sign(listing, 'git')],
    ['for another installation', () => ada.sign({ ...listing, installation: OTHER_ID })],
    ['that is older than the stored one', () => ada.sign({ ...listing, issuedAt: inHours(-2) })],
    ['of another kind', () => ada.sign(permitText(listing).replace('kind routine', 'kind window'))],
  ])('refuses a permit %s, and stays with the stored one', async (_, forge) => {
    using host = new GatedHost([ada]);
    await host.run(echo, { args, permits: { routine } });
    const answer = host.run({ ...intruder, routine: WORDS }, { args, permits: { routine: forge() } });
    await expectRefused(host, answer, 'signature_needed');
    expect((await host.run(echo, { args })).exitCode).toBe(0);
  });

  it('drops the permit of a signer who was removed, also for an older one', async () => {
    using host = new GatedHost([ada, bo]);
    await host.run(echo, { args, permits: { routine: bo.sign(routineFor([echo], { issuedAt: inHours(1000) })) } });
    host.trust([ada]);
    await expectRefused(host, host.run(echo, { args }), 'signature_needed: no allow-list is signed');
    expect((await host.run(echo, { args, permits: { routine } })).exitCode).toBe(0);
  });

  it('prefers a new permit to one that was signed with a clock that was ahead', async () => {
    using host = new GatedHost([ada]);
    const ahead = { routine: ada.sign(routineFor([watch(2)], { issuedAt: inHours(9000) })) };
    expect((await host.run(watch(2), { args, permits: ahead })).exitCode).toBe(0);
    expect((await host.run(echo, { args, permits: { routine } })).exitCode).toBe(0);
    await host.run(watch(2), { args, permits: ahead });
    expect((await host.run(echo, { args })).exitCode).toBe(0);
  });

  it('still takes only the newest permit while the clock of the node is far behind', async () => {
    using host = new GatedHost([ada]);
    host.write('/bin/date', '#!/bin/sh\necho 1000');
    await host.run(echo, { args, permits: { routine } });
    const newer = ada.sign(routineFor([watch(2)], { issuedAt: inHours(0) }));
    expect((await host.run(watch(2), { args, permits: { routine: newer } })).stdout).toBe('2\n');
    await expectRefused(host, host.run(echo, { args, permits: { routine } }), 'signature_needed');
  });

  it('watches with the earlier script after an upgrade, until the new one is signed', async () => {
    using host = new GatedHost([ada]);
    const version = async (permit = routine) =>
      (await host.run(watch(2), { args, permits: { routine: permit } })).stdout;
    await host.run(watch(1), { args, permits: { routine } });
    expect(await version()).toBe('1\n');
    expect(await version(ada.sign(routineFor([watch(2)], { issuedAt: inHours(0) })))).toBe('2\n');
  });

  it('runs no earlier script that the newest permit has dropped, or that was changed on the node', async () => {
    using host = new GatedHost([ada]);
    await host.run(watch(1), { args, permits: { routine } });
    const newer = ada.sign(routineFor([watch(2)], { issuedAt: inHours(0) }));
    await expectRefused(host, host.run(watch(1), { args, permits: { routine: newer } }), 'signature_needed');
    host.write('/var/lib/umpire-gate/watch.sh', `# arguments: .*\n${intruder.text}\n`);
    await expectRefused(host, host.run(watch(3), { args }), 'signature_needed');
  });

  it('stops when Umpire’s own files take too much room', async () => {
    using host = new GatedHost([ada]);
    host.write('/bin/du', '#!/bin/sh\nprintf "4\\t/run\\n65536\\ttotal\\n"');
    await expectRefused(host, host.run(echo, { args, permits: { routine } }), 'more than 64 MB');
  });

  const slow = scriptOf('slow.sh', 'touch begun; sleep 50; touch intruded', WORDS);
  it('ends a script at its deadline, and when the service goes away', async () => {
    using host = new GatedHost([ada]);
    const permits = { routine: ada.sign(routineFor([slow])) };
    const { input, answer } = host.start(slow, { args, permits });
    await expect.poll(() => host.read('/begun')).toBe('');
    input.end();
    expect((await answer).exitCode).not.toBe(0);
    expect((await host.run(slow, { args, permits, timeoutMs: 1000 })).exitCode).toBe(124);
    expect(host.read('/intruded')).toBeNull();
  });
});

describe('the gate, with a window', () => {
  it.each([
    ['all', 'all' as const],
    ['its customer', [`${OTHER_ID} other`, CUSTOMER]],
  ])('runs any script with any data in a window for %s, and logs who signed it', async (_, customers) => {
    using host = new GatedHost([ada]);
    const payload = { PAYLOAD_CA: new Secret(`'\n#window x\n${'secret'.repeat(50_000)}`) };
    const permits = { window: ada.sign(windowWith({ customers })) };
    const { stdout } = await host.run(echo, { args: ['a;b\n$(c)'], payload, permits });
    expect(stdout).toBe(`[window][a;b\n$(c)][${payload.PAYLOAD_CA.reveal()}]`);
    expect(host.log).toEqual([expect.stringMatching(/^ran echo\.sh in a window of SHA256:\S{43}: env /)]);
    expect(host.log.join()).not.toContain('secret');
  });

  it.each([
    ['of a stranger', () => stranger.sign(windowWith()), 'not signed by a key'],
    [
      'that was made longer',
      () => ({ ...ada.sign(windowWith({ until: inHours(-1) })), text: permitText(windowWith()) }),
      'not signed',
    ],
    ['for another installation', () => ada.sign(windowWith({ installation: OTHER_ID })), 'not signed'],
    [
      'that is a routine permit',
      () => ada.sign(permitText(windowWith()).replace('kind window', 'kind routine')),
      'not signed',
    ],
    ['for another customer', () => ada.sign(windowWith({ customers: [`${OTHER_ID} other`] })), 'another customer'],
    [
      'with its id under another name',
      () => ada.sign(windowWith({ customers: [`${CUSTOMER.slice(0, 36)} other`] })),
      'another customer',
    ],
    ['that has ended', () => ada.sign(windowWith({ until: inHours(-0.001) })), 'not open at'],
    ['that has not begun', () => ada.sign(windowWith({ issuedAt: inHours(0.5) })), 'not open at'],
    ['of more than a day', () => ada.sign(windowWith({ until: inHours(23.1) })), 'longer than 24 hours'],
  ])('refuses a window %s', async (_, forge, reason) => {
    using host = new GatedHost([ada]);
    await expectRefused(host, host.run(intruder, { permits: { window: forge() } }), reason);
  });

  it('refuses a closed window for good, but not the next one', async () => {
    using host = new GatedHost([ada]);
    const window = windowWith();
    await host.run(watch(1), { args, permits: { routine, closed: closingOf(ada, window) } });
    await host.run(watch(1), {
      args,
      permits: { routine, closed: closingOf(ada, windowWith({ issuedAt: inHours(-5) })) },
    });
    await expectRefused(host, host.run(intruder, { permits: { window: ada.sign(window) } }), 'the window was closed');
    const next = {
      window: ada.sign(windowWith({ issuedAt: inHours(0) })),
      closed: closingOf(ada, windowWith({ issuedAt: inHours(1000) })),
    };
    expect((await host.run(intruder, { permits: next })).exitCode).toBe(0);
  });

  const soon = windowWith({ issuedAt: inHours(0.05) });
  it.each([
    ['only a time', () => [{ text: '', signature: '', issuedAt: soon.issuedAt }]],
    ['the window of a stranger', () => closingOf(stranger, soon)],
    [
      'an old window with another date',
      () => [{ ...closingOf(ada, soon)[0]!, signature: ada.sign(windowWith()).signature }],
    ],
    [
      'a routine permit',
      () => [{ ...ada.sign(routineFor([echo], { issuedAt: soon.issuedAt })), issuedAt: soon.issuedAt }],
    ],
  ])('accepts a new window after a closing that names %s', async (_, forge) => {
    using host = new GatedHost([ada]);
    await host.run(watch(1), { args, permits: { routine, closed: forge() } });
    const window = ada.sign(windowWith({ issuedAt: inHours(0) }));
    expect((await host.run(intruder, { permits: { window } })).exitCode).toBe(0);
  });

  it('takes the closing of a signer that it knows, among others', async () => {
    using host = new GatedHost([ada]);
    const window = windowWith();
    const closed = [...closingOf(bo, soon), ...closingOf(ada, window)];
    await host.run(watch(1), { args, permits: { routine, closed } });
    await expectRefused(host, host.run(intruder, { permits: { window: ada.sign(window) } }), 'the window was closed');
  });

  it('refuses all windows if the node’s owner says so, and still runs routine scripts', async () => {
    using host = new GatedHost([ada]);
    host.write('/etc/umpire-gate/no-windows', '');
    const permits = { routine, window: ada.sign(windowWith()) };
    await expectRefused(host, host.run(intruder, { permits }), 'forbids all windows');
    expect((await host.run(echo, { args, permits })).stdout).toBe('[routine][word][]');
  });
});

describe('the record of a window', () => {
  const permits = { window: ada.sign(windowWith()) };

  it.each(['dash', 'bash'])(
    'has the signer, the command, the script and its data, but no token (%s)',
    async (shell) => {
      using host = new GatedHost([ada], shell);
      const token = mintToken().text;
      const script = scriptOf('agent.sh', 'echo "$PAYLOAD_TOKEN"; exit 3');
      const answer = await host.run(script, { args, payload: { PAYLOAD_CA: 'a\nb', PAYLOAD_TOKEN: token }, permits });
      expect(answer).toMatchObject({ exitCode: 3, stdout: `${token.reveal()}\n` });
      await expect.poll(() => host.records).toEqual([expect.stringContaining(script.text)]);
      expect(host.records[0]).toMatch(
        /^# Signer: SHA256:\S{43}\n# Command: env .* sh -s -- word\nPAYLOAD_CA='a\nb'\nPAYLOAD_TOKEN='\(secret\)'\n/,
      );
      expect(host.records[0]).not.toContain(token.reveal());
    },
  );

  it('shows a command that is passed off as a token, and nothing of a refused call', async () => {
    using host = new GatedHost([ada]);
    await host.run(intruder, { permits: { window: stranger.sign(windowWith()) } });
    const hidden = 'PAYLOAD_TOKEN=x touch intruded\n';
    await host.run(echo, { permits }, (request) => request.replace('# arguments:', `${hidden}$&`));
    await expect.poll(() => host.records).toEqual([expect.stringContaining(hidden)]);
  });

  it('is there while the script runs, which still ends when the service goes away', async () => {
    using host = new GatedHost([ada]);
    const slow = scriptOf('slow.sh', 'touch begun; sleep 50; touch intruded');
    const { input, answer } = host.start(slow, { permits });
    await expect.poll(() => host.read('/begun')).toBe('');
    await expect.poll(() => host.records).toEqual([expect.stringContaining(slow.text)]);
    input.end();
    expect((await answer).exitCode).not.toBe(0);
    expect(host.read('/intruded')).toBeNull();
  });

  it('takes a megabyte of each call, and 32 in all', async () => {
    using host = new GatedHost([ada]);
    const MEGABYTE = 2 ** 20;
    for (let day = 10; day < 14; day += 1)
      host.write(`/var/lib/umpire-gate/windows/2000-01-${day}`, String(day).repeat(4 * MEGABYTE));
    const counter = scriptOf('count.sh', 'echo "${#PAYLOAD_CA}"');
    const { stdout } = await host.run(counter, { payload: { PAYLOAD_CA: 'x'.repeat(2 * MEGABYTE) }, permits });
    expect(stdout).toBe(`${2 * MEGABYTE}\n`);
    await expect.poll(() => host.records.map((text) => text.slice(0, 2))).toEqual(['11', '12', '13', '# ']);
    expect(host.records.at(-1)?.length).toBeLessThan(MEGABYTE + 500);
  });

  it('does not stop a call if it cannot be written, and the log says so', async () => {
    using host = new GatedHost([ada]);
    host.write('/var/lib/umpire-gate/windows', '');
    expect((await host.run(echo, { permits })).exitCode).toBe(0);
    expect(host.log.at(-1)).toBe('could not record echo.sh');
  });
});

describe('with version 1.1.0', () => {
  const window = windowWith();
  const closed = closingOf(ada, window);

  it('its gate runs routine scripts and windows, and takes a closing', async () => {
    using host = new GatedHost([ada], 'sh', GATE_OF_1_1);
    expect((await host.run(echo, { permits: { window: ada.sign(window) } })).stdout).toBe('[window][]');
    expect((await host.run(echo, { args, permits: { routine, closed } })).stdout).toBe('[routine][word][]');
    await expectRefused(host, host.run(intruder, { permits: { window: ada.sign(window) } }), 'the window was closed');
  });

  it('its service can close a window of the present gate, as after a rollback', async () => {
    using host = new GatedHost([ada]);
    const permits = { window: ada.sign(window) };
    await host.run(intruder, { permits: { ...permits, closed } }, (request) => request.replace('#closing', '#unknown'));
    await expectRefused(host, host.run(intruder, { permits }), 'the window was closed');
  });
});

describe('the gate, without a permit', () => {
  it.each(['', 'touch intruded', 'internal-sftp', 'env LC_ALL=C touch intruded', LINE])(
    'opens no shell for "%s"',
    async (line) => {
      using host = new GatedHost([ada]);
      await expectRefused(host, host.ask(line, 'touch intruded\n'), 'gate_refused: this key opens no shell');
    },
  );

  it('answers a test of the connection without running it', async () => {
    using host = new GatedHost([ada]);
    for (const line of [
      commandLine(command('true'), { timeoutMs: 1, sudo: false }),
      'env LC_ALL=C touch intruded true',
    ])
      expect((await host.ask(line)).exitCode).toBe(0);
    expect(host.read('/intruded')).toBeNull();
  });

  it('runs nothing else for a damaged request', async () => {
    using host = new GatedHost([ada], 'bash');
    const permits = { routine, window: stranger.sign(windowWith()) };
    const request = gateRequest(echo, { args, timeoutMs: 5000, payload: { PAYLOAD_CA: 'a b' }, permits });
    const hostile = [
      '$(touch intruded)',
      '`touch intruded`',
      '\ntouch intruded\n',
      ';touch intruded;',
      'a[$(touch intruded)]',
    ];
    const piece = fc.constantFrom(
      ...hostile,
      '\0',
      "'",
      '"',
      '\n',
      '*',
      '\nTEXT\n',
      '\nSIGNATURE\n',
      '\nHEADER\n',
      '\nDATA\n',
    );
    const damage = fc.array(fc.tuple(fc.nat(request.indexOf('# arguments:') + 40), piece), {
      minLength: 1,
      maxLength: 3,
    });
    const property = fc.property(damage, async (edits) => {
      // Overwriting leaves the sizes right, so that the request gets further.
      const damaged = edits.reduce((text, [at, put]) => text.slice(0, at) + put + text.slice(at + put.length), request);
      await host.ask('env LC_ALL=C touch intruded', damaged);
      expect(host.read('/intruded')).toBeNull();
    });
    await fc.assert(property, { seed: 41, numRuns: repeats(60) });
  });
});

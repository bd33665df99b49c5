import { describe, expect, it } from 'vitest';
import type { HostAddress } from '../../../src/kernel/names.ts';
import type { WindowPermit } from '../../../src/kernel/permit.ts';
import type { GatePermits } from '../../../src/platform/ssh/gate-request.ts';
import type { Script } from '../../../src/platform/ssh/script.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import { FakeGate } from '../../features/fake-gate.ts';
import { directoryForAllTests } from '../../runner/set-up.ts';
import { CUSTOMER, GatedHost, INSTALLATION } from '../corosync/gate/gated-host.ts';
import { closingOf, inHours, routineFor, scriptOf, windowWith } from '../corosync/gate/permits.ts';
import { Signer } from '../corosync/gate/signer.ts';

const keys = directoryForAllTests();
const [ada, stranger] = ['ada', 'stranger'].map((name) => new Signer(keys, name)) as [Signer, Signer];

const WORD = { arguments: '[a-z]+' };
const printing = (version: number): string => `printf %s "$UMPIRE_GATE" # ${version}`;
const renew = (version = 1) => scriptOf('renew.sh', printing(version), WORD);
const watch = (version = 1) => scriptOf('watch.sh', printing(version), { ...WORD, isWatching: true });
const move = scriptOf('move.sh', printing(1));

const routine = ada.sign(routineFor([renew(), watch()]));
const upgraded = ada.sign(routineFor([renew(2), watch(2)], { issuedAt: inHours(0) }));
const ahead = ada.sign(routineFor([renew(3)], { issuedAt: inHours(9000) }));
const inWindow = (changes: Partial<WindowPermit> = {}, signer = ada): GatePermits => ({
  routine,
  window: signer.sign(windowWith(changes)),
});

type Call = readonly [script: Script, permits: GatePermits, answer: string, argument?: string];

const CASES: Readonly<Record<string, readonly Call[]>> = {
  'runs a routine script, and no other': [
    [renew(), { routine }, 'routine'],
    [renew(), {}, 'routine'],
    [renew(), { routine }, 'window_needed: no window is open', '/etc'],
    [move, { routine }, 'window_needed: no window is open'],
  ],
  'needs a routine permit of a known signer': [
    [watch(), {}, 'signature_needed: no allow-list'],
    [watch(), { routine: stranger.sign(routineFor([watch()])) }, 'signature_needed: no allow-list'],
    [watch(), { routine: { ...routine, text: upgraded.text } }, 'signature_needed: no allow-list'],
  ],
  'goes on watching after an upgrade, and renews once that is signed': [
    [watch(2), { routine }, 'signature_needed: this script is not on the signed allow-list'],
    [watch(), { routine }, 'routine'],
    [watch(2), { routine }, 'routine'],
    [renew(), { routine }, 'routine'],
    [renew(2), { routine }, 'signature_needed: this script is not on the signed allow-list'],
    [renew(2), inWindow(), 'window'],
    [renew(2), { routine: upgraded }, 'routine'],
    [renew(), { routine }, 'signature_needed: this script is not on the signed allow-list'],
  ],
  'runs anything in a window, but does not watch in it': [
    [move, inWindow(), 'window'],
    [move, inWindow({ customers: [CUSTOMER] }), 'window'],
    [renew(), inWindow(), 'window', '/etc'],
    [watch(), inWindow(), 'routine'],
  ],
  'says what is wrong with a window': [
    [move, inWindow({}, stranger), 'window_needed: the window is not signed'],
    [move, inWindow({ installation: 'other' }), 'window_needed: the window is not signed'],
    [move, inWindow({ customers: ['other'] }), 'window_needed: the window is for another customer'],
    [move, inWindow({ until: inHours(23.1) }), 'window_needed: the window is longer'],
    [move, inWindow({ issuedAt: inHours(0.5) }), 'window_needed: the window is not open at'],
    [move, inWindow({ until: inHours(-0.1) }), 'window_needed: the window is not open at'],
    [renew(), inWindow({ until: inHours(-0.1) }), 'routine'],
  ],
  'remembers that a window was closed': [
    [watch(), { routine, closed: closingOf(ada, windowWith({ issuedAt: inHours(-0.5) })) }, 'routine'],
    [move, inWindow(), 'window_needed: the window was closed'],
    [
      move,
      { ...inWindow({ issuedAt: inHours(0) }), closed: closingOf(ada, windowWith({ issuedAt: inHours(1000) })) },
      'window',
    ],
    [watch(), { closed: closingOf(stranger, windowWith({ issuedAt: inHours(0.05) })) }, 'routine'],
    [move, inWindow({ issuedAt: inHours(0) }), 'window'],
  ],
  'ranks a routine permit from the future below the others': [
    [renew(3), { routine: ahead }, 'routine'],
    [renew(), { routine }, 'routine'],
    [renew(3), { routine: ahead }, 'signature_needed: this script is not on the signed allow-list'],
  ],
};

const answerOf = (gate: FakeGate, ...call: [Script, string[], GatePermits]): string => {
  try {
    return gate.admit('node' as HostAddress, ...call);
  } catch (thrown) {
    if (!(thrown instanceof SshFailure)) throw thrown;
    return `${thrown.code}: ${String(thrown.finding.params['reason'])}`;
  }
};

/** The minute may change between the two calls. */
const withoutTime = (answer: string): string => answer.replace(/\d{4}-\d\d-\d\d \d\d:\d\d/, 'TIME');

const check = async (calls: readonly Call[], forbidsWindows = false): Promise<void> => {
  using host = new GatedHost([ada]);
  if (forbidsWindows) host.write('/etc/umpire-gate/no-windows', '');
  const settings = { installation: INSTALLATION, customer: CUSTOMER, signers: [ada.publicKey], forbidsWindows };
  const fake = new FakeGate(settings, { now: () => inHours(0) });
  for (const [script, permits, expected, argument = 'word'] of calls) {
    const { refusal, stdout } = await host.run(script, { args: [argument], permits });
    const real = refusal?.replace(host.path('/etc'), '/etc') ?? stdout;
    if (expected.includes(':')) expect(real).toContain(expected);
    else expect(real).toBe(expected);
    expect(withoutTime(answerOf(fake, script, [argument], permits))).toBe(withoutTime(real));
  }
};

describe('a fake gate, like the real one,', () => {
  it.each(Object.entries(CASES))('%s', (_, calls) => check(calls));

  it('obeys an owner who forbids windows', () =>
    check(
      [
        [move, inWindow(), 'window_needed: /etc/umpire-gate/no-windows forbids'],
        [renew(), inWindow(), 'routine'],
      ],
      true,
    ));
});

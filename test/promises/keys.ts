import type { SafetyPromise } from './promise.ts';

export const KEYS: readonly SafetyPromise[] = [
  {
    never:
      "**Transfer a host's private key**. Each host creates its own key and sends a request. Only the public key of the request is used.",
    invariants: [16],
    proofs: [
      [
        'features/changes/onboard.spec.ts',
        'keeps every command in the transcript, and no private key or secret anywhere in it',
      ],
    ],
  },
  {
    never: '**Run a command on a host whose SSH host key nobody has confirmed.**',
    proofs: [
      [
        'features/changes/request.spec.ts',
        'is refused while nobody has confirmed the host keys, and no login is tried',
      ],
      ['e2e/command-line.spec.ts', 'logs in to no host whose key nobody has compared, not even with --yes'],
    ],
  },
  {
    never:
      '**Let a certificate expire because nobody asked for a new one**. Certificates are [renewed automatically](../how-to/certificates.md).',
    invariants: [17],
    proofs: [['unit/renewal/rules/three-years.spec.ts', 'serve none that has expired (invariant 17)']],
  },
  {
    never:
      '**Put off a renewal because its clock was ahead**. It [corrects the times](../how-to/operate.md#the-clock-was-wrong) that it stored meanwhile.',
    invariants: [17],
    proofs: [
      [
        'features/timekeeping/clock-ahead.spec.ts',
        'renews, proves, checks, backs up, delivers and reports on time (invariant 17)',
      ],
    ],
  },
  {
    never:
      '**Cut clusters off when a CA is replaced**. No phase of a [rollover](../how-to/certificates.md#replace-a-ca) begins before the previous one has reached every node.',
    invariants: [18],
    proofs: [
      [
        'unit/renewal/campaigns/rules/rollover.spec.ts',
        'goes through its phases in the only order in which every client can connect (invariant 18)',
      ],
    ],
  },
  {
    never: '**Issue a certificate when clocks differ by more than 30 s**.',
    invariants: [19],
    proofs: [['unit/changes/onboard/rules/rules.spec.ts', 'a clock may be off by 30 s, either way (invariant 19)']],
  },
  {
    never: '**Claim that a certificate is refused without trying it**.',
    invariants: [27],
    proofs: [['unit/corosync/qnetd/trial.spec.ts', 'is unclear for %s: that proves nothing (invariant 27)']],
  },
];

import type { Declarations } from './declaration.ts';

export const GUESTS = {
  guest_unprotected: {
    message: (guest: string, { why, fix }: { why: string; fix: string }) =>
      `${guest} is no longer protected against the failure of a node. ${why} ${fix}`,
    remedy: 'Run `umpire guests` for the reason and its fix. If the guest does not matter, add `--not-needed`.',
    see: ['how-to/guests.md'],
  },
  guest_down: {
    message: (guest: string, { node }: { node: string }) => `${guest} has not run since ${node} went down.`,
    remedy:
      'Run `umpire guests` for the likely reason, and `ha-manager status` on a node. A guest in the state `error` must be disabled before HA tries again.',
    see: ['how-to/guests.md#after-a-failure'],
  },
  nothing_to_confirm: {
    refusal: ({ guestId }: { guestId: number }) =>
      `Guest ${guestId} has no storage, folder or setting that leaves its outcome unknown, so there is nothing to confirm.`,
    status: 409,
    remedy: 'Run `umpire guests` for its outcome, and fix what is known to stop it first.',
    see: ['how-to/guests.md#confirm-a-guest'],
  },
} satisfies Declarations;

import { REASONS } from '../../../guests/rules/prediction/reasons.ts';

const reasons: Readonly<Record<keyof typeof REASONS, { why: string; fix: string }>> = REASONS;

/** The texts about guests in the exposure report. */
export const EN_GUESTS = {
  figures: { guestsExposed: 'Vote fine, guests not protected', guestsConfirmed: 'Guests that a person has confirmed' },
  columns: { guest: 'Guest', guests: 'Guests', protectedGuests: 'Protected' },
  clusters: {
    title: 'Clusters whose guests are in doubt',
    about: 'Their vote is fine, but not all of their guests are known to restart after the failure of a node.',
    empty: 'None. In every Proxmox VE cluster with a sound vote, all guests that are needed would restart.',
  },
  guests: { title: 'Guests that are not protected', about: 'Each with the first of its reasons.', empty: 'None.' },
  verdicts: { exposed: 'not all protected', unknown: 'not confirmed' },
  outcomes: {
    restarts: 'restarts',
    restarts_from_copy: 'restarts from a copy',
    by_hand: 'can be started by hand',
    unknown: 'unknown',
    stays_down: 'stays down',
  },
  reasons,
} as const;

import type { Guest, Setup } from './evidence/evidence.ts';

/** A person has said that a guest restarts, although Umpire cannot tell. */
export interface Confirmation {
  readonly guestId: number;
  /** What the guest needed then. */
  readonly needs: string;
}

const needsOf = ({ type, hardware, cpuType, needs }: Guest, { storages }: Setup): string => {
  const used = storages.filter(({ id }) => needs.some(({ name, base }) => name === id || base === id));
  const parts = needs
    .filter(({ kind }) => kind !== 'bridge' && kind !== 'mtu')
    .map(({ key, kind, name }) => [key, kind, name]);
  return JSON.stringify([type, hardware, cpuType, parts, used.map((one) => [one.type, one.servers, one.base])]);
};

export const confirmationOf = (guest: Guest, setup: Setup): Confirmation => ({
  guestId: guest.id,
  needs: needsOf(guest, setup),
});

/** One lapses for good when the disks or devices of its guest change. */
export const validConfirmations = (all: readonly Confirmation[], setup: Setup): Confirmation[] =>
  all.filter(({ guestId, needs }) =>
    setup.guests.some((guest) => guest.id === guestId && needsOf(guest, setup) === needs),
  );

/* A sweep repeats one proof for many cases. `npm run test:all` runs a quarter of them, and the commit decides which. */

export const SLICES = 4;

/** From 1 to `SLICES`. */
export const sliceOfCommit = (hash: string): number => (Number.parseInt(hash.slice(0, 8), 16) % SLICES) + 1;

/** What `UMPIRE_SLICE` asks for; null means all cases. The runner sets it, so a suite that is started directly leaves nothing out. */
export const requestedSlice = (value = process.env['UMPIRE_SLICE']): number | null => {
  if (!value || value === 'all') return null;
  const slice = Number(value);
  if (Number.isInteger(slice) && slice >= 1 && slice <= SLICES) return slice;
  throw new Error(`UMPIRE_SLICE takes a number from 1 to ${SLICES}, or "all".`);
};

/** The cases of a sweep that this run tries. Each is in some slice, and no slice is empty. */
export const inSlice = <Case>(cases: readonly Case[], slice = requestedSlice()): Case[] => {
  const parts = Math.min(SLICES, cases.length);
  return cases.filter((_, index) => slice === null || index % parts === (slice - 1) % parts);
};

import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../../kernel/time.ts';

/** Names and the output of hosts must not be able to move the cursor, or to reorder a line. */
export const printable = (text: string): string =>
  text.replace(/[\x00-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]/g, '\ufffd');

export const oneLine = (text: string): string => printable(text.replace(/\s*[\r\n\t]\s*/g, ' '));

/** "hansen-pve (Bäckerei Hansen)" */
export const fullName = ({ name, customerName }: { name: string; customerName?: string | null }): string =>
  oneLine(customerName ? `${name} (${customerName})` : name);

/** "1 cluster", "1,284 clusters". Loading a locale is slow, so small numbers go without. */
export const counted = (count: number, one: string, many = `${one}s`): string =>
  `${count < 1_000 ? count : count.toLocaleString('en')} ${count === 1 ? one : many}`;

/** "12 min" */
export const duration = (ms: number): string => {
  if (ms < MINUTE_MS) return `${Math.max(0, Math.round(ms / SECOND_MS))} s`;
  if (ms < 2 * HOUR_MS) return `${Math.floor(ms / MINUTE_MS)} min`;
  return ms < 2 * DAY_MS ? `${Math.floor(ms / HOUR_MS)} h` : `${Math.floor(ms / DAY_MS)} d`;
};

export const age = (since: string | null | undefined): string =>
  since ? duration(Date.now() - Date.parse(since)) : '';

export const indented = (text: string, by = '  '): string => text.replace(/^(?=.)/gm, by);

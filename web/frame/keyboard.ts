import { go } from './address.ts';
import { showHelp } from './load-rare-pages.ts';
import { showSearch } from './search.tsx';

const PLACES: Readonly<Record<string, string>> = { n: '/', c: '/clusters', i: '/incidents', j: '/jobs' };

const ROW = 'tbody tr, [data-row]';

const inFocusedRow = (selector: string): HTMLElement | null | undefined =>
  document.activeElement?.closest(ROW)?.querySelector<HTMLElement>(selector);

const move = (by: number): void => {
  const rows = [...document.querySelectorAll(ROW)].filter((row) => row.querySelector('a'));
  const at = rows.findIndex((row) => row.contains(document.activeElement));
  const row = rows[Math.max(0, at + by)];
  // A row begins with its customer, which is not always what it is about.
  (row?.querySelector<HTMLElement>('a.main') ?? row?.querySelector('a'))?.focus();
};

const KEYS: Readonly<Record<string, () => void>> = {
  '/': showSearch,
  '?': () => void showHelp(),
  j: () => move(1),
  k: () => move(-1),
  x: () => inFocusedRow('[type=checkbox]')?.click(),
  // Without a row, the incident that the page is about.
  t: () => (inFocusedRow('.take') ?? document.querySelector<HTMLElement>('.call:not([data-row]) .take'))?.click(),
};

/** @returns a function that stops it */
export const followKeys = (): (() => void) => {
  let previous = '';
  const onKey = (event: KeyboardEvent): void => {
    const isTyping = (event.target as Element).closest('input:not([type=checkbox]), textarea, select, dialog');
    if (isTyping || event.ctrlKey || event.metaKey || event.altKey) return;
    const place = previous === 'g' ? PLACES[event.key] : undefined;
    const act = place ? () => go(place) : KEYS[event.key];
    previous = event.key;
    if (!act) return;
    event.preventDefault();
    act();
  };
  addEventListener('keydown', onKey);
  return () => removeEventListener('keydown', onKey);
};

import { labelOf, type Label } from './field-labels.ts';
import { flattened, type Change, type ChangedValues } from './values.ts';

/** One field of an event, for people. */
export interface Detail {
  readonly field: string;
  /** Its value, or `old → new`; null if the log says only that it has changed. */
  readonly text: string | null;
  /** Only for a changed value that is worth showing. */
  readonly label?: Label | undefined;
}

/** Ids and digests mean nothing to a reader, except the number of a guest. */
const UNREADABLE = /(?<!guest)Ids?$|[sS]ha256|[dD]igest|Key$|evidence|byCustomer/;
/** Beside its values, these say what an event is about. */
const NAMING = /^(name|address|rule|certificates|reason)$/;
/** null means something only here. */
const WHEN_REMOVED: Readonly<Record<string, string>> = { 'muted.until': 'off', 'ticket-changed.ticket': 'none' };

const textOf = (value: unknown): string => [value].flat().join(', ');

const changeText = (change: Change): string =>
  (['from', 'to'] as const)
    .filter((side) => side in change)
    .map((side) => textOf(change[`${side}Name`] ?? change[side]) || '–')
    .join(' → ');

/** What reports, the dashboard and the command show of an event. Actions, and the events of earlier releases, have no `values`. */
export const detailsOf = (kind: string, { values, ...data }: Readonly<Record<string, unknown>>): Detail[] => {
  const changes = (values ?? {}) as ChangedValues;
  const hasChanges = Object.keys(changes).length > 0;
  const facts = flattened(data)
    .filter(([field]) => (hasChanges ? NAMING.test(field) && !(field in changes) : !UNREADABLE.test(field)))
    .filter(([field, value]) => field !== 'address' || value !== data['name'])
    .map(([field, value]) => ({ field, text: textOf(value ?? WHEN_REMOVED[`${kind.split('.')[1]}.${field}`]) }));
  return [
    ...facts.filter(({ text }) => text !== ''),
    ...Object.entries(changes).map(([field, change]) => ({
      field,
      text: change === 'changed' ? null : changeText(change),
      // A new URL has a new digest too.
      label: field === 'urlDigest' && 'url' in changes ? undefined : labelOf(field),
    })),
  ];
};

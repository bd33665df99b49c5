/** A creation has only `to`, and a deletion only `from`. A value that is an id also has the name that it had then. */
export interface Change {
  readonly from?: unknown;
  readonly to?: unknown;
  readonly fromName?: string;
  readonly toName?: string;
}

/** The fields that an event has changed, by their path in the API, such as `nodes.1.sshPort`. */
export type ChangedValues = Readonly<Record<string, Change | 'changed'>>;

/** Fields that identify a resource, or that Umpire maintains by itself. */
const BOOKKEEPING = new Set([
  ...['id', 'customerId', 'hostKeyId', 'instanceId', 'version', 'createdAt', 'updatedAt', 'seenAt', 'confirmedAt'],
  ...['lastUsedAt', 'nextAt', 'findings', 'disabledBy', 'instances', 'leftovers', 'rotation', 'publicKey'],
]);

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

const isEmpty = (value: unknown): boolean => value === null || (Array.isArray(value) && value.length === 0);

/** Each plain value or list of plain values, with its path. Objects in a list count from 1. */
export const flattened = (value: unknown, path = ''): [path: string, value: unknown][] => {
  if (!isObject(value) || (Array.isArray(value) && !value.some(isObject))) return [[path, value]];
  const entries = Array.isArray(value)
    ? value.map((one: unknown, at) => [at + 1, one] as const)
    : Object.entries(value);
  return entries.flatMap(([key, inner]) => flattened(inner, path === '' ? String(key) : `${path}.${key}`));
};

/**
 * What differs between two states of a resource. null stands for one that does not exist.
 * @param hidden fields that are only said to have changed: secrets, and free text, which can be the provider's own (invariant 51) and
 *   could never be erased from the log
 */
export const valuesOf = (
  before: object | null,
  after: object | null,
  hidden: readonly string[] = [],
): ChangedValues => {
  const [was, is] = [new Map(flattened(before ?? {})), new Map(flattened(after ?? {}))];
  const values: Record<string, Change | 'changed'> = {};
  for (const path of new Set([...was.keys(), ...is.keys()])) {
    const [from, to] = [was.get(path) ?? null, is.get(path) ?? null];
    // The objects in a list have paths of their own, so an empty list that gets its first would look deleted.
    if (JSON.stringify(from) === JSON.stringify(to) || (isEmpty(from) && isEmpty(to))) continue;
    const [field = ''] = path.split('.');
    if (!hidden.includes(field)) values[path] = { ...(before && { from }), ...(after && { to }) };
    else if (after) values[field] = 'changed';
  }
  return values;
};

/** The part of a zod schema that says which fields an answer has. */
interface Schema {
  readonly shape?: Readonly<Record<string, object>>;
  readonly element?: object;
}

const shownBy = ({ shape, element }: Schema, value: unknown, hidden: readonly string[] = []): unknown => {
  if (element && Array.isArray(value)) return value.map((one) => shownBy(element, one));
  if (!shape || !isObject(value)) return value;
  // The `id` of a reference to another system is a setting.
  const isShown = (field: string): boolean => field in shape && (!BOOKKEEPING.has(field) || 'system' in shape);
  const fields = Object.entries(value).filter(([field]) => isShown(field) || hidden.includes(field));
  return Object.fromEntries(fields.map(([field, inner]) => [field, shownBy(shape[field] ?? {}, inner)]));
};

/** `valuesOf` for a resource as the API shows it, so that a new field of the API is logged without further code. */
export const valuesAsShown =
  <Row>(schema: Schema, present: (row: Row) => object, hidden: readonly string[] = []) =>
  (before: Row | null, after: Row | null): ChangedValues => {
    const shown = (row: Row | null): object | null => row && (shownBy(schema, present(row), hidden) as object);
    return valuesOf(shown(before), shown(after), hidden);
  };

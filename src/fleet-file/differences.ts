const shown = (value: unknown): string =>
  (Array.isArray(value) ? value.map(String).toSorted().join(' ') : String(value)).normalize() || 'none';

/** Describes the fields that the file gives and that differ. A field that the file leaves out stays as it is. */
export const differences = <Fields extends Record<string, unknown>>(
  wanted: Fields,
  present: { readonly [Field in keyof Fields]?: unknown },
): string[] =>
  Object.keys(wanted)
    .filter((field) => wanted[field] !== undefined && shown(wanted[field]) !== shown(present[field]))
    // A URL can be secret.
    .map((field) =>
      field === 'url' ? 'url' : `${field}: ${shown(present[field] ?? 'none')} → ${shown(wanted[field])}`,
    );

/** Describes the values of a new record. */
export const valuesText = (values: object): string =>
  Object.entries(values)
    .filter(([, value]) => value !== null)
    .map(([field, value]) => `${field}: ${shown(value)}`)
    .join(', ');

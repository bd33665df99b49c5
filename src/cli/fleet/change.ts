/** One difference between the file and the service, and how to remove it. */
export interface Change {
  /** `job`: it changes hosts, so it gets a plan and a question of its own. */
  readonly action: 'add' | 'change' | 'job';
  readonly what: string;
  readonly details?: string;
  readonly apply?: () => Promise<unknown>;
}

/** A record that exists, or that an earlier change will have created by the time its id is read. */
export interface Known {
  id: string;
}

/** The fields that the file gives and that differ, with a description. A field that the file leaves out stays as it is. */
export const differences = <Fields extends Record<string, unknown>>(
  wanted: Fields,
  present: { readonly [Field in keyof Fields]?: unknown },
): { fields: (keyof Fields)[]; details: string } => {
  const shown = (value: unknown): string =>
    (Array.isArray(value) ? value.map(String).toSorted().join(' ') : String(value)) || 'none';
  const fields = Object.keys(wanted).filter(
    (field) => wanted[field] !== undefined && shown(wanted[field]) !== shown(present[field]),
  );
  const details = fields.map((field) =>
    field === 'url' ? 'url' : `${field}: ${shown(present[field] ?? 'none')} → ${shown(wanted[field])}`,
  );
  return { fields, details: details.join(', ') };
};

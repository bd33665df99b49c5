/** Kinds of events that carry the same data. */
export interface EventGroup<Kind extends string, Data> {
  readonly kinds: readonly Kind[];
  /** Never set: it only carries the type. */
  readonly data?: Data;
}

/** @example events('freeze.set', 'freeze.released').with<{ reason: string }>() */
export const events = <Kind extends string>(...kinds: Kind[]): { with<Data>(): EventGroup<Kind, Data> } => ({
  with: () => ({ kinds }),
});

/** One event type for each kind in these groups. */
export type EventOf<Group> =
  Group extends EventGroup<infer Kind, infer Data>
    ? { [K in Kind]: { readonly kind: K; readonly data: Data } }[Kind]
    : never;

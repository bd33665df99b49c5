interface Referenced {
  readonly externalRefs: readonly { readonly system: string; readonly id: string }[];
}

/** Whether two customers of one name are one. They are two only if each has a reference, and they share none. */
export const areOne = ({ externalRefs: these }: Referenced, { externalRefs: those }: Referenced): boolean =>
  these.length === 0 ||
  those.length === 0 ||
  these.some(({ system, id }) => those.some((other) => other.system === system && other.id === id));

/** That some hosts of one owner use a credential. */
export interface KeyUse {
  readonly credentialId: string;
  /** null for the provider. */
  readonly customerId: string | null;
  readonly customerName: string | null;
  /** During a rotation, the hosts may accept two keys. */
  readonly fingerprints: readonly string[];
  readonly isShared: boolean;
}

export type CustomerKeyUse = KeyUse & { readonly customerId: string; readonly customerName: string };

/** The uses by customers whose key also opens hosts of another owner, although nobody has asked for that (invariant 51). */
export const sharedUnasked = (uses: readonly KeyUse[]): CustomerKeyUse[] => {
  const owners = new Map<string, Set<string | null>>();
  for (const { customerId, fingerprints } of uses)
    for (const key of fingerprints) owners.getOrInsert(key, new Set()).add(customerId);
  return uses.filter(
    (use): use is CustomerKeyUse =>
      use.customerId !== null && !use.isShared && use.fingerprints.some((key) => owners.get(key)!.size > 1),
  );
};

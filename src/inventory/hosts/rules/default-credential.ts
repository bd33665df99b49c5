interface Credential {
  readonly id: string;
  readonly name: string;
  readonly user: string;
  readonly publicKey: string;
}

const MAX_CUSTOMER_NAME = 150;

/** The comment of a key that the service generates for a credential. */
export const commentFor = (credentialId: string): string => `umpire-${credentialId}`;

/** Nobody else has the private half of a generated key. One that a user supplied may serve other purposes too. */
export const isGenerated = ({ id, publicKey }: Pick<Credential, 'id' | 'publicKey'>): boolean =>
  publicKey.endsWith(` ${commentFor(id)}`);

export const automaticName = (user: string, customer: string): string =>
  `umpire (${user}) for ${Array.from(customer).slice(0, MAX_CUSTOMER_NAME).join('').trim()}`;

/** Whether Umpire has created it for a customer by itself. */
export const isAutomatic = (credential: Credential): boolean =>
  isGenerated(credential) && /^umpire \(\S+\) for /.test(credential.name);

/** Root comes before other users, and the oldest first, so that the choice stays the same. */
export const preferred = <One extends Credential>(credentials: readonly One[], user?: string): One | undefined =>
  credentials
    .filter((one) => one.user === (user ?? one.user))
    .toSorted((a, b) => Number(a.user !== 'root') - Number(b.user !== 'root') || a.id.localeCompare(b.id))[0];

import type { CertificateOrder } from '../rules/order.ts';
import { validityAt, type Profile } from '../rules/profile.ts';
import type { SerialNumber } from '../rules/serial.ts';
import { caCommonName } from '../rules/subject.ts';
import { error, fail, succeed, type Result } from '../../kernel/finding.ts';
import type { Instant } from '../../kernel/time.ts';
import { issueSelfSigned } from './issue.ts';
import { acceptPublicKey } from './public-key.ts';
import type { Signer } from './signer.ts';

/** One generation of the CA of one qnetd instance. */
export interface CaGeneration {
  readonly instanceId: string;
  readonly generation: number;
}

/**
 * Makes the order for a new CA generation, which must be recorded before `createCa` signs it.
 * @param profile of kind `ca`
 * @param now the time of the order
 */
export const orderCa = (
  { instanceId, generation }: CaGeneration,
  profile: Profile,
  signer: Signer,
  at: { readonly now: Instant; readonly serial: SerialNumber },
): Result<CertificateOrder> => {
  if (profile.kind !== 'ca') return fail(error('order_kind_refused', 'certificateAuthority', { reason: 'not-a-ca' }));
  const commonName = caCommonName(instanceId, generation);
  const validity = validityAt(profile, at.now, null);
  const key = acceptPublicKey(signer.publicKeySpki, 'certificateAuthority');
  if (!commonName.ok) return commonName;
  if (!validity.ok) return validity;
  if (!key.ok) return key;
  return succeed({ serial: at.serial, commonName: commonName.value, validity: validity.value, key: key.value });
};

/** Creates the ordered self-signed certificate. Fails as `Issuer.issue` does. */
export const createCa = issueSelfSigned;

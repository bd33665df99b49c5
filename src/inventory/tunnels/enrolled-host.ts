import type { HostRef } from '../hosts/reach-hosts.ts';
import type { Tunnel } from './tunnel.entity.ts';

/** A host that is in no cluster yet has the login of its enrolment, and has proven its key with each call. */
export const asEnrolled = ({ id, customerId, address, sshPort, credentialId, fingerprint }: Tunnel): HostRef => ({
  id,
  customerId,
  address,
  sshPort,
  credentialId,
  via: id,
  hostKeyId: '',
  confirmedKey: fingerprint,
});

import { z } from 'zod';
import { withIsoTimes } from '../kernel/iso-times.ts';
import { ORIGINS } from './rules/origin.ts';
import { iso } from '../kernel/time.ts';
import { pageOf, pageQuery, resource, time, uuid } from '../platform/http/schemas.ts';
import { describePem } from './x509/describe-certificate.ts';
import type { Certificate, CertificateAuthority } from './certificate.entity.ts';
import type { RevocationListRow } from './revocation-list.entity.ts';
import type { SightedCertificate } from './sighted-certificate.entity.ts';
import { hasNoKey } from './rules/found-authority.ts';
import { by } from '../platform/http/filters.ts';

const state = z.enum(['reserved', 'issued', 'installed', 'superseded', 'discarded', 'revoked', 'found']);
const origin = z.enum(ORIGINS);
const purpose = z.enum(['server', 'client', 'ca', 'unknown']);

export const certificateQuery = pageQuery.extend({
  ...by.customer,
  ...by.cluster,
  arbiterId: uuid.optional(),
  expiresBefore: time.optional(),
  ...by.state(state),
  origin: origin
    .optional()
    .describe('Who issued it. ours: Umpire; stock: corosync-qnetd-certutil; foreign: anybody else.'),
  purpose: purpose.optional(),
  unreplaced: z.enum(['true']).optional().describe('Only revoked certificates whose node has no other.'),
});
export type CertificateQuery = z.output<typeof certificateQuery>;

const sightingSchema = resource('Sighting', {
  hostId: uuid.describe('The id of a node or an arbiter.'),
  host: z.string().describe('Its address.'),
  nickname: z.string(),
  trust: z.string().describe('As certutil -L shows it.'),
  firstSeenAt: time,
  lastSeenAt: time,
  goneAt: time.nullable().describe('When a scan first found it missing; null while it is there.'),
});

export const certificateSchema = resource('Certificate', {
  id: uuid,
  customerId: uuid.nullable(),
  arbiterId: uuid,
  clusterId: uuid.nullable(),
  nodeId: uuid.nullable().describe('The node that it belongs to; for a server certificate, the arbiter.'),
  caId: uuid.nullable().describe('null if Umpire did not issue it.'),
  origin,
  purpose,
  subject: z.string(),
  issuer: z.string().nullable().describe('null until it is signed.'),
  serial: z.string().describe('Hexadecimal.'),
  state: state.describe('found: issued by somebody else, and seen in the places in `sightings`.'),
  key: z.string().nullable().describe('Kind and size: `EC prime256v1`.'),
  sha256: z.string().nullable(),
  keySha256: z.string().nullable(),
  notBefore: time.nullable(),
  notAfter: time.nullable(),
  revokedAt: time.nullable().describe('Since when it is on the revocation list of its CA.'),
  revocationReason: z.string().nullable().describe('In the terms of RFC 5280, 5.3.1.'),
  expiredAt: time.nullable().describe('When Umpire recorded its expiry.'),
  pem: z.string().nullable(),
  jobId: uuid.nullable(),
  createdAt: time.describe('For a certificate from somebody else: when it was first seen.'),
  sightings: z.array(sightingSchema).describe('Where it was seen. Hosts are scanned daily and after each job.'),
});
export const certificatePageSchema = pageOf(certificateSchema);

export const authoritySchema = resource('Authority', {
  id: uuid,
  arbiterId: uuid.nullable(),
  instanceId: uuid,
  generation: z.int(),
  subject: z.string().describe('Also the issuer, because the CA is self-signed.'),
  serial: z.string().describe('Hexadecimal.'),
  key: z.string().describe('Kind and size: `EC prime256v1`.'),
  keyUri: z.string().nullable().describe('The place of the private key in a token; null if Umpire stores the key.'),
  keyLost: z.boolean().describe('Whether hosts trust it although its private key is gone. It can issue nothing.'),
  sha256: z.string(),
  keySha256: z.string().nullable(),
  notBefore: time,
  notAfter: time,
  pem: z.string(),
  createdAt: time,
  issuingSince: time
    .nullable()
    .describe(
      'The newest generation with this set issues certificates; null while its hosts are still learning to trust it.',
    ),
  retiringAt: time
    .nullable()
    .describe('Since when another generation issues, and certificates from this one are being replaced.'),
  distrustedAt: time.nullable().describe('Since when its hosts no longer trust it.'),
  revocationList: z
    .object({
      number: z.int(),
      thisUpdate: time,
      nextUpdate: time,
      entries: z.int(),
      sha256: z.string().nullable(),
      publishedAt: time.nullable().describe('When it was installed in the arbiter’s NSS database; null before that.'),
      pem: z.string().nullable(),
    })
    .nullable()
    .describe('The newest revocation list; null if there is none.'),
  sightings: z.array(sightingSchema),
});
export const authorityPageSchema = pageOf(authoritySchema);
export const ofClusterQuery = certificateQuery.pick({ limit: true, cursor: true, state: true });
export const authorityQuery = pageQuery.extend({ instanceId: uuid.optional() });

const presentSighting = ({ hostId, host, nickname, trust, firstSeenAt, lastSeenAt, goneAt }: SightedCertificate) =>
  withIsoTimes(
    { hostId, host, nickname, trust, firstSeenAt, lastSeenAt, goneAt },
    'firstSeenAt',
    'lastSeenAt',
    'goneAt',
  );

const issuerAndKey = (pem: string | null): { readonly issuer: string | null; readonly key: string | null } => {
  if (pem === null) return { issuer: null, key: null };
  const { issuer, key } = describePem(pem);
  return { issuer, key };
};

/** A certificate that this service issued. */
export const presentCertificate = (certificate: Certificate, sightings: readonly SightedCertificate[]) => ({
  ...withIsoTimes(certificate, 'notBefore', 'notAfter', 'revokedAt', 'expiredAt', 'createdAt'),
  origin: 'ours',
  ...issuerAndKey(certificate.pem),
  sightings: sightings.map(presentSighting),
});

/** A certificate from somebody else. If it was found in several places, it is listed once for each. */
export const presentFound = (found: SightedCertificate) => ({
  ...withIsoTimes(found, 'notBefore', 'notAfter'),
  caId: null,
  state: 'found',
  keySha256: describePem(found.pem).keySha256,
  revokedAt: null,
  revocationReason: null,
  expiredAt: null,
  jobId: null,
  createdAt: iso(found.firstSeenAt),
  sightings: [presentSighting(found)],
});

export const presentAuthority = (
  { sealedPrivateKey, ...authority }: CertificateAuthority,
  about: {
    readonly arbiterId: string | null;
    readonly list: RevocationListRow | null;
    readonly sightings: readonly SightedCertificate[];
  },
) => {
  const { serial, key, keySha256 } = describePem(authority.pem);
  return {
    ...withIsoTimes(authority, 'notBefore', 'notAfter', 'createdAt', 'issuingSince', 'retiringAt', 'distrustedAt'),
    arbiterId: about.arbiterId,
    serial,
    key,
    keyLost: authority.distrustedAt === null && hasNoKey({ ...authority, sealedPrivateKey }),
    keySha256,
    revocationList: about.list && withIsoTimes(about.list, 'thisUpdate', 'nextUpdate', 'publishedAt'),
    sightings: about.sightings.map(presentSighting),
  };
};

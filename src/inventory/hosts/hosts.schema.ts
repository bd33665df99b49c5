import { z } from 'zod';
import { hostAddress, hostKeyFingerprint, userName, usualAddress } from '../../kernel/names.ts';
import type { Result } from '../../kernel/finding.ts';
import {
  canDelete,
  findingSchema,
  label,
  pageOf,
  pageQuery,
  resource,
  time,
  uuid,
} from '../../platform/http/schemas.ts';
import { withIsoTimes } from '../../kernel/iso-times.ts';
import type { HostKey } from './host-key.entity.ts';
import type { SshCredential } from './ssh-credential.entity.ts';
import { valuesAsShown } from '../../audit/rules/values.ts';
import { by } from '../../platform/http/filters.ts';

/** A field that is checked by one of the functions in `kernel/names.ts`. */
export const named = <T>(make: (text: string) => Result<T>, description: string) =>
  z
    .string()
    .describe(description)
    .superRefine((text, context) => {
      const made = make(text);
      if (!made.ok) context.addIssue({ code: 'custom', message: made.findings[0]?.message ?? 'is not allowed' });
    });

/** Takes an address as people write it, and gives the one form in which it is stored. */
export const addressField = (description: string) =>
  z.string().overwrite(usualAddress).pipe(named(hostAddress, description)).describe(description);

export const fingerprintField = named(hostKeyFingerprint, 'In OpenSSH’s format: SHA256: and unpadded base64.');

const sshPort = z.int().min(1).max(65_535);

export const viaField = uuid
  .nullable()
  .describe('The id of the jump host or tunnel through which Umpire reaches it; null for a direct connection.');

/** How the service logs in to a new node or arbiter. */
export const sshAccess = {
  sshPort: sshPort.default(22),
  via: viaField.optional(),
  credentialId: uuid,
  hostKeyFingerprint: fingerprintField
    .optional()
    .describe('Without it, no command runs on the host until somebody confirms its key.'),
};

export const hostChange = z
  .strictObject({
    address: addressField('Where Umpire reaches the host.'),
    sshPort,
    via: viaField,
    credentialId: uuid,
    hostKeyFingerprint: fingerprintField.describe(
      'Confirms this key. Without it, the host must present the same key as before.',
    ),
  })
  .partial()
  .meta({ id: 'HostChange' });
export type HostChange = z.output<typeof hostChange>;

const isShared = z
  .boolean()
  .describe('Customers without a credential of their own get this one, so that one key opens the hosts of all.');

export const newCredential = z
  .strictObject({
    name: label,
    customerId: uuid.optional(),
    isShared: isShared.optional(),
    user: named(userName, 'The login name on the hosts: root, or a user with NOPASSWD sudo.'),
    privateKey: z
      .string()
      .max(16_384)
      .optional()
      .describe('OpenSSH or PEM, without a passphrase. The API never returns it.'),
    generate: z.literal(true).optional().describe('Generate a new Ed25519 key instead of sending one.'),
  })
  .refine(
    (body) => (body.privateKey === undefined) !== (body.generate === undefined),
    'give either privateKey or "generate": true',
  )
  .meta({ id: 'NewCredential' });
export type NewCredential = z.output<typeof newCredential>;

export const defaultCredential = z
  .strictObject({
    customerId: uuid,
    user: named(userName, 'The login name on the nodes. Without it, any user, but root first.').optional(),
  })
  .meta({ id: 'DefaultCredential' });
export type DefaultCredential = z.output<typeof defaultCredential>;

export const credentialChange = z
  .strictObject({ name: label, isShared, user: newCredential.shape.user, privateKey: newCredential.shape.privateKey })
  .partial()
  .meta({ id: 'CredentialChange' });
export type CredentialChange = z.output<typeof credentialChange>;

const rotationSchema = resource('KeyRotation', {
  phase: z
    .enum(['installing', 'removing', 'withdrawing'])
    .describe('Installing the new key, removing the old one, or withdrawing the new one after a cancellation.'),
  publicKey: z.string().describe('The key that is being installed or removed.'),
  fingerprint: z.string(),
  findings: z.array(findingSchema).describe('The hosts that it waits for, and why; at most 100.'),
  nextAttemptAt: time,
});

export const credentialSchema = resource('Credential', {
  id: uuid,
  name: z.string(),
  customerId: uuid.nullable(),
  isShared,
  user: z.string(),
  publicKey: z.string().describe('For the authorized_keys file of that user.'),
  fingerprint: z.string(),
  rotation: rotationSchema.nullable().describe('null unless its key is being rotated.'),
  canDelete,
  version: z.int(),
  createdAt: time,
});
export const credentialQuery = pageQuery.extend({ ...by.customer, ...by.name });
export const credentialPageSchema = pageOf(credentialSchema);

/** Leaves out the private keys. */
export const presentCredential = ({
  sealedPrivateKey: _,
  sealedOtherKey: _other,
  rotation,
  ...credential
}: SshCredential) => ({
  ...withIsoTimes(credential, 'createdAt'),
  rotation: rotation && withIsoTimes(rotation, 'nextAttemptAt'),
});

const status = z.enum(['unconfirmed', 'confirmed']);
export const hostKeyQuery = pageQuery.extend({
  ...by.customer,
  status: status.optional().describe('`unconfirmed` includes hosts whose key has changed.'),
});
export const confirmation = z
  .strictObject({
    fingerprint: fingerprintField
      .optional()
      .describe('The fingerprint that you compared on the host. The request is refused if it differs.'),
  })
  .optional()
  .meta({ id: 'HostKeyConfirmation' });

export const newScan = z
  .strictObject({
    address: addressField('Where Umpire reaches the host.'),
    sshPort: sshAccess.sshPort,
    via: sshAccess.via,
  })
  .meta({ id: 'NewScan' });

export const scanSchema = resource('Scan', {
  fingerprint: z.string().nullable().describe('null if no SSH server answers.'),
  publicKey: z.string().nullable().describe('The type and the key, as in `known_hosts`.'),
  finding: findingSchema.nullable().describe('Why no key could be read.'),
});

export const hostKeySchema = resource('HostKey', {
  id: uuid,
  customerId: uuid.nullable(),
  address: z.string(),
  port: z.int(),
  via: viaField,
  status,
  fingerprint: z.string().nullable().describe('null until the host was first reached.'),
  changedTo: z
    .string()
    .nullable()
    .describe('The key that the host presents instead of the confirmed one. Umpire does not log in meanwhile.'),
  seenAt: time.nullable(),
  confirmedAt: time.nullable(),
  version: z.int(),
  createdAt: time,
});
export const hostKeyPageSchema = pageOf(hostKeySchema);

export const presentHostKey = (hostKey: HostKey) => withIsoTimes(hostKey, 'seenAt', 'confirmedAt', 'createdAt');

export const credentialValues = valuesAsShown(credentialSchema, presentCredential);
export const hostKeyValues = valuesAsShown(hostKeySchema, presentHostKey);

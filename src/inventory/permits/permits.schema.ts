import { z } from 'zod';
import { findingSchema, label, resource, time, uuid, withNames } from '../../platform/http/schemas.ts';
import { OUTDATED_PARTS } from './rules/restriction.ts';

/* With these limits, an allow-list and a window fit into the header that a gate reads. */
const MAX_TEXT = 8_000;
const MAX_SIGNATURE = 8_000;
const MAX_KEY = 4_000;

const kind = z.enum(['routine', 'window']);
const forProvider = <Schema extends z.ZodType>(schema: Schema) =>
  schema.nullable().describe('null for a customer’s token.');

export const newSigner = z
  .strictObject({
    name: label,
    publicKey: z.string().trim().max(MAX_KEY).describe('The line in the `.pub` file of a person’s own SSH key.'),
  })
  .meta({ id: 'NewSigner' });
export type NewSigner = z.output<typeof newSigner>;

export const signerSchema = resource('Signer', {
  id: uuid,
  name: z.string(),
  fingerprint: z.string(),
  publicKey: z.string(),
  version: z.int(),
  createdAt: time,
});

export const draftQuery = z.strictObject({
  kind: kind.default('window'),
  customerId: uuid.optional().describe('Without it, an access window is for all customers.'),
});
export type DraftQuery = z.output<typeof draftQuery>;

export const draftSchema = resource('PermitDraft', {
  installation: uuid,
  issuedAfter: time.nullable().describe('The nodes would ignore a permit that was not issued later than this.'),
  customers: z
    .array(z.string())
    .describe('For the access window of one customer: each label by which its nodes know it. Otherwise empty.'),
  scripts: z
    .array(z.object({ name: z.string(), sha256: z.string() }))
    .describe('The scripts on Umpire’s allow-list. Compare them with your own copy, and sign only that.'),
});

export const newPermit = z
  .strictObject({
    text: z.string().max(MAX_TEXT),
    signature: z
      .string()
      .max(MAX_SIGNATURE)
      .regex(/^[A-Za-z0-9+/]+={0,2}$/, 'must be base64 in one line')
      .describe('What `ssh-keygen -Y sign -n umpire-permit` prints between its first and its last line, as one line.'),
  })
  .meta({ id: 'NewPermit' });

export const permitSchema = resource('Permit', {
  id: uuid,
  kind,
  customerId: uuid.nullable().describe('null unless it is an access window for one customer.'),
  signerName: z.string(),
  signerFingerprint: z.string(),
  issuedAt: time,
  until: time.nullable().describe('null for the permit of the allow-list.'),
});

export const windowsToClose = z
  .strictObject({ customerId: uuid.optional().describe('Without it, all access windows are closed.') })
  .meta({ id: 'WindowsToClose' });
export type WindowsToClose = z.output<typeof windowsToClose>;

export const closingSchema = resource('ClosedWindows', {
  closed: z.int().describe('How many access windows were open.'),
  findings: z.array(findingSchema).describe('A warning for each job that was running in them.'),
  confirmed: z.int().describe('How many nodes have shown that they now refuse them.'),
  unconfirmed: z
    .array(withNames({ customerId: uuid, clusterId: uuid, address: z.string(), finding: findingSchema }))
    .describe('The other nodes. They learn of it with their next reading.'),
});

export const restrictionsSchema = resource('Restrictions', {
  clusters: z
    .array(
      withNames({
        clusterId: uuid,
        customerId: uuid,
        signers: forProvider(z.array(z.string()).describe('The fingerprints of the signers that its nodes know.')),
        outdated: forProvider(z.array(z.enum(OUTDATED_PARTS))),
      }),
    )
    .describe('The restricted clusters. The job `restrict` replaces what is outdated.'),
  windows: z
    .array(
      resource('AccessWindow', {
        id: uuid,
        customerId: uuid.nullable().describe('null if it is for all customers.'),
        closedFor: z.array(withNames({ customerId: uuid })).describe('The customers for which it is no longer open.'),
        signerName: forProvider(z.string()),
        signerFingerprint: forProvider(z.string()),
        issuedAt: time,
        until: time,
      }),
    )
    .describe('The open access windows, the one that ends last first.'),
  signers: z.array(signerSchema).describe('Empty for a customer’s token.'),
  routine: z
    .object({
      signerName: z.string(),
      signerFingerprint: z.string(),
      issuedAt: time,
      unsigned: z.array(z.string()).describe('The scripts on this version’s allow-list that it lacks.'),
    })
    .nullable()
    .describe('The permit of the allow-list. null if there is none, and for a customer’s token.'),
  signatureNeeded: forProvider(z.boolean()).describe(
    'Whether clusters are restricted while the allow-list is not signed. null for a customer’s token.',
  ),
});

import { z } from 'zod';
import { valuesAsShown } from '../audit/rules/values.ts';
import { CHOSEN_EVENTS } from '../kernel/notice.ts';
import { iso } from '../kernel/time.ts';
import { shownUrl } from '../kernel/webhook-url.ts';
import { sha256 } from '../platform/crypto/digest.ts';
import { by } from '../platform/http/filters.ts';
import { findingSchema, label, pageOf, resource, time, uuid, pageQuery } from '../platform/http/schemas.ts';
import { FORMAT_NAMES } from './rules/receivers/formats.ts';
import { isTemplate } from './rules/receivers/template.ts';
import type { WebhookWithUrl } from './webhook.entity.ts';

export const chosenEvents = z
  .array(z.enum(CHOSEN_EVENTS))
  .min(1)
  .refine((events) => new Set(events).size === events.length, 'names an event twice');

export const monthlyTest = z
  .boolean()
  .describe(
    'Send it a test message every 30 days, because some receivers switch themselves off when they get none. By default on for Teams.',
  );

const url = z.string().min(1).max(2_000).describe('An https:// URL with a public address. Redirects are not followed.');

const format = z.enum(FORMAT_NAMES);

const credential = z
  .string()
  .trim()
  .regex(/^[ -~]{1,4000}$/, 'must be printable ASCII')
  .describe('The key or token that the receiver requires. It is encrypted, and never shown again.');

const options = z
  .strictObject({
    template: z
      .unknown()
      .refine(isTemplate, 'must be a JSON object or list of at most 20,000 characters and 20 levels')
      .describe('For `template`: the JSON to send, with `{{placeholders}}` in its strings.'),
    header: z
      .string()
      .regex(
        /^(?!host$|connection$|transfer-|content-|expect$|upgrade$|trailer$|webhook-)[a-z][a-z0-9-]{0,62}$/i,
        'must be a header such as X-Api-Key',
      )
      .describe('For `umpire` and `template`: the header that carries the credential. Default: Authorization.'),
    group: label.describe('For `zammad`: the group of new tickets.'),
    requester: z
      .email()
      .describe('For `zammad`: the user whom tickets belong to, unless the customer has a reference `zammad`.'),
  })
  .partial()
  .meta({ id: 'WebhookOptions' });

const state = z.enum(['active', 'disabled']);

export const newWebhook = z
  .strictObject({
    name: label,
    url,
    format: format.default('umpire').describe('What the receiver understands. `jira` is Jira Service Management.'),
    credential: credential.optional(),
    options: options.optional(),
    customerId: uuid.optional().describe('Only notices about this customer. Default: notices about all customers.'),
    events: chosenEvents
      .optional()
      .describe(
        'Default for the format `umpire`: `alert.*`, `report.ready` and `audit.damaged`, and the messages `report.failed` and `restore.digest`. Other formats get `incident.*` in place of `alert.*`, and pagers and ticket systems get no reports. All other events are sent only if you name them.',
      ),
    monthlyTest: monthlyTest.optional(),
  })
  .meta({ id: 'NewWebhook' });
export type NewWebhook = z.output<typeof newWebhook>;

export const webhookChange = z
  .strictObject({
    name: label.optional(),
    url: url.optional(),
    format: format.optional(),
    credential: credential
      .nullable()
      .optional()
      .describe('Needed again if the host, the format or the template changes. null removes it.'),
    options: options.optional(),
    events: chosenEvents
      .nullable()
      .optional()
      .describe('null: `alert.*` or `incident.*`, `report.ready` and `audit.damaged`.'),
    state: state.optional(),
    monthlyTest: monthlyTest.optional(),
  })
  .meta({ id: 'WebhookChange' });
export type WebhookChange = z.output<typeof webhookChange>;

const LONGEST_OVERLAP_HOURS = 30 * 24;

export const secretRotation = z
  .strictObject({
    overlapHours: z
      .int()
      .min(0)
      .max(LONGEST_OVERLAP_HOURS)
      .default(24)
      .describe('How long the previous secret keeps signing too; 0 stops it at once.'),
  })
  .meta({ id: 'SecretRotation' });
export type SecretRotation = z.output<typeof secretRotation>;

export const lastFailure = findingSchema
  .optional()
  .describe('Why the last attempt to send it a message has failed. Only in the list, and only if it has.');

export const webhookSchema = resource('Webhook', {
  id: uuid,
  name: z.string(),
  customerId: uuid.nullable(),
  url: z.string().describe('Its path and query are secret, and shown as "…". Sending this back keeps the URL.'),
  urlDigest: z.string().describe('SHA-256 of the whole URL in its normal form, in hexadecimal, for comparing.'),
  format,
  options,
  hasCredential: z.boolean(),
  lastFailure,
  events: z.array(z.enum(CHOSEN_EVENTS)).nullable(),
  monthlyTest,
  state,
  disabledBy: findingSchema.nullable().describe('Why Umpire disabled it; null if a user did.'),
  oldSecretUntil: time.nullable().describe('When the previous secret stops signing.'),
  version: z.int(),
  createdAt: time,
  updatedAt: time,
});
export const webhookWithSecretSchema = webhookSchema
  .extend({
    secret: z.string().describe('whsec_…, for checking signatures. Shown only once.'),
  })
  .meta({ id: 'WebhookWithSecret' });
export const repeatedWebhookSchema = webhookSchema
  .extend({
    secret: z.string().nullable().describe('Always null. If you have lost it, call `webhooks.rotateSecret`.'),
  })
  .meta({ id: 'RepeatedWebhook' });
export const webhookQuery = pageQuery.extend({ ...by.customer, ...by.name, ...by.state(state) });
export const webhookPageSchema = pageOf(webhookSchema);

/** Leaves out the sealed secrets. */
export const presentWebhook = ({ id, name, customerId, url, events, state, disabledBy, ...rest }: WebhookWithUrl) => ({
  id,
  name,
  customerId,
  url: shownUrl(url),
  urlDigest: sha256(url),
  format: rest.format,
  options: rest.options,
  hasCredential: rest.sealedCredential !== null,
  events,
  monthlyTest: rest.monthlyTest,
  state,
  disabledBy,
  oldSecretUntil: rest.oldSecretUntil === null ? null : iso(rest.oldSecretUntil),
  version: rest.version,
  createdAt: iso(rest.createdAt),
  updatedAt: iso(rest.updatedAt),
});

/** The options can have a key too, in a template. */
export const webhookValues = valuesAsShown(
  webhookSchema,
  (webhook: WebhookWithUrl & { readonly credential: string | null }) => ({
    ...presentWebhook(webhook),
    credential: webhook.credential,
    secret: webhook.sealedSecret,
  }),
  ['urlDigest', 'options', 'credential', 'secret'],
);

import { z } from 'zod';
import { parseJson } from '../../../src/kernel/json.ts';
import type { Answer, SeenRequest } from '../../unit/platform/webhook/web-server.ts';

/*
 * Stand-ins for services that cannot run here. Each refuses what its documentation forbids:
 * - slack: https://docs.slack.dev/reference/block-kit/composition-objects/text-object
 * - teams: https://github.com/MicrosoftDocs/msteams-docs/blob/main/msteams-platform/webhooks-and-connectors/how-to/add-incoming-webhook.md
 * - mattermost: https://github.com/mattermost/mattermost-developer-documentation/blob/master/site/content/integrate/webhooks/incoming/_index.md
 * - discord: https://github.com/discord/discord-api-docs/blob/main/developers/resources/webhook.mdx
 * - pagerduty: https://github.com/PagerDuty/developer-docs/tree/main/docs/events-API-v2
 * - jira: https://developer.atlassian.com/cloud/jira/service-desk-ops/rest/v1/api-group-integration-events
 * - ntfy: https://github.com/binwiederhier/ntfy/blob/main/docs/publish.md
 * - gotify: https://github.com/gotify/website/blob/master/docs/pushmsg.md
 * - zammad: https://github.com/zammad/zammad-documentation/blob/main/api/ticket/index.rst
 */

export const KEY = 'R0'.padEnd(32, 'key');

interface Service {
  /** What a user pastes, after the host. */
  readonly path: string;
  readonly credential?: string;
  readonly isAuthorised?: (request: SeenRequest) => boolean;
  /** The paths that exist, with the bodies that they take. */
  readonly routes: readonly (readonly [path: RegExp, body: z.ZodType])[];
  readonly accepted: number;
  readonly rejected: readonly [status: number, body: string];
}

const upTo = (characters: number) => z.string().min(1).max(characters);
const bytes = (most: number) => z.string().refine((text) => Buffer.byteLength(text) <= most);

const slackText = (type: string, most: number) =>
  z.strictObject({
    type: z.literal(type),
    // Only complete entities, and angle brackets only around a link.
    text: upTo(most).refine((text) => !/[<>]|&(?!amp;|lt;|gt;)/.test(text.replace(/^<https:[^<>|]+\|[\w ]+>$/, ''))),
    ...(type === 'mrkdwn' ? { verbatim: z.boolean() } : { emoji: z.boolean() }),
  });
const slackBlock = z.union([
  z.strictObject({ type: z.literal('header'), text: slackText('plain_text', 150) }),
  z.strictObject({ type: z.literal('section'), text: slackText('plain_text', 3_000).or(slackText('mrkdwn', 3_000)) }),
  z.strictObject({ type: z.literal('section'), fields: z.array(slackText('plain_text', 2_000)).min(1).max(10) }),
]);

const card = z.object({
  type: z.literal('AdaptiveCard'),
  version: z.enum(['1.2', '1.3', '1.4']),
  body: z.array(
    z.object({
      type: z.literal('RichTextBlock'),
      inlines: z.array(z.object({ type: z.literal('TextRun'), text: z.string() })),
    }),
  ),
  actions: z.array(z.strictObject({ type: z.literal('Action.OpenUrl'), title: z.string(), url: z.url() })),
});

/** Mattermost notifies for mentions in attachments too. */
const unmentioning = (most: number) => upTo(most).refine((text) => !/@\w|<!/.test(text));

const embed = z
  .strictObject({
    title: upTo(256),
    description: upTo(4_096),
    url: z.url().optional(),
    color: z.int(),
    timestamp: z.iso.datetime(),
    fields: z.array(z.strictObject({ name: upTo(256), value: upTo(1_024), inline: z.boolean().optional() })).max(25),
  })
  .refine(
    (one) =>
      [one.title, one.description, ...one.fields.map(({ name, value }) => name + value)].join('').length <= 6_000,
  );

const event = { routing_key: z.literal(KEY), dedup_key: upTo(255) };
const jiraNote = z.strictObject({ note: upTo(25_000), source: upTo(100) });

export const SERVICES = {
  slack: {
    path: '/services/T0/B0/x',
    routes: [[/^\/services\/T0\/B0\/x$/, z.object({ text: upTo(40_000), blocks: z.array(slackBlock).max(50) })]],
    accepted: 200,
    rejected: [400, 'invalid_payload'],
  },
  teams: {
    path: '/workflows/w/triggers/manual/paths/invoke?api-version=1&sp=%2Ftriggers&sig=x',
    routes: [
      [
        /invoke\?api-version=1&sp=%2Ftriggers&sig=x$/,
        z
          .strictObject({
            type: z.literal('message'),
            attachments: z.tuple([
              z.object({ contentType: z.literal('application/vnd.microsoft.card.adaptive'), content: card }),
            ]),
          })
          .refine((body) => Buffer.byteLength(JSON.stringify(body)) <= 28_000),
      ],
    ],
    accepted: 202,
    rejected: [400, '{"error":{"code":"InvalidRequestContent"}}'],
  },
  mattermost: {
    path: '/hooks/x',
    routes: [
      [
        /^\/hooks\/x$/,
        z.strictObject({
          attachments: z.tuple([
            z.object({
              fallback: z.string(),
              color: z.string().regex(/^#[0-9a-f]{6}$/),
              text: unmentioning(16_383),
              fields: z.array(z.strictObject({ title: z.string(), value: unmentioning(16_383), short: z.boolean() })),
            }),
          ]),
        }),
      ],
    ],
    accepted: 200,
    rejected: [400, '{"id":"web.incoming_webhook.decode.app_error"}'],
  },
  discord: {
    path: '/api/webhooks/1/x',
    routes: [
      [
        /^\/api\/webhooks\/1\/x\?wait=true$/,
        z.strictObject({ embeds: z.tuple([embed]), allowed_mentions: z.strictObject({ parse: z.tuple([]) }) }),
      ],
    ],
    accepted: 200,
    rejected: [400, '{"code":50035,"message":"Invalid Form Body"}'],
  },
  pagerduty: {
    path: '/v2/enqueue',
    credential: KEY,
    routes: [
      [
        /^\/v2\/enqueue$/,
        z.union([
          z.strictObject({ ...event, event_action: z.literal('resolve') }),
          z.object({
            ...event,
            event_action: z.literal('trigger'),
            payload: z.object({
              summary: upTo(1_024),
              source: z.string(),
              severity: z.enum(['critical', 'error', 'warning', 'info']),
              timestamp: z.iso.datetime(),
              group: z.string().optional(),
              custom_details: z.object({}),
            }),
            links: z.array(z.strictObject({ href: z.url(), text: z.string() })),
          }),
        ]),
      ],
    ],
    accepted: 202,
    rejected: [400, '{"status":"invalid event","message":"Event object is invalid"}'],
  },
  jira: {
    path: '/jsm/ops/integration/',
    credential: KEY,
    isAuthorised: ({ headers }) => headers.authorization === `GenieKey ${KEY}`,
    routes: [
      [
        /^\/jsm\/ops\/integration\/v2\/alerts$/,
        z.strictObject({
          message: upTo(130),
          alias: upTo(512),
          description: upTo(15_000),
          source: upTo(100),
          priority: z.string().regex(/^P[1-5]$/),
          entity: upTo(512).optional(),
          tags: z.array(upTo(50)).max(20),
          details: z.record(z.string(), z.string()),
        }),
      ],
      [/^\/jsm\/ops\/integration\/v2\/alerts\/[^/]+\/(notes|close)\?identifierType=alias$/, jiraNote],
    ],
    accepted: 202,
    rejected: [422, '{"message":"Request body is not processable."}'],
  },
  ntfy: {
    path: '/noc',
    credential: `tk_${KEY}`,
    isAuthorised: ({ headers }) => headers.authorization === `Bearer tk_${KEY}`,
    routes: [
      [
        /^\/$/,
        z.strictObject({
          topic: z.literal('noc'),
          title: bytes(1_024),
          message: bytes(4_095),
          click: z.url().optional(),
          sequence_id: z
            .string()
            .regex(/^[\w-]{1,64}$/)
            .optional(),
          priority: z.int().min(1).max(5),
          tags: z.array(z.string()),
        }),
      ],
    ],
    accepted: 200,
    rejected: [400, '{"code":40024,"http":400,"error":"invalid request: request body must be valid JSON"}'],
  },
  gotify: {
    path: '',
    credential: KEY,
    isAuthorised: ({ headers }) => headers['x-gotify-key'] === KEY,
    routes: [
      [
        /^\/message$/,
        z.strictObject({
          title: z.string(),
          message: z.string().min(1),
          priority: z.int(),
          extras: z.record(z.string().regex(/^\w+::\w+$/), z.object({})),
        }),
      ],
    ],
    accepted: 200,
    rejected: [400, '{"error":"Bad Request","errorCode":400}'],
  },
} satisfies Record<string, Service>;

export const answering =
  ({ isAuthorised, routes, accepted, rejected }: Service): Answer =>
  (response, request) => {
    const [, schema] = routes.find(([path]) => path.test(request.path)) ?? [];
    if (!schema || request.method !== 'POST') return void response.writeHead(404).end();
    if (isAuthorised?.(request) === false) return void response.writeHead(401).end();
    const isValid =
      request.headers['content-type'] === 'application/json' && schema.safeParse(parseJson(request.body)).success;
    response.writeHead(isValid ? accepted : rejected[0]).end(isValid ? '' : rejected[1]);
  };

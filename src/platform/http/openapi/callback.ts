import type { JsonSchema } from './json-schema.ts';

const header = (name: string, description: string) => ({
  name,
  in: 'header',
  required: true,
  description,
  schema: { type: 'string' },
});

/** The request that Umpire sends to a webhook. OpenAPI 3.0 describes that as a callback of the route that adds one. */
export const webhookCallback = (schema: JsonSchema): object => ({
  '{$request.body#/url}': {
    post: {
      summary: 'A message in the format `umpire`',
      description: 'Signed as Standard Webhooks describes. Ignore types and fields that you do not know.',
      security: [],
      parameters: [
        header('webhook-id', 'The same if a message arrives twice.'),
        header('webhook-timestamp', 'When it was sent, in seconds since 1970.'),
        header('webhook-signature', 'One signature for each valid secret, separated by spaces.'),
      ],
      requestBody: { required: true, content: { 'application/json': { schema } } },
      responses: { '2XX': { description: 'The receiver has the message.' } },
    },
  },
});

import type { INestApplication } from '@nestjs/common';
import { DocumentBuilder, SwaggerModule, type OpenAPIObject, type SwaggerDocumentOptions } from '@nestjs/swagger';
import type { ZodType } from 'zod';
import { refusalFor } from '../../../kernel/findings/catalogue.ts';
import { VERSION } from '../../version.ts';
import { SESSION_COOKIE } from '../cookies.ts';
import { problemSchema } from '../schemas.ts';
import { PROBLEM_CONTENT } from '../decorators.ts';
import { exampleOf } from './examples.ts';
import { toJsonSchema, type Components, type JsonSchema } from './json-schema.ts';
import { INTRODUCTION, NOUNS } from './manual.ts';

/** For a request that is validated in two steps: its schema, and the more detailed one that the document shows. */
export type DetailedSchemas = () => ReadonlyMap<ZodType, ZodType>;

/**
 * Serves the document at `/openapi.json`, and a page to browse it at `/docs`. It is built on the first request for it,
 * because it would take two thirds of the CPU time of a start (measured).
 */
export const serveOpenApi = (app: INestApplication, detailed: DetailedSchemas, webhookMessage: ZodType): void => {
  let made: OpenAPIObject | null = null;
  SwaggerModule.setup('docs', app, () => (made ??= describe(app, detailed(), webhookMessage)), {
    jsonDocumentUrl: 'openapi.json',
    raw: ['json'],
    customSiteTitle: 'The Umpire API',
    customCss: '.swagger-ui .topbar { display: none }',
    swaggerOptions: {
      docExpansion: 'none',
      filter: true,
      displayOperationId: true,
      defaultModelsExpandDepth: 0,
      showExtensions: true,
    },
  });
};

const describe = (
  app: INestApplication,
  detailed: ReturnType<DetailedSchemas>,
  webhookMessage: ZodType,
): OpenAPIObject => {
  const head = new DocumentBuilder()
    .setTitle('Umpire')
    .setDescription(INTRODUCTION)
    .setVersion(VERSION)
    .setLicense('MIT', 'https://opensource.org/license/mit')
    .addServer('/')
    .addBearerAuth({ type: 'http', scheme: 'bearer', bearerFormat: 'ump_…, or a token of your identity provider' })
    .addCookieAuth(
      SESSION_COOKIE,
      { type: 'apiKey', description: 'Set by `POST /session`. Only for Umpire’s own pages.' },
      'session',
    );
  for (const [noun, description] of Object.entries(NOUNS)) head.addTag(noun, description);
  const standardSchemaConverter = ((schema: ZodType, { schemaType }: { schemaType: 'input' | 'output' }) =>
    toJsonSchema(detailed.get(schema) ?? schema, schemaType)) as SwaggerDocumentOptions['standardSchemaConverter'];
  const document = SwaggerModule.createDocument(app, head.build(), { standardSchemaConverter });
  const message = toJsonSchema(webhookMessage, 'output');
  const schemas = Object.assign(
    ((document.components ??= {}).schemas ??= {}),
    toJsonSchema(problemSchema, 'output').components,
    message.components,
  );
  for (const path of Object.values(document.paths))
    for (const [method, operation] of Object.entries(path) as [string, Operation][]) {
      addNameAndScope(operation);
      addExamples(operation, schemas);
      addSharedAnswers(method, operation);
      if (operation.operationId === 'webhooks.create')
        Object.assign(operation, { callbacks: { message: webhookCallback(message.schema) } });
    }
  return document;
};

const NEEDS: Readonly<Record<string, string>> = {
  nothing: 'Needs no token.',
  any: 'Works with any valid token.',
  agent: 'Needs the token of an agent.',
};

const addNameAndScope = (operation: Operation & { 'x-scope'?: string }): void => {
  const { operationId: id = '', tags = [], description = '', 'x-scope': scope = 'nothing' } = operation;
  operation.operationId = id.includes('.') ? id : `${tags[0] ?? ''}.${id}`;
  operation.tags = operation.operationId.split('.', 1);
  operation.description = `${description}\n\n${NEEDS[scope] ?? `Needs the scope \`${scope}\`.`}`;
  operation.security ??= [];
  if (!['nothing', 'agent'].includes(scope) && id !== 'me.openSession') operation.security.push({ session: [] });
};

interface WithContent {
  readonly content?: Record<string, { schema?: JsonSchema; example?: unknown }>;
}

const addExamples = ({ requestBody, responses }: Operation, components: Components): void => {
  for (const part of [requestBody, ...Object.values(responses)]) {
    const json = (part as WithContent | undefined)?.content?.['application/json'];
    if (json?.schema?.$ref) json.example = exampleOf(json.schema, components);
  }
};

type Operation = NonNullable<OpenAPIObject['paths'][string]['get']>;

/** Answers of guards, pipes and interceptors, which are the same on many routes. */
const addSharedAnswers = (method: string, operation: Operation): void => {
  const takesInput = operation.requestBody !== undefined || (operation.parameters ?? []).length > 0;
  if (takesInput) addProblem(operation, 400, 'The request does not match the schema. The findings say where.');
  if (operation.requestBody !== undefined) {
    addProblem(operation, 413, refusalFor('body_too_large'));
    addProblem(operation, 415, 'The body is not JSON.');
  }
  if (method === 'post') addIdempotency(operation);
  if (method === 'patch' || method === 'delete') addPrecondition(operation);
  addProblem(operation, 'default', 'Any other error.');
};

const addIdempotency = (operation: Operation): void => {
  const description =
    'Repeating a request with the same key within 24 hours returns the same answer and does nothing twice.';
  const schema = { type: 'string', minLength: 1, maxLength: 255 };
  (operation.parameters ??= []).push({ name: 'Idempotency-Key', in: 'header', required: false, description, schema });
  addProblem(
    operation,
    409,
    'The request conflicts with the current state, or the first request with this Idempotency-Key is still running.',
  );
  addProblem(operation, 422, 'The Idempotency-Key was already used for a different request.');
};

const addPrecondition = (operation: Operation): void => {
  const others = (operation.parameters ?? []).filter((known) => !('name' in known) || known.name !== 'if-match');
  const description = 'The ETag that you read.';
  operation.parameters = [
    ...others,
    { name: 'If-Match', in: 'header', required: true, description, schema: { type: 'string' } },
  ];
  addProblem(operation, 409, 'The request conflicts with the current state.');
  addProblem(operation, 412, 'It has changed since you read it.');
  addProblem(operation, 428, 'If-Match is missing.');
};

/** Does not replace what the route itself declares. */
const addProblem = ({ responses }: Operation, status: number | 'default', description: string): void => {
  responses[String(status)] ??= { description, content: PROBLEM_CONTENT };
};

const header = (name: string, description: string) => ({
  name,
  in: 'header',
  required: true,
  description,
  schema: { type: 'string' },
});

/** The request that Umpire sends to a webhook. OpenAPI 3.0 describes that as a callback of the route that adds one. */
const webhookCallback = (schema: JsonSchema): object => ({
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

import {
  applyDecorators,
  Headers,
  HttpCode,
  Param,
  SetMetadata,
  createParamDecorator,
  type ExecutionContext,
} from '@nestjs/common';
import { ApiOperation, ApiProduces, ApiResponse, ApiBearerAuth, ApiExtension, ApiSecurity } from '@nestjs/swagger';
import type { ZodType } from 'zod';
import type { Request } from 'express';
import type { TokenScope } from '../../kernel/token-scopes.ts';
import type { Caller } from '../../kernel/caller.ts';
import { unauthenticated } from '../../kernel/refusal.ts';
import type { Agent } from '../../kernel/agent.ts';
import { idParam } from './schemas.ts';

/* How a route declares what it answers, who may call it, and that it needs its caller. */

export const ANSWER_SCHEMAS = 'umpire:answer-schemas';

/** The schema for each status of a route; null if the answer is empty or not JSON. */
export type AnswerSchemas = Readonly<Record<number, ZodType | null>>;

const documented = (status: number, description: string, schema: ZodType | undefined) =>
  ApiResponse({ status, description, ...(schema ? { standardSchema: schema } : {}) });

/** Adds to the schemas of other `Answers` and `MayAlsoAnswer` on the same route. */
const checkedAgainst =
  (status: number, schema: ZodType | undefined): MethodDecorator =>
  (target, name, descriptor) => {
    const known = Reflect.getMetadata(ANSWER_SCHEMAS, descriptor.value as object) as AnswerSchemas | undefined;
    SetMetadata(ANSWER_SCHEMAS, { ...known, [status]: schema ?? null })(target, name, descriptor);
  };

/**
 * Declares the status and the schema of a route's answer. The OpenAPI document shows the schema, and each answer is checked against it, so
 * the document always matches the behaviour.
 */
export const Answers = (status: number, description: string, schema?: ZodType): MethodDecorator =>
  applyDecorators(HttpCode(status), documented(status, description, schema), checkedAgainst(status, schema));

/** Declares another status that the route may set with `response.status(…)`. */
export const MayAlsoAnswer = (status: number, description: string, schema?: ZodType): MethodDecorator =>
  applyDecorators(documented(status, description, schema), checkedAgainst(status, schema));

/** Declares an answer that is a file of one of these media types. */
export const AnswersWithFile = (description: string, ...types: string[]): MethodDecorator => {
  const content = Object.fromEntries(types.map((type) => [type, { schema: { type: 'string', format: 'binary' } }]));
  return applyDecorators(ApiResponse({ status: 200, description, content }), checkedAgainst(200, undefined));
};

/** Declares a stream of server-sent events. @param events a union of `{event, data}` */
export const Streams = (description: string, events: ZodType): MethodDecorator =>
  applyDecorators(
    ApiProduces('text/event-stream'),
    documented(200, description, events),
    checkedAgainst(200, undefined),
  );

/**
 * Names and explains a route in the API document.
 * @param id `noun.verb`, which is also the method in the client; only the verb if the controller has the noun as its tag
 */
export const Operation = (id: string, summary: string, description: string): MethodDecorator =>
  ApiOperation({ operationId: id, summary, description });

export const COLLECTION = 'umpire:collection';

/** Declares where the resource in a route's answer can be read: at `collection/ID`. */
export const LocatedIn = (collection: string): MethodDecorator => SetMetadata(COLLECTION, collection);

/**
 * Declares the answer of a route that uses `createOnce`, to a repeat. The route sets its status with `statusOf`.
 * @param sameBy what makes two of them the same
 */
export const AnswersRepeat = (sameBy: string, schema: ZodType): MethodDecorator =>
  applyDecorators(
    MayAlsoAnswer(200, `One with the same ${sameBy} exists, and this is it. Nothing was changed.`, schema),
    problemAnswer(
      409,
      `\`already_exists\`: one with the same ${sameBy} has other settings, and the finding has its \`id\`. Or another conflict with the current state.`,
    ),
  );

export const statusOf = ({ isNew }: { readonly isNew: boolean }): number => (isNew ? 201 : 200);

export const REQUIRED_SCOPE = 'umpire:required-scope';
export const OPEN_TO_ALL = 'umpire:open-to-all';
export const ALSO_WITHOUT_TOKEN = 'umpire:also-without-token';
export const FOR_AGENTS = 'umpire:for-agents';

export const PROBLEM_CONTENT = { 'application/problem+json': { schema: { $ref: '#/components/schemas/Problem' } } };

/** Documents that a route may answer with a problem of this status. */
export const problemAnswer = (status: number, description: string): MethodDecorator & ClassDecorator =>
  ApiResponse({ status, description, content: PROBLEM_CONTENT });

/** `any`: a valid token is enough. */
export type NeededScope = TokenScope | 'any';

/** The scope that a token needs for this route. Routes without it are refused unless they are open to all. */
export const Requires = (scope: NeededScope): MethodDecorator & ClassDecorator =>
  applyDecorators(
    SetMetadata(REQUIRED_SCOPE, scope),
    ApiExtension('x-scope', scope),
    ApiBearerAuth(),
    problemAnswer(401, 'The token is missing or invalid.'),
    problemAnswer(403, scope === 'any' ? 'The user has no access.' : `The token lacks the scope "${scope}".`),
    problemAnswer(404, 'It does not exist, or belongs to another customer.'),
    problemAnswer(
      429,
      'Too many requests with this token, or too many wrong tokens from this address. Try again after `Retry-After` seconds.',
    ),
  );

/** A route that needs no token but shows more to one with this scope. An invalid token is still refused. */
export const OptionalToken = (scope: TokenScope): MethodDecorator & ClassDecorator =>
  applyDecorators(Requires(scope), ApiSecurity({}), SetMetadata(ALSO_WITHOUT_TOKEN, true));

/** A route for the agents on nodes only. Each has its own token. */
export const RequiresAgent = (): MethodDecorator & ClassDecorator =>
  applyDecorators(
    SetMetadata(FOR_AGENTS, true),
    ApiExtension('x-scope', 'agent'),
    ApiBearerAuth(),
    problemAnswer(401, 'The token is missing or no longer valid.'),
    problemAnswer(403, "This is not an agent's token."),
    problemAnswer(404, 'The agent belongs to another cluster.'),
    problemAnswer(429, 'Too many reports. Try again after `Retry-After` seconds.'),
  );

/** A route that needs no token: health and documentation. */
export const OpenToAll = (): MethodDecorator & ClassDecorator => SetMetadata(OPEN_TO_ALL, true);

export type Authenticated = Request & { umpireCaller?: Caller };

/** The caller as a controller's argument. The token guard puts it on the request. */
export const TheCaller = createParamDecorator((_: unknown, context: ExecutionContext): Caller => {
  const caller = context.switchToHttp().getRequest<Authenticated>().umpireCaller;
  if (!caller) throw unauthenticated('unauthorized', { reason: 'no-token' });
  return caller;
});

/** The `:id` of the path, which must be a UUID. */
export const Id = (): ParameterDecorator => Param({ schema: idParam.transform(({ id }) => id) });

/** The version that the caller has seen. */
export const IfMatch = (): ParameterDecorator => Headers('if-match');

export type FromAgent = Request & { umpireAgent?: Agent };

/** The agent that sent the request, as a controller's argument. The token guard puts it on the request. */
export const TheAgent = createParamDecorator((_: unknown, context: ExecutionContext): Agent => {
  const agent = context.switchToHttp().getRequest<FromAgent>().umpireAgent;
  if (!agent) throw unauthenticated('unauthorized', { reason: 'no-agent-token' });
  return agent;
});

import { applyDecorators, SetMetadata } from '@nestjs/common';
import { ApiBearerAuth, ApiExtension, ApiResponse, ApiSecurity } from '@nestjs/swagger';
import type { TokenScope } from '../../kernel/token-scopes.ts';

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

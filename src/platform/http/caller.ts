import { createParamDecorator, type ExecutionContext } from '@nestjs/common';
import type { Request } from 'express';
import type { Caller, Identity } from '../../kernel/caller.ts';
import { unauthenticated } from '../../kernel/refusal.ts';
import { remoteAddressOf } from './remote-address.ts';
import { requestIdOf } from './request-id.ts';

export type Authenticated = Request & { umpireCaller?: Caller };

/** The caller of a request, from the token that it sent. */
export const callerOf = (request: Request, { id, bearer, scopes, scope, person, ...identity }: Identity): Caller => ({
  tokenId: id,
  bearer,
  scopes,
  scope,
  expiresAt: identity.expiresAt,
  newResourceId: null,
  actor: {
    kind: 'token',
    tokenId: id,
    requestId: requestIdOf(request),
    remoteAddress: remoteAddressOf(request),
    ...person,
  },
  isStillValid: () => identity.isStillValid(),
});

/** The caller as a controller's argument. The token guard puts it on the request. */
export const TheCaller = createParamDecorator((_: unknown, context: ExecutionContext): Caller => {
  const caller = context.switchToHttp().getRequest<Authenticated>().umpireCaller;
  if (!caller) throw unauthenticated('unauthorized', { reason: 'no-token' });
  return caller;
});

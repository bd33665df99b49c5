import { Injectable, type CanActivate, type ExecutionContext } from '@nestjs/common';
import { Reflector } from '@nestjs/core';
import type { Request, Response } from 'express';
import {
  ALSO_WITHOUT_TOKEN,
  FOR_AGENTS,
  OPEN_TO_ALL,
  REQUIRED_SCOPE,
  type Authenticated,
  type FromAgent,
  type NeededScope,
} from '../platform/http/decorators.ts';
import { remoteAddressOf } from '../platform/http/remote-address.ts';
import { requestIdOf } from '../platform/http/request-id.ts';
import type { Caller, Identity } from '../kernel/caller.ts';
import { forbidden } from '../kernel/refusal.ts';
import { Authenticate, isAnonymous } from './authenticate.ts';
import { mayDo } from './rules/permission.ts';
import { RateLimits } from './rate-limits.ts';

/** Checks identity, rate limit and permission for every route. A route that declares no required scope is closed to everybody. */
@Injectable()
export class TokenGuard implements CanActivate {
  constructor(
    private readonly reflector: Reflector,
    private readonly authenticate: Authenticate,
    private readonly limits: RateLimits,
  ) {}

  async canActivate(context: ExecutionContext): Promise<boolean> {
    if (this.metadata<boolean>(OPEN_TO_ALL, context)) return true;
    const http = context.switchToHttp();
    const request = http.getRequest<Authenticated>();
    if (this.metadata<boolean>(ALSO_WITHOUT_TOKEN, context) && isAnonymous(request)) return true;
    const response = http.getResponse<Response>();
    if (this.metadata<boolean>(FOR_AGENTS, context)) return this.letAgentIn(request, response);
    const identity = await this.authenticate.run(request);
    this.limits.takeRequest(identity.id, response);
    request.umpireCaller = callerOf(request, identity);
    const needed = this.metadata<NeededScope>(REQUIRED_SCOPE, context);
    if (needed === undefined)
      throw forbidden('forbidden', { detail: 'This route declares no required scope, so nobody can use it.' });
    if (needed !== 'any' && !mayDo(identity.scopes, needed)) throw forbidden('missing_scope', { scope: needed });
    return true;
  }

  private async letAgentIn(request: Authenticated & FromAgent, response: Response): Promise<boolean> {
    const agent = await this.authenticate.agent(request);
    if (!agent) {
      request.umpireCaller = callerOf(request, await this.authenticate.run(request));
      this.limits.takeRequest(request.umpireCaller.tokenId, response);
      throw forbidden('agents_only');
    }
    this.limits.takeReport(agent.tokenId, response);
    request.umpireAgent = agent;
    return true;
  }

  private metadata<T>(key: string, context: ExecutionContext): T | undefined {
    return this.reflector.getAllAndOverride<T | undefined>(key, [context.getHandler(), context.getClass()]);
  }
}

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

import type { ExecutionContext } from '@nestjs/common';
import { Reflector } from '@nestjs/core';
import { beforeAll, describe, expect, it } from 'vitest';
import type { Authenticate } from '../../../src/access/authenticate.ts';
import { cannotGrant, mayDo } from '../../../src/access/rules/permission.ts';
import type { RateLimits } from '../../../src/access/rate-limits.ts';
import { TokenGuard } from '../../../src/access/token.guard.ts';
import { TOKEN_SCOPES, type TokenScope } from '../../../src/kernel/token-scopes.ts';
import { OpenToAll, Requires } from '../../../src/platform/http/decorators.ts';
import { EVERYTHING } from '../../../src/kernel/scope.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { startApp, type IssuedToken } from '../app.ts';

describe('what a scope permits', () => {
  it('several scopes permit what any of them does, and no scope permits nothing', () => {
    expect(mayDo(['report', 'operate'], 'read')).toBe(true);
    expect(mayDo(['report', 'read'], 'operate')).toBe(false);
    expect(TOKEN_SCOPES.some((needed) => mayDo([], needed))).toBe(false);
  });

  it('a token cannot grant scopes that it lacks', () => {
    expect(cannotGrant(['admin'], TOKEN_SCOPES)).toEqual([]);
    expect(cannotGrant(['operate'], ['read', 'operate', 'report', 'admin'])).toEqual(['report', 'admin']);
  });
});

class Routes {
  @OpenToAll()
  open() {
    return null;
  }

  @Requires('operate')
  guarded() {
    return null;
  }

  forgotten() {
    return null;
  }
}

describe('the guard on every route', () => {
  const reach = (route: keyof Routes, scopes: readonly TokenScope[]): Promise<boolean> => {
    const request = { header: () => 'Bearer x', socket: {} };
    const context = {
      getHandler: () => Reflect.get(Routes.prototype, route) as object,
      getClass: () => Routes,
      switchToHttp: () => ({ getRequest: () => request, getResponse: () => ({}) }),
    } as unknown as ExecutionContext;
    const authenticate = {
      run: () =>
        Promise.resolve({ id: 't', bearer: { id: 't', lineage: [] }, scopes, scope: EVERYTHING, person: null }),
    } as unknown as Authenticate;
    return new TokenGuard(new Reflector(), authenticate, {
      takeRequest: () => undefined,
    } as unknown as RateLimits).canActivate(context);
  };

  it('admits a token with the scope, and anyone on a public route', async () => {
    await expect(reach('guarded', ['operate'])).resolves.toBe(true);
    await expect(reach('open', [])).resolves.toBe(true);
  });

  it('refuses even an admin on a route that declares no scope', async () => {
    await expect(reach('forgotten', ['admin'])).rejects.toMatchObject({ reason: 'forbidden' });
  });
});

describe('over HTTP', () => {
  let read: IssuedToken;
  let operate: IssuedToken;
  let report: IssuedToken;

  const app = forAllTests(startApp);
  beforeAll(async () => {
    read = await app.tokenFor({ scopes: ['read'] });
    operate = await app.tokenFor({ scopes: ['operate'] });
    report = await app.tokenFor({ scopes: ['report'] });
  });

  it('reading needs read, which operate includes and report does not', async () => {
    await read.agent.get('/v1/customers').expect(200);
    await operate.agent.get('/v1/customers').expect(200);
    const refused = await report.agent.get('/v1/customers').expect(403);
    expect(refused.body).toMatchObject({
      code: 'missing_scope',
      detail: 'This request needs a token with the scope "read".',
    });
  });

  it('the scope is checked before the body', async () => {
    await read.agent.post('/v1/customers').send({ nonsense: true }).expect(403);
  });
});

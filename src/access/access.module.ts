import { Module } from '@nestjs/common';
import { APP_GUARD } from '@nestjs/core';
import { CustomersModule } from '../customers/customers.module.ts';
import { AgentTokensStore } from './agent-tokens.store.ts';
import { AuthenticateAgent } from './authenticate-agent.ts';
import { Authenticate, Lockout } from './authenticate.ts';
import { BootToken } from './boot-token.ts';
import { GrantAgentToken } from './grant-agent-token.ts';
import { IdempotencyInterceptor } from './idempotency.interceptor.ts';
import { IdempotencyStore } from './idempotency.store.ts';
import { OidcTokens } from './oidc-tokens.ts';
import { OpaqueTokens } from './opaque-tokens.ts';
import { RateLimits } from './rate-limits.ts';
import { RecordRefusals } from './record-refusals.ts';
import { RefuseSubjects } from './refuse-subjects.ts';
import { RefusedSubjectsController } from './refused-subjects.controller.ts';
import { RefusedSubjectsStore } from './refused-subjects.store.ts';
import { RevocationHooks } from './revocation-hooks.ts';
import { RevokeAgentTokens } from './revoke-agent-tokens.ts';
import { SessionsController } from './sessions/sessions.controller.ts';
import { SessionsStore } from './sessions/sessions.store.ts';
import { Sessions } from './sessions/sessions.ts';
import { TokenGuard } from './token.guard.ts';
import { TokensController } from './tokens.controller.ts';
import { TokensStore } from './tokens.store.ts';
import { Tokens } from './tokens.ts';
import { MeController } from './me.controller.ts';

const EXPORTED = [
  TokensStore,
  Tokens,
  SessionsStore,
  RefuseSubjects,
  RevocationHooks,
  RefusedSubjectsStore,
  AgentTokensStore,
  AuthenticateAgent,
  GrantAgentToken,
  RevokeAgentTokens,
];

@Module({
  imports: [CustomersModule],
  controllers: [MeController, SessionsController, TokensController, RefusedSubjectsController],
  providers: [
    ...EXPORTED,
    BootToken,
    Authenticate,
    OpaqueTokens,
    OidcTokens,
    Lockout,
    RateLimits,
    RecordRefusals,
    Sessions,
    IdempotencyStore,
    IdempotencyInterceptor,
    { provide: APP_GUARD, useClass: TokenGuard },
  ],
  exports: EXPORTED,
})
export class AccessModule {}

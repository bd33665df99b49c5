import { Controller, Get, Inject } from '@nestjs/common';
import { z } from 'zod';
import { areTwoPeople, type Bearer } from '../kernel/bearer.ts';
import type { Caller } from '../kernel/caller.ts';
import { error } from '../kernel/finding.ts';
import { customerOf } from '../kernel/scope.ts';
import { Clock, isoOrNull } from '../kernel/time.ts';
import { TOKEN_SCOPES } from '../kernel/token-scopes.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Database } from '../platform/database/database.ts';
import { Answers, OpenToAll, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { findingSchema, resource, time, uuid } from '../platform/http/schemas.ts';
import { requiredScopes } from '../platform/oidc/dialects.ts';
import { mayDo } from './rules/permission.ts';
import { bearerOf } from './token.entity.ts';
import { TokensStore } from './tokens.store.ts';

const scopes = z.array(z.enum(TOKEN_SCOPES));

const meSchema = resource('Me', {
  id: uuid.describe('Appears as `tokenId` in the audit log.'),
  name: z.string().describe('The name of the token, its holder, or the subject at the identity provider.'),
  userName: z.string().nullable().describe('A readable name for a user of an identity provider, if it gives one.'),
  issuer: z.string().nullable().describe('Only for users of an identity provider.'),
  scopes,
  can: scopes.describe('The scopes, together with those that they include.'),
  customerId: uuid.nullable().describe('null if the token covers all customers.'),
  expiresAt: time.nullable(),
  hasApprover: z
    .boolean()
    .describe('Whether somebody at the provider could approve your requests. Always true with single sign-on.'),
  publicUrl: z.string().nullable().describe('The address at which people reach the dashboard, if it is set.'),
  tunnelsOff: findingSchema.nullable().describe('Why no node can be invited; null if they can.'),
  referenceLinks: z
    .record(z.string(), z.string())
    .describe(
      'The page of a customer in each other system, with `{id}` for its reference. Empty for a customer’s token.',
    ),
});

const signInSchema = resource('SignIn', {
  provider: z
    .object({
      issuer: z.string(),
      clientId: z.string(),
      clientSecret: z.string().optional().describe('Google wants one even from a client that cannot keep it secret.'),
      scopes: z.array(z.string()).describe('What to ask for at least.'),
    })
    .nullable()
    .describe('null if there is none.'),
});

@Controller('v1')
export class MeController {
  constructor(
    private readonly database: Database,
    private readonly tokens: TokensStore,
    @Inject(CONFIG) private readonly config: Config,
    private readonly clock: Clock,
  ) {}

  @Get('me')
  @Operation('me.get', 'Ask who you are', 'Use it to test a token, and to offer only what the token may do.')
  @Requires('any')
  @Answers(200, 'The owner of the token, and their rights.', meSchema)
  async me(@TheCaller() { tokenId: id, actor, scope, expiresAt = null, ...caller }: Caller) {
    const { issuer = null, subject, userName = null } = actor.kind === 'token' ? actor : {};
    return {
      id,
      name: subject ?? (await this.tokens.find(this.database.read, scope, id))?.name ?? '',
      userName,
      issuer,
      scopes: caller.scopes,
      can: TOKEN_SCOPES.filter((needed) => mayDo(caller.scopes, needed)),
      customerId: customerOf(scope),
      expiresAt: isoOrNull(expiresAt),
      hasApprover: await this.hasApprover(caller.bearer),
      publicUrl: this.config.publicUrl,
      tunnelsOff: this.config.tunnels ? null : error('tunnels_off', 'Umpire'),
      referenceLinks: scope.kind === 'all' ? this.config.referenceLinks : {},
    };
  }

  @Get('sign-in')
  @Operation(
    'me.signIn',
    'Ask how to sign in',
    'Names the identity provider from which `umpire login --sso` gets its token.',
  )
  @OpenToAll()
  @Answers(200, 'The identity provider, if there is one.', signInSchema)
  signIn() {
    const { oidc } = this.config;
    if (oidc === null) return { provider: null };
    const { issuer, audience, clientId = audience, deviceClient, groupsClaim } = oidc;
    const client = { clientId: deviceClient?.id ?? clientId, clientSecret: deviceClient?.secret?.reveal() };
    return { provider: { issuer, ...client, scopes: requiredScopes(groupsClaim) } };
  }

  private async hasApprover(bearer: Bearer): Promise<boolean> {
    if (this.config.oidc !== null) return true;
    const operators = await this.tokens.ableTo(this.database.read, 'operate', this.clock.now());
    return operators.some((token) => areTwoPeople(bearer, bearerOf(token)));
  }
}

import { Body, Controller, Delete, Get, Post, Query } from '@nestjs/common';
import type { z } from 'zod';
import { Database } from '../platform/database/database.ts';
import { Answers, Id, IfMatch, LocatedIn, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import type { Caller } from '../kernel/caller.ts';
import { pageRequest, presentPage } from '../platform/http/schemas.ts';
import {
  issuedTokenSchema,
  newToken,
  presentToken,
  tokenPageSchema,
  tokenQuery,
  tokenRotation,
  tokenSchema,
  type NewToken,
  type TokenRotation,
} from './tokens.schema.ts';
import { TokensStore } from './tokens.store.ts';
import { Tokens } from './tokens.ts';

@Controller('v1/tokens')
export class TokensController {
  constructor(
    private readonly database: Database,
    private readonly store: TokensStore,
    private readonly tokens: Tokens,
  ) {}

  @Post()
  @Operation('tokens.create', 'Create a token', 'A token can have no rights that the caller lacks.')
  @Requires('admin')
  @Answers(201, 'The token. Its text is shown only this once.', issuedTokenSchema)
  @LocatedIn('/v1/tokens')
  async issue(@TheCaller() caller: Caller, @Body({ schema: newToken }) body: NewToken) {
    const { token, text } = await this.tokens.issue(caller, body);
    return { ...presentToken(token), token: text.reveal() };
  }

  @Get()
  @Operation('tokens.list', 'List tokens', 'Shows when each was last used, but never its secret.')
  @Requires('admin')
  @Answers(200, 'The tokens, newest first.', tokenPageSchema)
  async list(@TheCaller() caller: Caller, @Query({ schema: tokenQuery }) query: z.output<typeof tokenQuery>) {
    const page = await this.store.page(this.database.read, caller.scope, query, pageRequest(query));
    return presentPage(await this.tokens.presentPage(caller, page));
  }

  @Get(':id')
  @Operation('tokens.get', 'Get a token', 'Shows its scopes and when it expires.')
  @Requires('admin')
  @Answers(200, 'The token, without its text.', tokenSchema)
  async one(@TheCaller() caller: Caller, @Id() id: string) {
    return presentToken(await this.store.require(this.database.read, caller.scope, id));
  }

  @Post(':id/rotate')
  @Operation(
    'tokens.rotate',
    'Give a token a new secret',
    'The previous secret stays valid for a while, so that you can update your tools.',
  )
  @Requires('admin')
  @Answers(200, 'The token with a new secret, which is shown only this once.', issuedTokenSchema)
  async rotate(@TheCaller() caller: Caller, @Id() id: string, @Body({ schema: tokenRotation }) body: TokenRotation) {
    const { token, text } = await this.tokens.rotate(caller, id, body);
    return { ...presentToken(token), token: text.reveal() };
  }

  @Delete(':id')
  @Operation('tokens.delete', 'Revoke a token', 'It stops working at once. Its name stays in the audit log.')
  @Requires('admin')
  @Answers(204, 'The token was revoked. It is refused from now on.')
  async revoke(@TheCaller() caller: Caller, @Id() id: string, @IfMatch() ifMatch: string | undefined): Promise<void> {
    await this.tokens.revoke(caller, id, ifMatch);
  }
}

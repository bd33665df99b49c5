import { Body, Controller, Delete, Get, Inject, Logger, Post, Req, Res } from '@nestjs/common';
import { ApiExcludeEndpoint } from '@nestjs/swagger';
import type { Request, Response } from 'express';
import { z } from 'zod';
import type { Caller } from '../../kernel/caller.ts';
import { parseJson } from '../../kernel/json.ts';
import { explainProviderError, providerErrorIn, type ProviderError } from '../../kernel/provider-error.ts';
import { notFound, Refusal, unauthenticated } from '../../kernel/refusal.ts';
import { iso, MINUTE_MS } from '../../kernel/time.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import { Answers, OpenToAll, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { cookieIn, cookieOptions, requireOwnSite, SESSION_COOKIE } from '../../platform/http/cookies.ts';
import { resource, time } from '../../platform/http/schemas.ts';
import { newAttempt, type CodeFlow } from '../../platform/oidc/code-flow.ts';
import { IssuerUnavailable } from '../../platform/oidc/ask-provider.ts';
import { holderOf, shownIn } from '../authenticate.ts';
import { OidcTokens } from '../oidc-tokens.ts';
import { RecordRefusals } from '../record-refusals.ts';
import { callerOf } from '../token.guard.ts';
import { Sessions, type OpenedSession } from './sessions.ts';

const ATTEMPT_COOKIE = 'umpire_sign_in';
const ATTEMPT_MS = 10 * MINUTE_MS;

/** Browsers read `//host` and `/\host` as other sites, and drop tabs and line breaks before they do. */
const ownPath = z
  .string()
  .regex(/^\/(?!\/)[!-[\]-~]{0,1500}$/)
  .catch('/');
const attemptSchema = z.object({
  state: z.string(),
  nonce: z.string(),
  verifier: z.string(),
  isRetry: z.boolean().default(false),
  to: ownPath,
});

const linkSchema = resource('SignInLink', {
  code: z.string().describe('Append `#link=` and this code to the address of any page.'),
  expiresAt: time,
});
const linkCode = z.strictObject({ code: z.string().max(200) }).meta({ id: 'SignInCode' });

@Controller('session')
export class SessionsController {
  private readonly log = new Logger('access');

  constructor(
    private readonly sessions: Sessions,
    private readonly oidc: OidcTokens,
    private readonly refusals: RecordRefusals,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  @Post()
  @Operation(
    'me.openSession',
    'Sign a browser in',
    'Turns the token of this request into a cookie, which Umpire’s own pages can send instead. It lasts 12 hours, and ends with the token.',
  )
  @Requires('any')
  @Answers(204, 'The cookie is set.')
  async open(@Req() request: Request, @Res({ passthrough: true }) response: Response): Promise<void> {
    this.hand(request, response, await this.sessions.openFor(shownIn(request), holderOf(request)));
  }

  @Post('links')
  @Operation(
    'me.createLink',
    'Create a link that signs a browser in',
    'The link stands for the token of this request. It works once, within ten minutes.',
  )
  @Requires('any')
  @Answers(200, 'The code for the link.', linkSchema)
  async createLink(@TheCaller() caller: Caller, @Req() request: Request) {
    const { code, expiresAt } = await this.sessions.createLink(caller, shownIn(request), holderOf(request));
    return { code: code.reveal(), expiresAt: iso(expiresAt) };
  }

  @Post('by-link')
  @Operation(
    'me.useLink',
    'Sign a browser in by a link',
    'Turns the code of a link into a cookie. Only Umpire’s own pages can do so.',
  )
  @OpenToAll()
  @Answers(204, 'The cookie is set.')
  async useLink(
    @Req() request: Request,
    @Body({ schema: linkCode }) { code }: z.output<typeof linkCode>,
    @Res({ passthrough: true }) response: Response,
  ): Promise<void> {
    requireOwnSite(request, this.config.publicUrl);
    this.hand(request, response, await this.sessions.openByLink(code, (owner) => callerOf(request, owner)));
  }

  @Delete()
  @Operation('me.closeSession', 'Sign a browser out', 'Ends the session of the cookie. The token stays valid.')
  @OpenToAll()
  @Answers(204, 'There is no session any more.')
  async close(@Req() request: Request, @Res({ passthrough: true }) response: Response): Promise<void> {
    const cookie = cookieIn(request, SESSION_COOKIE);
    if (cookie === null) return;
    requireOwnSite(request, this.config.publicUrl);
    await this.sessions.close(cookie);
    response.clearCookie(SESSION_COOKIE, cookieOptions(request, this.config.publicUrl));
  }

  @Get('login')
  @ApiExcludeEndpoint()
  @OpenToAll()
  async login(@Req() request: Request, @Res() response: Response): Promise<void> {
    await this.sendToProvider(request, response, ownPath.parse(request.query['to']), false);
  }

  @Get('callback')
  @ApiExcludeEndpoint()
  @OpenToAll()
  async callback(@Req() request: Request, @Res() response: Response): Promise<void> {
    const flow = this.flow();
    const { state, code, error } = request.query;
    const kept = Buffer.from(cookieIn(request, ATTEMPT_COOKIE) ?? '', 'base64url').toString();
    const attempt = attemptSchema.safeParse(parseJson(kept)).data;
    // Not remembered for later sign-ins, because anybody can come back with this error.
    if (attempt && attempt.state === state && error === 'invalid_scope' && !attempt.isRetry)
      return this.sendToProvider(request, response, attempt.to, true);
    response.clearCookie(ATTEMPT_COOKIE, this.attemptOptions(request));
    try {
      if (!attempt || attempt.state !== state) throw unauthenticated('sign_in_expired');
      const callback = this.callbackUrl(request) + request.originalUrl.replace(/^[^?]*/, '');
      const isGranted = typeof code === 'string' && error === undefined;
      const answer = isGranted ? await flow.redeem(attempt, callback) : providerErrorIn(request.query);
      if ('said' in answer) throw this.refusedByProvider(request, response, answer);
      this.hand(request, response, await this.sessions.openAs(await this.oidc.signedIn(answer, attempt.nonce)));
      response.redirect(attempt.to);
    } catch (thrown) {
      await this.refusals.run(request, thrown);
      if (thrown instanceof Refusal && thrown.code === 'oidc_no_group')
        this.tell(request, response, thrown.findings[0]?.params);
      response.redirect(this.failure(thrown, attempt?.to ?? '/'));
    }
  }

  private async sendToProvider(request: Request, response: Response, to: string, isRetry: boolean): Promise<void> {
    const flow = this.flow();
    const attempt = { ...newAttempt(isRetry), to };
    const kept = Buffer.from(JSON.stringify(attempt)).toString('base64url');
    response.cookie(ATTEMPT_COOKIE, kept, { ...this.attemptOptions(request), maxAge: ATTEMPT_MS });
    const provider = flow.begin(attempt, this.callbackUrl(request));
    response.redirect(await provider.catch((thrown: unknown) => this.failure(thrown, to)));
  }

  private refusedByProvider(request: Request, response: Response, error: ProviderError): Refusal {
    this.tell(request, response, error);
    return unauthenticated('sign_in_refused', { why: explainProviderError(error) });
  }

  private flow(): CodeFlow {
    if (this.oidc.codeFlow === null) throw notFound('identity provider');
    return this.oidc.codeFlow;
  }

  private hand(request: Request, response: Response, { secret, lastsMs: maxAge }: OpenedSession): void {
    response.cookie(SESSION_COOKIE, secret.reveal(), { ...cookieOptions(request, this.config.publicUrl), maxAge });
  }

  /** The details of a refusal, for the sign-in page. In a cookie, because unlike a link it can only come from this service. */
  private tell(request: Request, response: Response, details: object | undefined): void {
    const options = { ...cookieOptions(request, this.config.publicUrl), httpOnly: false, maxAge: MINUTE_MS };
    response.cookie('umpire_refusal', JSON.stringify(details), options);
  }

  /** `Lax`, because the provider sends the browser back from its own site. */
  private attemptOptions(request: Request) {
    return { ...cookieOptions(request, this.config.publicUrl), sameSite: 'lax', path: '/session' } as const;
  }

  private callbackUrl({ protocol, host }: Request): string {
    return `${this.config.publicUrl ?? `${protocol}://${host}`}/session/callback`;
  }

  /** The requested page, with a code for which it has its own words: text from a link would be shown as ours. */
  private failure(thrown: unknown, to: string): string {
    if (!(thrown instanceof Refusal || thrown instanceof IssuerUnavailable)) throw thrown;
    this.log.warn(`a sign-in through the identity provider failed: ${thrown.message}`);
    return `${to.replace(/#.*/, '')}#failed=${thrown instanceof Refusal ? thrown.code : 'oidc_unavailable'}`;
  }
}

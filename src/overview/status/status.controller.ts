import { Controller, Delete, Get, Inject, Post, Query, Req, Res } from '@nestjs/common';
import { ApiExcludeEndpoint } from '@nestjs/swagger';
import type { Request, Response } from 'express';
import { z } from 'zod';
import type { Caller } from '../../kernel/caller.ts';
import { Refusal } from '../../kernel/refusal.ts';
import { isoOrNull } from '../../kernel/time.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import { sha256Base64 } from '../../platform/crypto/digest.ts';
import { Answers, Id, OpenToAll, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { time } from '../../platform/http/schemas.ts';
import { REPORT_LANGUAGES } from '../../reports/rules/report-kind.ts';
import { badgeOf, gonePageOf, pageOf, REFRESH_SECONDS, STYLE } from './rules/draw-status.ts';
import { StatusPages } from './status-pages.ts';

const OF_CUSTOMER = 'v1/customers/:id/status-page';

const sharing = z
  .object({ sharedAt: time.nullable().describe('null if the customer has no page.') })
  .meta({ id: 'StatusPage' });
const links = z
  .object({
    pageUrl: z.string().describe('For a link or an iframe. Add `&language=de` or `fr` to set the language.'),
    badgeUrl: z.string().describe('An SVG image.'),
  })
  .meta({ id: 'StatusPageLinks' });

/** The key is in the query, because paths are logged. */
const keyQuery = z.object({
  key: z.string().catch(''),
  language: z.enum(REPORT_LANGUAGES).optional().catch(undefined),
});
type KeyQuery = z.output<typeof keyQuery>;

const languageOf = (request: Request, { language }: KeyQuery) =>
  language ?? REPORT_LANGUAGES.find((one) => one === request.acceptsLanguages(...REPORT_LANGUAGES)) ?? 'en';

/** Any site may embed these, and none may keep them. */
const embeddable = (response: Response): Response => {
  response.removeHeader('X-Frame-Options');
  return response.set({
    'Content-Security-Policy': `default-src 'none'; style-src 'sha256-${sha256Base64(STYLE)}'`,
    'Cross-Origin-Resource-Policy': 'cross-origin',
    'Cache-Control': 'no-store',
    'X-Robots-Tag': 'noindex',
  });
};

@Controller()
export class StatusController {
  constructor(
    private readonly pages: StatusPages,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  @Post(OF_CUSTOMER)
  @Operation(
    'customers.shareStatus',
    'Create a customer’s status page and badge',
    'Anyone with a link can see the names and states of the customer’s clusters, and nothing else. Earlier links stop working.',
  )
  @Requires('admin')
  @Answers(201, 'The links, which are shown only once.', links)
  async share(@TheCaller() caller: Caller, @Id() id: string, @Req() request: Request) {
    const key = (await this.pages.share(caller, id)).reveal();
    const base = `${this.config.publicUrl ?? `${request.protocol}://${request.host}`}/status`;
    return { pageUrl: `${base}?key=${key}`, badgeUrl: `${base}/badge.svg?key=${key}` };
  }

  @Get(OF_CUSTOMER)
  @Operation('customers.statusPage', 'Ask whether a customer has a status page', 'Its links cannot be shown again.')
  @Requires('read')
  @Answers(200, 'Since when it has one.', sharing)
  async one(@TheCaller() caller: Caller, @Id() id: string) {
    return { sharedAt: isoOrNull(await this.pages.sharedAt(caller, id)) };
  }

  @Delete(OF_CUSTOMER)
  @Operation(
    'customers.withdrawStatus',
    'Delete a customer’s status page and badge',
    'Their links stop working at once.',
  )
  @Requires('admin')
  @Answers(204, 'The customer has no status page.')
  withdraw(@TheCaller() caller: Caller, @Id() id: string): Promise<void> {
    return this.pages.withdraw(caller, id);
  }

  @Get('status')
  @ApiExcludeEndpoint()
  @OpenToAll()
  async page(
    @Query({ schema: keyQuery }) query: KeyQuery,
    @Req() request: Request,
    @Res() response: Response,
  ): Promise<void> {
    const language = languageOf(request, query);
    try {
      const html = pageOf(await this.pages.read(query.key), language, this.config.reportsIssuer);
      embeddable(response).set('Refresh', String(REFRESH_SECONDS)).type('html').send(html);
    } catch (thrown) {
      const isGone = thrown instanceof Refusal && thrown.reason === 'not-found';
      if (!isGone || request.accepts('json', 'html') !== 'html') throw thrown;
      embeddable(response).status(404).type('html').send(gonePageOf(language));
    }
  }

  @Get('status/badge.svg')
  @ApiExcludeEndpoint()
  @OpenToAll()
  async badge(
    @Query({ schema: keyQuery }) query: KeyQuery,
    @Req() request: Request,
    @Res() response: Response,
  ): Promise<void> {
    const svg = badgeOf(await this.pages.read(query.key), languageOf(request, query));
    embeddable(response).type('svg').send(svg);
  }
}

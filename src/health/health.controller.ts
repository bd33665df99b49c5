import { Readable } from 'node:stream';
import { Controller, Get, Header, Inject, Req, StreamableFile } from '@nestjs/common';
import { ApiProduces, ApiTags } from '@nestjs/swagger';
import { z } from 'zod';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { EVERYTHING, type Scope } from '../kernel/scope.ts';
import { Answers } from '../platform/http/answers.ts';
import type { Authenticated } from '../platform/http/caller.ts';
import { Refusal } from '../kernel/refusal.ts';
import { cameFrom } from '../platform/http/remote-address.ts';
import { OpenToAll, problemAnswer, OptionalToken } from '../platform/http/requires.ts';
import { Metrics } from '../platform/metrics/metrics.ts';
import { AllowedRanges } from '../platform/webhook/addresses.ts';
import { Readiness } from './readiness.ts';

const alive = z.object({ status: z.literal('alive') });
const ready = z.object({ status: z.literal('ready'), checked: z.array(z.string()) });

@ApiTags('health')
@Controller()
export class HealthController {
  private readonly scrapers: AllowedRanges;

  constructor(
    private readonly readiness: Readiness,
    private readonly metrics: Metrics,
    @Inject(CONFIG) { access }: Config,
  ) {
    this.scrapers = new AllowedRanges(access.metricsAllow);
  }

  @Get('healthz')
  @OpenToAll()
  @Answers(200, 'The process is alive.', alive)
  healthz() {
    return { status: 'alive' };
  }

  @Get('readyz')
  @OpenToAll()
  @Header('Cache-Control', 'no-store')
  @Answers(200, 'Everything that the service needs is available.', ready)
  @problemAnswer(503, 'Something that the service needs is unavailable. The findings say what.')
  async readyz() {
    const failures = await this.readiness.failures();
    if (failures.length > 0) throw new Refusal('unavailable', 'not_ready', 'The service is not ready.', failures);
    return { status: 'ready', checked: this.readiness.names };
  }

  @Get('metrics')
  @OptionalToken('read')
  @ApiProduces('text/plain')
  @Answers(
    200,
    'Metrics in Prometheus’ text format: those of this process, and of the clusters that the token may see. Addresses in `UMPIRE_METRICS_ALLOW` need no token and get those of all clusters.',
  )
  async prometheus(@Req() request: Authenticated): Promise<StreamableFile> {
    const parts = await this.metrics.parts(this.visibleTo(request));
    return new StreamableFile(Readable.from(parts, { objectMode: false }), { type: this.metrics.contentType });
  }

  private visibleTo(request: Authenticated): Scope | null {
    return request.umpireCaller?.scope ?? (cameFrom(request, this.scrapers) ? EVERYTHING : null);
  }
}

import { readFile } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { Controller, Get, Header, Inject, Req, StreamableFile } from '@nestjs/common';
import { z } from 'zod';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { EVERYTHING, type Scope } from '../kernel/scope.ts';
import { Clock } from '../kernel/time.ts';
import {
  Answers,
  AnswersWithFile,
  OpenToAll,
  Operation,
  OptionalToken,
  problemAnswer,
  type Authenticated,
} from '../platform/http/decorators.ts';
import { refusalFor } from '../kernel/findings/catalogue.ts';
import { Refusal } from '../kernel/refusal.ts';
import { cameFrom } from '../platform/http/remote-address.ts';
import { Metrics } from '../platform/metrics/metrics.ts';
import { AllowedRanges } from '../platform/outgoing/addresses.ts';
import { Readiness } from './readiness.ts';
import { resource } from '../platform/http/schemas.ts';
import { packageFile } from '../platform/files/package-file.ts';
import { VERSION } from '../platform/version.ts';

const alive = resource('Health', { status: z.literal('alive'), version: z.string() });
const ready = resource('Readiness', { status: z.literal('ready'), checked: z.array(z.string()) });

@Controller()
export class HealthController {
  private readonly scrapers: AllowedRanges;

  constructor(
    private readonly readiness: Readiness,
    private readonly metrics: Metrics,
    private readonly clock: Clock,
    @Inject(CONFIG) { access }: Config,
  ) {
    this.scrapers = new AllowedRanges(access.metricsAllow);
  }

  @Get('healthz')
  @Operation(
    'service.health',
    'Check that the process is alive',
    'Answers as long as the process runs, and names its version. Use it as a liveness probe, and in a load balancer.',
  )
  @OpenToAll()
  @Answers(200, 'The process is alive.', alive)
  healthz() {
    return { status: 'alive', version: VERSION };
  }

  @Get('readyz')
  @Operation(
    'service.readiness',
    'Check that Umpire is ready',
    'Tests the database, the queue, and that an alarm would arrive. The heartbeat gives the same answer.',
  )
  @OpenToAll()
  @Header('Cache-Control', 'no-store')
  @Answers(200, 'Everything works.', ready)
  @problemAnswer(503, 'Something does not work. The findings say what.')
  async readyz() {
    const failures = await this.readiness.failures();
    if (failures.length > 0) throw new Refusal('unavailable', 'not_ready', refusalFor('not_ready'), failures);
    return { status: 'ready', checked: this.readiness.names };
  }

  @Get('metrics')
  @Operation(
    'service.metrics',
    'Get Prometheus metrics',
    'Includes the vote state of every cluster that the caller may see.',
  )
  @OptionalToken('read')
  @AnswersWithFile(
    'Metrics in Prometheus’ text format: those of this process, and of the clusters that the token may see. Addresses in `UMPIRE_METRICS_ALLOW` need no token and get those of all clusters.',
    'text/plain',
  )
  async prometheus(@Req() request: Authenticated): Promise<StreamableFile> {
    const scope = this.visibleTo(request);
    if (scope?.kind === 'all') this.metrics.scrapedAt = this.clock.now();
    const parts = await this.metrics.parts(scope);
    return new StreamableFile(Readable.from(parts, { objectMode: false }), { type: this.metrics.contentType });
  }

  @Get('cli')
  @Operation(
    'service.cli',
    'Download the umpire command',
    'One file of the same version as the server. It runs on Node 26.',
  )
  @OpenToAll()
  @AnswersWithFile('The program. Make it executable.', 'text/javascript')
  async cli(): Promise<StreamableFile> {
    return new StreamableFile(await readFile(packageFile('dist/umpire.cjs')), {
      type: 'text/javascript',
      disposition: 'attachment; filename="umpire"',
    });
  }

  private visibleTo(request: Authenticated): Scope | null {
    return request.umpireCaller?.scope ?? (cameFrom(request, this.scrapers) ? EVERYTHING : null);
  }
}

import { Body, Controller, Get, Header, Post, Res } from '@nestjs/common';
import type { Response } from 'express';
import type { Caller } from '../kernel/caller.ts';
import { Answers, MayAlsoAnswer, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { appliedFleetSchema, exportedFleetSchema, fleetToApply, type FleetToApply } from './fleet-file.schema.ts';
import { FleetFiles } from './fleet-files.ts';

@Controller('v1/fleet')
export class FleetFileController {
  constructor(private readonly files: FleetFiles) {}

  @Post('apply')
  @Operation(
    'fleet.apply',
    'Make the records match a fleet file',
    'Adds and changes records, but deletes only the schedules that the file replaces. It changes no host, but lists the jobs for that. ' +
      'Except in a dry run, each change also needs the scope of its own route. If one fails, the earlier ones stay, and repeating the request continues there.',
  )
  @Requires('read')
  @Answers(200, 'The changes.', appliedFleetSchema)
  @MayAlsoAnswer(
    202,
    'The first changes. Send the request again, but not with the same Idempotency-Key.',
    appliedFleetSchema,
  )
  async apply(
    @TheCaller() caller: Caller,
    @Body({ schema: fleetToApply }) body: FleetToApply,
    @Res({ passthrough: true }) response: Response,
  ) {
    const applied = await this.files.apply(caller, body);
    if (applied.remaining > 0) response.status(202);
    return applied;
  }

  @Get('export')
  @Operation(
    'fleet.export',
    'Get the fleet as a file',
    'Applying it changes nothing. It has no private keys and no URLs of webhooks. Webhooks are listed only with the scope `admin`, and report schedules with `report`.',
  )
  @Requires('read')
  @Answers(200, 'What `fleet.apply` takes as `fleet`.', exportedFleetSchema)
  @Header('Cache-Control', 'no-store')
  async export(@TheCaller() caller: Caller) {
    return this.files.export(caller);
  }
}

import { Controller, Get, Post } from '@nestjs/common';
import { Answers, Id, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { type Caller } from '../kernel/caller.ts';
import { ConformanceChecks } from './conformance-checks.ts';
import { conformanceSchema, presentConformance } from './conformance.schema.ts';

@Controller('v1')
export class ConformanceController {
  constructor(private readonly checks: ConformanceChecks) {}

  @Get('arbiters/:id/conformance')
  @Operation('conformance.ofArbiter', 'Get the conformance of an arbiter', 'Each failed check says how to fix it.')
  @Requires('read')
  @Answers(200, 'The last result of each check of an arbiter and its qnetds.', conformanceSchema)
  async ofArbiter(@TheCaller() caller: Caller, @Id() id: string) {
    return presentConformance(await this.checks.latest(caller, { kind: 'arbiter', id }));
  }

  @Post('arbiters/:id/conformance')
  @Operation(
    'conformance.checkArbiter',
    'Check an arbiter now',
    'Use it to confirm a fix without waiting for the next scheduled check.',
  )
  @Requires('operate')
  @Answers(200, 'Checks the arbiter now. Changes nothing on any host.', conformanceSchema)
  async lookAtArbiter(@TheCaller() caller: Caller, @Id() id: string) {
    return presentConformance(await this.checks.checkNow(caller, { kind: 'arbiter', id }));
  }

  @Get('clusters/:id/conformance')
  @Operation('conformance.ofCluster', 'Get the conformance of a cluster', 'Each failed check says how to fix it.')
  @Requires('read')
  @Answers(200, 'The last result of each check of a cluster’s nodes and the qnetd that serves it.', conformanceSchema)
  async ofCluster(@TheCaller() caller: Caller, @Id() id: string) {
    return presentConformance(await this.checks.latest(caller, { kind: 'cluster', id }));
  }

  @Post('clusters/:id/conformance')
  @Operation(
    'conformance.checkCluster',
    'Check a cluster now',
    'Use it to confirm a fix without waiting for the next scheduled check.',
  )
  @Requires('operate')
  @Answers(200, 'Checks the nodes now; qnetd is shown as last checked. Changes nothing on any host.', conformanceSchema)
  async lookAtCluster(@TheCaller() caller: Caller, @Id() id: string) {
    return presentConformance(await this.checks.checkNow(caller, { kind: 'cluster', id }));
  }
}

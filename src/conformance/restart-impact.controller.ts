import { Controller, Get } from '@nestjs/common';
import { RefusedClients } from '../certificates/refused-clients.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import type { Caller } from '../kernel/caller.ts';
import { Database } from '../platform/database/database.ts';
import { Answers, Id, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { ArbiterRisk } from '../votes/serve/risk/arbiter-risk.ts';
import { presentRestartImpact, restartImpactSchema } from '../votes/serve/risk/risk.schema.ts';
import { ConformanceStore } from './conformance.store.ts';
import { refusalsIn, withObstacles } from './restart-obstacles.ts';

/** The votes say who needs qnetd during a restart, and the checks and certificates whether the vote would return after it. */
@Controller('v1/arbiters/:id')
export class RestartImpactController {
  constructor(
    private readonly database: Database,
    private readonly risk: ArbiterRisk,
    private readonly results: ConformanceStore,
    private readonly clusters: ClustersStore,
    private readonly refused: RefusedClients,
  ) {}

  @Get('restart-impact')
  @Operation(
    'arbiters.restartImpact',
    'Ask whether an arbiter may be restarted',
    'Check this before each reboot. A cluster whose state is unknown counts as unsafe.',
  )
  @Requires('read')
  @Answers(200, 'Which clusters would lose quorum if qnetd stopped now.', restartImpactSchema)
  async impact(@TheCaller() caller: Caller, @Id() id: string) {
    const impact = await this.risk.restartImpact(caller, id);
    const session = this.database.read;
    const failing = await this.results.failingOn(session, caller.scope, id);
    const ids = impact.instances.flatMap(({ clusters }) => clusters.flatMap(({ clusterId }) => clusterId ?? []));
    const clusters = await this.clusters.findAll(session, caller.scope, ids);
    const refusals = refusalsIn(clusters, await this.refused.of(session, clusters));
    return presentRestartImpact(withObstacles(impact, failing, refusals));
  }
}

import { Body, Controller, Delete, Param, Post, Res } from '@nestjs/common';
import type { Response } from 'express';
import { approvalSchema, presentApproval } from '../access/approvals/approvals.schema.ts';
import { nodeParams } from '../inventory/clusters/clusters.schema.ts';
import type { NodePath } from '../inventory/clusters/nodes.ts';
import type { Caller } from '../kernel/caller.ts';
import { Clock } from '../kernel/time.ts';
import { Answers, Id, IfMatch, MayAlsoAnswer, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { DeleteNode } from './delete-node.ts';
import {
  forgetArbiter,
  forgetCluster,
  removalSchema,
  removeCluster,
  type ForgetOptions,
  type ForgetRequest,
  type RemoveOptions,
} from './forget.schema.ts';
import { Forget } from './forget.ts';
import { RemoveCluster } from './remove-cluster.ts';

@Controller('v1')
export class ForgetController {
  constructor(
    private readonly forget: Forget,
    private readonly deleteNode: DeleteNode,
    private readonly removal: RemoveCluster,
    private readonly clock: Clock,
  ) {}

  @Post('clusters/:id/removal')
  @Operation(
    'clusters.remove',
    'Remove a cluster, and the SSH key from its nodes',
    'Off-board it first. For a cluster that no longer exists, use `clusters.forget`.',
  )
  @Requires('operate')
  @Answers(
    200,
    'The cluster was deleted, unless this is a dry run. The findings say what stays on its nodes.',
    removalSchema,
  )
  removeCluster(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @Body({ schema: removeCluster.optional() }) options: RemoveOptions | undefined,
  ) {
    return this.removal.run(caller, id, options);
  }

  @Post('clusters/:id/forget')
  @Operation(
    'clusters.forget',
    'Forget a cluster that no longer exists',
    'For a cluster that cannot be off-boarded, for example because it was reinstalled.',
  )
  @Requires('operate')
  @Answers(200, 'The cluster was removed from the records, unless this is a dry run.', removalSchema)
  @MayAlsoAnswer(201, 'A second person must approve; nothing was changed yet.', approvalSchema)
  cluster(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @Body({ schema: forgetCluster.optional() }) options: ForgetOptions | undefined,
    @Res({ passthrough: true }) response: Response,
  ) {
    return this.answer(caller, { ...options, about: 'cluster', id }, response);
  }

  @Post('arbiters/:id/forget')
  @Operation('arbiters.forget', 'Forget an arbiter that no longer exists', 'For a host whose qnetds cannot be retired.')
  @Requires('admin')
  @Answers(200, 'The arbiter was removed from the records, unless this is a dry run.', removalSchema)
  @MayAlsoAnswer(201, 'A second person must approve; nothing was changed yet.', approvalSchema)
  arbiter(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @Body({ schema: forgetArbiter.optional() }) options: ForgetOptions | undefined,
    @Res({ passthrough: true }) response: Response,
  ) {
    return this.answer(caller, { ...options, about: 'arbiter', id }, response);
  }

  @Delete('arbiters/:id')
  @Operation(
    'arbiters.delete',
    'Delete an arbiter',
    'Refused while it has clusters, a running qnetd, a standby or invitations. For a host that is gone, use `arbiters.forget`.',
  )
  @Requires('admin')
  @Answers(204, 'The arbiter was deleted here. The host was not changed.')
  async removeArbiter(@TheCaller() caller: Caller, @Id() id: string, @IfMatch() ifMatch: string | undefined) {
    await this.forget.deleteArbiter(caller, id, ifMatch);
  }

  @Delete('clusters/:id/nodes/:nodeId')
  @Operation(
    'clusters.deleteNode',
    'Delete a node from the record',
    'For a node that has left the cluster. Takes the ETag of the cluster.',
  )
  @Requires('operate')
  @Answers(200, 'The node was deleted here. No node was changed.', removalSchema)
  removeNode(
    @TheCaller() caller: Caller,
    @Param({ schema: nodeParams }) path: NodePath,
    @IfMatch() ifMatch: string | undefined,
  ) {
    return this.deleteNode.run(caller, path, ifMatch);
  }

  private async answer(caller: Caller, request: ForgetRequest, response: Response) {
    const outcome = await this.forget.run(caller, request);
    if ('allowed' in outcome) return outcome;
    response.status(201).setHeader('Location', `/v1/approvals/${outcome.id}`);
    return presentApproval(caller.scope, outcome, this.clock.now());
  }
}

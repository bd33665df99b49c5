import { Injectable } from '@nestjs/common';
import type { JobKind, PlanRequest } from '../../engine/job-kind.ts';
import { clusterRotationSteps } from './rotate-cluster.ts';
import { rotateOptions, type RotateOptions } from './rotate-options.ts';
import { planServerRotation } from './rotate-server.ts';
import { refusal, type Plan } from '../../rules/jobs/plan.ts';
import { decideRotation } from './rules/decide.ts';
import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import { Clock } from '../../../kernel/time.ts';
import { ConnectedClients } from '../../steps/qnetd/connected-clients.ts';
import { Database } from '../../../platform/database/database.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import type { ClusterWithNodes } from '../../../inventory/clusters/clusters.store.ts';
import { namedNode } from '../../../inventory/clusters/rules/named-node.ts';
import { probeCluster } from '../../engine/hosts/probe-hosts.ts';

@Injectable()
export class Rotate implements JobKind<RotateOptions> {
  readonly name = 'rotate';
  readonly description = 'Replaces the keys and certificates of a cluster’s nodes, or of an arbiter’s qnetd.';
  readonly about = 'either';
  readonly changes = true;
  readonly options = rotateOptions;

  constructor(
    private readonly database: Database,
    private readonly certificates: CertificatesStore,
    private readonly clients: ConnectedClients,
    private readonly clock: Clock,
  ) {}

  withNodeIds(cluster: ClusterWithNodes, given: RotateOptions): RotateOptions {
    const skipNodes = given.skipNodes?.map((text) => namedNode(cluster, text, 'options.skipNodes').id);
    return skipNodes ? { ...given, skipNodes } : given;
  }

  async plan(request: PlanRequest<RotateOptions>): Promise<Plan> {
    const { cluster } = request.target;
    if (!cluster) return planServerRotation(request, this.clients, this.clock);
    const situation = { ...(await probeCluster(request, cluster, this.clock)), proof: request.options.proof };
    const { decision, findings, quorum } = decideRotation(situation);
    if (!decision) return refusal(findings, quorum);
    const installed = await this.certificates.installedOf(this.database.read, EVERYTHING, cluster.id);
    return { steps: clusterRotationSteps(request, cluster, decision, installed), findings, quorum };
  }
}

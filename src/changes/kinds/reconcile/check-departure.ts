import { Injectable } from '@nestjs/common';
import { isLeftBehind } from '../../../inventory/arbiters/rules/dependency.ts';
import { awaitsNewHost } from '../../../inventory/arbiters/rules/former-host.ts';
import type { Cluster } from '../../../inventory/clusters/cluster.entity.ts';
import type { Finding } from '../../../kernel/finding.ts';
import { Clock } from '../../../kernel/time.ts';
import type { Destination } from '../../engine/job-kind.ts';
import { departureFindings, type ServingHost } from '../../steps/former-hosts/rules/departure.ts';
import { qnetdArguments } from '../../steps/former-hosts/rules/needs.ts';
import { ServerCertificates } from '../../steps/former-hosts/server-certificates.ts';
import { voteAddressOf } from '../../../inventory/arbiters/rules/vote-address.ts';

/** Checks that the nodes of a cluster can be made to tell the former hosts of its instance from the present one. */
@Injectable()
export class CheckDeparture {
  constructor(
    private readonly servers: ServerCertificates,
    private readonly clock: Clock,
  ) {}

  async run(cluster: Cluster, { arbiter, instance }: Destination, oldHostIsOff: boolean): Promise<Finding[]> {
    const left = cluster.dependencies.filter((dependency) => isLeftBehind(dependency, instance.id));
    if (left.length === 0) return [];
    return departureFindings({
      cluster: cluster.name,
      qnetd: qnetdArguments(arbiter.address, instance.customerId),
      from: await Promise.all(left.map(({ address, certificateId }) => this.hostWith(address, certificateId))),
      to: awaitsNewHost(instance) ? null : await this.hostWith(voteAddressOf(arbiter), instance.serverCertificateId),
      oldHostIsOff,
      now: this.clock.now(),
    });
  }

  private async hostWith(address: string, certificateId: string | null): Promise<ServingHost> {
    const [certificate] = await this.servers.withIds([certificateId]);
    return { address, notBefore: certificate?.notBefore ?? null, notAfter: certificate?.notAfter ?? null };
  }
}

import { Injectable } from '@nestjs/common';
import { AuthorizedKeys } from '../changes/steps/access/authorized-keys.ts';
import { HostsStore } from '../inventory/hosts/hosts.store.ts';
import { keysOf } from '../changes/steps/access/rules/keys-on-node.ts';
import { SCRIPTS } from '../corosync/scripts.ts';
import type { Node } from '../inventory/clusters/cluster.entity.ts';
import type { ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { subjectOf } from '../inventory/clusters/rules/node-subject.ts';
import type { HostSession } from '../inventory/hosts/host-session.ts';
import { Installation } from '../inventory/hosts/installation.ts';
import { findAccess } from '../inventory/hosts/read-access.ts';
import { CheckPermits } from '../inventory/permits/check-permits.ts';
import type { Restriction } from '../inventory/permits/rules/restriction.ts';
import { clusterJob } from '../kernel/findings/actions.ts';
import { Database } from '../platform/database/database.ts';
import { runChecks, type CheckedNow, type Probed } from './rules/check.ts';
import { RESTRICTION_CHECKS, type RestrictionSeen } from './rules/restriction-checks.ts';

/** Checks whether the nodes of a restricted cluster still are. Changes nothing. */
@Injectable()
export class CheckRestriction {
  constructor(
    private readonly database: Database,
    private readonly authorized: AuthorizedKeys,
    private readonly hosts: HostsStore,
    private readonly permits: CheckPermits,
    private readonly installation: Installation,
  ) {}

  async run(cluster: ClusterWithNodes, to: (node: Node) => HostSession): Promise<CheckedNow[]> {
    const { nodes, restriction } = cluster;
    if (!restriction) return [];
    const unsigned = await this.permits.signature([cluster], [SCRIPTS.lookAccess]);
    const check = async (node: Node) => {
      const probed = unsigned ? { unreachable: unsigned } : await this.read(node, restriction, to(node));
      return runChecks(RESTRICTION_CHECKS, subjectOf(node, nodes), probed);
    };
    return (await Promise.all(nodes.map(check))).flat();
  }

  private async read(node: Node, recorded: Restriction, session: HostSession): Promise<Probed<RestrictionSeen>> {
    const found = await findAccess(session);
    if (!('facts' in found)) return found;
    return {
      seen: {
        facts: found.facts,
        recorded,
        installation: await this.installation.id(),
        ownKeys: keysOf(await this.authorized.credentialOf(node)),
        heldKeys: await this.hosts.heldAmong(this.database.read, found.facts.lines ?? []),
        repair: clusterJob('restrict', node.clusterId),
      },
    };
  }
}

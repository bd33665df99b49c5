import { Injectable } from '@nestjs/common';
import { AuthorizedKeys } from '../changes/steps/access/authorized-keys.ts';
import { HostsStore } from '../inventory/hosts/hosts.store.ts';
import { keysOf } from '../changes/steps/access/rules/keys-on-node.ts';
import { SCRIPTS, UMPIRE_GATE } from '../corosync/scripts.ts';
import type { Node } from '../inventory/clusters/cluster.entity.ts';
import type { ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { subjectOf } from '../inventory/clusters/rules/node-subject.ts';
import type { HostSession } from '../inventory/hosts/host-session.ts';
import { Installation } from '../inventory/hosts/installation.ts';
import { findAccess } from '../inventory/hosts/read-access.ts';
import { CheckPermits } from '../inventory/permits/check-permits.ts';
import { Permits } from '../inventory/permits/permits.ts';
import { clusterJob } from '../kernel/findings/actions.ts';
import { Database } from '../platform/database/database.ts';
import { runChecks, type CheckedNow, type Probed } from './rules/check.ts';
import {
  REFUSED_CHECK,
  RESTRICTION_CHECKS,
  type RestrictionOnRecord,
  type RestrictionSeen,
} from './rules/restriction-checks.ts';

/** Checks whether the nodes of a restricted cluster still are. Changes nothing. */
@Injectable()
export class CheckRestriction {
  constructor(
    private readonly database: Database,
    private readonly authorized: AuthorizedKeys,
    private readonly hosts: HostsStore,
    private readonly checkPermits: CheckPermits,
    private readonly permits: Permits,
    private readonly installation: Installation,
  ) {}

  async run(cluster: ClusterWithNodes, to: (node: Node) => HostSession): Promise<CheckedNow[]> {
    const { nodes, restriction } = cluster;
    if (!restriction) return [];
    const unsigned = await this.checkPermits.signature([cluster], [SCRIPTS.lookAccess]);
    const ofCluster = {
      recorded: restriction,
      signers: await this.permits.signers(),
      permitIssuedAt: (await this.permits.routine())?.issuedAt,
      isGateOutdated: restriction.gate !== UMPIRE_GATE.sha256,
      repair: clusterJob('restrict', cluster.id),
    };
    const check = async (node: Node): Promise<readonly CheckedNow[]> => {
      const onRecord = { ...ofCluster, subject: subjectOf(node, nodes) };
      const probed = unsigned ? { unreachable: unsigned } : await this.read(node, onRecord, to(node));
      const checked = runChecks(RESTRICTION_CHECKS, onRecord.subject, probed);
      if (unsigned || 'seen' in probed || probed.unreachable.code !== 'signature_needed') return checked;
      const refused = runChecks([REFUSED_CHECK], onRecord.subject, { seen: onRecord });
      return checked.flatMap((one) => (one.code === REFUSED_CHECK.code ? refused : one));
    };
    return (await Promise.all(nodes.map(check))).flat();
  }

  private async read(
    node: Node,
    onRecord: RestrictionOnRecord,
    session: HostSession,
  ): Promise<Probed<RestrictionSeen>> {
    const found = await findAccess(session);
    if (!('facts' in found)) return found;
    return {
      seen: {
        ...onRecord,
        facts: found.facts,
        installation: await this.installation.id(),
        ownKeys: keysOf(await this.authorized.credentialOf(node)),
        heldKeys: await this.hosts.heldAmong(this.database.read, found.facts.lines ?? []),
      },
    };
  }
}

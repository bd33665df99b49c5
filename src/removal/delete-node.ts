import { Injectable } from '@nestjs/common';
import { Departure } from '../changes/steps/access/departure.ts';
import { Nodes, type NodePath } from '../inventory/clusters/nodes.ts';
import type { Caller } from '../kernel/caller.ts';
import { onFormerNode } from '../kernel/guarded-commands.ts';
import { conflict } from '../kernel/refusal.ts';
import { Database } from '../platform/database/database.ts';
import { ConnectedNodes } from '../renewal/connected-nodes.ts';
import type { RemovalReport } from './forget.schema.ts';
import { ForgetStore } from './forget.store.ts';
import { RefuseCertificates } from './refuse-certificates.ts';
import { leftOnNode } from './rules/consequences.ts';
import { SightingsStore } from '../certificates/sightings.store.ts';

/** Removes one node from the records, and revokes its certificates. */
@Injectable()
export class DeleteNode {
  constructor(
    private readonly database: Database,
    private readonly nodes: Nodes,
    private readonly store: ForgetStore,
    private readonly sightings: SightingsStore,
    private readonly connected: ConnectedNodes,
    private readonly certificates: RefuseCertificates,
    private readonly departure: Departure,
  ) {}

  /** @throws a refusal: 409 `still_voting` if its device is connected, because it would lose the vote at its next handshake */
  async run(caller: Caller, path: NodePath, ifMatch: string | undefined): Promise<RemovalReport> {
    const { cluster, node } = await this.nodes.find(caller, path, ifMatch);
    if ((await this.connected.of(cluster)).get(node.id)) throw conflict('still_voting', { address: node.address });
    const command = await this.departure.commandFor(node);
    const left = leftOnNode(cluster, node, command && onFormerNode(node.machineId, command));
    const certificateIds = await this.database.write(async (tx) => {
      await this.nodes.remove(tx, caller.actor, cluster, node);
      await this.sightings.forgetHost(tx, node.id);
      const certificates = await this.store.certificates(tx, { clusterId: cluster.id, nodeId: node.id });
      for (const certificate of certificates) await this.certificates.order(tx, caller.actor, certificate);
      return certificates.map(({ id }) => id);
    });
    void this.certificates.wake();
    return { allowed: true, clusterIds: [], certificateIds, findings: [left] };
  }
}

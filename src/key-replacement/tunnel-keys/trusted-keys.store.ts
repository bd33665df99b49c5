import { Injectable } from '@nestjs/common';
import { IsNull, MoreThan, Not } from 'typeorm';
import { Node } from '../../inventory/clusters/cluster.entity.ts';
import { InvitationLine, Tunnel } from '../../inventory/tunnels/tunnel.entity.ts';
import type { Instant } from '../../kernel/time.ts';
import type { Session, Transaction } from '../../platform/database/database.ts';
import { entityRows, rowWhere, updateRow } from '../../platform/database/rows.ts';

const WITHOUT_NEXT = `trusted_keys IS NULL OR trusted_keys <> 'current-and-next'`;

export interface OpenInvitation {
  readonly id: string;
  readonly customerId: string;
  readonly expiresAt: Instant;
}

/** Which keys of the tunnel server each node and each invitation trusts, and where each node calls it. */
@Injectable()
export class TrustedKeysStore {
  /** The tunnels whose nodes do not trust exactly the keys that the server has, oldest first. */
  outdated(session: Session, hasNextKeys: boolean): Promise<Tunnel[]> {
    const where = hasNextKeys ? WITHOUT_NEXT : 'trusted_keys IS NOT NULL';
    return entityRows(session, Tunnel, `WHERE ${where} ORDER BY id`, []);
  }

  /** The tunnels that are not known to call this address, oldest first. */
  notCalling(session: Session, address: string): Promise<Tunnel[]> {
    return entityRows(session, Tunnel, 'WHERE called_address IS NULL OR called_address <> ? ORDER BY id', [address]);
  }

  /** Their unused lines trust only the key that was in use when they were made. */
  async openInvitations(session: Session, now: Instant): Promise<OpenInvitation[]> {
    const where = { tunnelId: IsNull(), isRevoked: false, expiresAt: MoreThan(now) };
    const lines = await session.manager.find(InvitationLine, { where, order: { invitationId: 'ASC' } });
    const byId = new Map(lines.map((line) => [line.invitationId, line]));
    return [...byId].map(([id, { customerId, expiresAt }]) => ({ id, customerId, expiresAt }));
  }

  nodeBehind(session: Session, tunnelId: string): Promise<Node | null> {
    return rowWhere(session, Node, { via: tunnelId });
  }

  /** Next keys that `lost-key reset` has dropped must not count for those that are created now. */
  async forgetNextKeys(tx: Transaction): Promise<void> {
    await updateRow(tx, Tunnel, { trustedKeys: 'current-and-next' }, { trustedKeys: 'former-and-current' });
  }

  /** The current keys become former ones, and the next keys the current ones. */
  async switchKeys(tx: Transaction): Promise<void> {
    await updateRow(tx, Tunnel, { trustedKeys: IsNull() }, { trustedKeys: 'former' });
    await updateRow(tx, Tunnel, { trustedKeys: 'former-and-current' }, { trustedKeys: 'former' });
    await updateRow(tx, Tunnel, { trustedKeys: 'current-and-next' }, { trustedKeys: 'former-and-current' });
  }

  clearFailures(tx: Transaction): Promise<void> {
    return updateRow(tx, Tunnel, { keyFailure: Not(IsNull()) }, { keyFailure: null });
  }
}

import { Injectable, type OnModuleInit } from '@nestjs/common';
import { RevocationHooks } from '../../access/revocation-hooks.ts';
import { AuditStore } from '../../audit/audit.store.ts';
import type { Actor } from '../../kernel/actor.ts';
import { Clock } from '../../kernel/time.ts';
import type { Transaction } from '../../platform/database/database.ts';
import { InvitationsStore, type LinesToRevoke } from './invitations.store.ts';

type Reason = 'requested' | 'replaced' | 'onboarding deleted' | 'token revoked' | 'tunnel keys replaced';

/** Once the transaction has committed, no host enrols with these lines. Those that have done so keep their tunnels. */
@Injectable()
export class RevokeInvitations implements OnModuleInit {
  constructor(
    private readonly store: InvitationsStore,
    private readonly hooks: RevocationHooks,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  onModuleInit(): void {
    this.hooks.add(async (tx, actor, tokenId) => {
      await this.store.holdLinesOfToken(tx, tokenId);
      await this.run(tx, actor, { tokenId }, 'token revoked');
    });
  }

  /** Leaves out the invitations that have expired or were revoked before. */
  async run(tx: Transaction, actor: Actor, which: LinesToRevoke, reason: Reason): Promise<void> {
    const lines = await this.store.revokeLines(tx, which, this.clock.now());
    for (const [invitationId, customerId] of new Map(lines.map((line) => [line.invitationId, line.customerId])))
      await this.audit.record(tx, actor, customerId, { kind: 'invitation.revoked', data: { invitationId, reason } });
  }
}

import type { Finding } from '../../../kernel/finding.ts';
import type { Instant } from '../../../kernel/time.ts';

/** What the rules about alerts, guests and reports need to know of a reboot lock. */
export interface KnownLock {
  readonly id: string;
  readonly customerId: string;
  readonly clusterId: string;
  readonly nodeId: string;
  readonly nodeName: string;
  readonly state: string;
  readonly askedBy: { readonly actor: { readonly tokenId: string }; readonly customerId: string | null };
  readonly owner: string | null;
  readonly drain: { readonly stopped: readonly { readonly id: number }[] } | null;
  readonly failure: readonly Finding[];
  readonly findings: readonly Finding[];
  readonly isBroken: boolean;
  readonly createdAt: Instant;
  readonly grantedAt: Instant | null;
  readonly dueAt: Instant;
  readonly endedAt: Instant | null;
}

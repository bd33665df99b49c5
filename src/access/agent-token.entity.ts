import { count, flag, id, instant, table, word, type Row } from '../platform/database/table.ts';

/** The token of the agent on one node. It can only submit reports of that node. */
export const AgentToken = table('agent_tokens', {
  id: id().primary(),
  /** A node has one agent. */
  nodeId: id().indexed({ unique: true }),
  clusterId: id().indexed(),
  customerId: id(),
  /** SHA-256 of the whole token, as for other tokens. */
  secretHash: word().indexed({ unique: true }),
  /** The highest sequence number of an accepted report; 0 before the first. */
  sequence: count(),
  /** When that report was received, by the service's clock. */
  reportedAt: instant().nullable(),
  /** Since a restore, until a person keeps it. */
  isSuspended: flag().default(false),
  createdAt: instant(),
});
export type AgentToken = Row<typeof AgentToken>;

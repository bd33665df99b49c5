import { z } from 'zod';
import { APPROVAL_TOPICS, type ApprovalTopic } from '../../kernel/approval.ts';

/** Limits on access. */
export interface AccessConfig {
  /** How many requests per minute each token may send to one process. */
  readonly requestsPerMinute: number;
  /** How many different wrong tokens within five minutes lock out an address. */
  readonly lockAfter: number;
  /** Proxies whose `X-Forwarded-For` is trusted, as CIDR ranges. */
  readonly trustProxy: readonly string[];
  /** Who may read the metrics of the whole fleet without a token, as CIDR ranges. */
  readonly metricsAllow: readonly string[];
  /** What needs a second person's approval for every customer. */
  readonly requireApproval: readonly ApprovalTopic[];
}

/** What needs a second person's approval, separated by commas. */
export const approvalTopics = z.string().transform((text, context): readonly ApprovalTopic[] => {
  const named = text.split(',').map((topic) => topic.trim());
  const known = APPROVAL_TOPICS.filter((topic) => named.includes(topic));
  if (known.length === named.length) return known;
  context.addIssue({ code: 'custom', message: `must be a comma-separated list of ${APPROVAL_TOPICS.join(', ')}` });
  return z.NEVER;
});

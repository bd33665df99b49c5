import type { Instant } from '../../../kernel/time.ts';

export const INVITATION_STATES = ['open', 'used', 'expired', 'revoked'] as const;
export type InvitationState = (typeof INVITATION_STATES)[number];

interface Line {
  readonly tunnelId: string | null;
  /** null unless it is reusable. */
  readonly hostLimit: number | null;
  readonly hostCount: number;
  readonly isRevoked: boolean;
  readonly expiresAt: Instant;
}

const usesLeft = ({ tunnelId, hostLimit, hostCount }: Line): number =>
  hostLimit === null ? Number(tunnelId === null) : hostLimit - hostCount;

/** How many further hosts could enrol with these lines. */
export const countUnused = (lines: readonly Line[], now: Instant): number =>
  lines
    .filter(({ isRevoked, expiresAt }) => !isRevoked && now < expiresAt)
    .reduce((sum, line) => sum + usesLeft(line), 0);

export const stateOfInvitation = (lines: readonly Line[], now: Instant): InvitationState => {
  if (lines.some(({ isRevoked }) => isRevoked)) return 'revoked';
  if (lines.every((line) => usesLeft(line) === 0)) return 'used';
  return countUnused(lines, now) > 0 ? 'open' : 'expired';
};

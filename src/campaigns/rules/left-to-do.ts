import { warning, type Finding } from '../../kernel/finding.ts';
import type { CampaignKind, CampaignState } from './campaign.ts';

interface Ended {
  readonly id: string;
  readonly kind: CampaignKind;
  readonly state: CampaignState;
}

/**
 * What a campaign that is done has left unchanged. A rollover leaves nothing, because each phase waits for every cluster. A rebuild is
 * not resumed after its end: what its user said about the old host may no longer be true.
 */
export const leftToDo = ({ id, kind, state }: Ended, skipped: number): Finding | null =>
  state === 'done' && kind !== 'ca-rollover' && skipped > 0
    ? warning('campaign_incomplete', id, { skipped, canResume: kind !== 'rebuild' })
    : null;

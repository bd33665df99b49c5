import { DAY_MS, type Instant } from '../../kernel/time.ts';

/** A problem that returns this soon reopens its ticket. A later one gets a new ticket. */
const REOPENS_WITHIN_MS = 7 * DAY_MS;

export const mayReopen = (closedAt: Instant, now: Instant): boolean => now - closedAt <= REOPENS_WITHIN_MS;

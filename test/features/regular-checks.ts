import { vi } from 'vitest';
import { WatchVotes } from '../../src/votes/watch-votes.ts';
import { Watchers } from '../../src/votes/watchers/watchers.ts';

/**
 * Keeps services that start afterwards from reading hosts on a schedule, which would replace the states that a test has stored.
 * On PostgreSQL a process also reads an arbiter as soon as it has the lease for it.
 */
export const disableRegularChecks = (): void => {
  vi.spyOn(WatchVotes.prototype, 'schedule').mockResolvedValue();
  vi.spyOn(Watchers.prototype, 'listen').mockReturnValue();
};

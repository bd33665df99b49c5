import { vi } from 'vitest';
import { LeaseKeeper } from '../../src/changes/engine/hosts/lease-keeper.ts';

/** The members with which a keeper measures real time. */
interface TimedKeeper extends Pick<LeaseKeeper, 'require'> {
  goodSince: number;
  untilExpiry(): NodeJS.Timeout | undefined;
}

const keepers = LeaseKeeper.prototype as unknown as TimedKeeper;
const { require: requireLease } = keepers;

/**
 * A runner gives its lease up after 15 s of real time without a renewal, and a busy machine can hold a test up for that long. Nothing
 * would then continue the job, because the stored lease never expires on a clock that stands still. `lease-keeper.spec.ts` tests that limit.
 */
export const endLeasesOnlyByTestClock = (): void => {
  vi.spyOn(keepers, 'untilExpiry').mockReturnValue(undefined);
  vi.spyOn(keepers, 'require').mockImplementation(function (this: TimedKeeper, session) {
    this.goodSince = performance.now();
    return requireLease.call(this, session);
  });
};

import { vi } from 'vitest';
import { DIRECT } from '../../../src/platform/ssh/route.ts';

/** Fake hosts have no qnetd, so the stand-ins of a proof find its port closed. Restore the mocks afterwards. */
export const closeVotePorts = (): void => {
  vi.spyOn(DIRECT, 'open').mockRejectedValue(Object.assign(new Error('refused'), { code: 'ECONNREFUSED' }));
};

import { describe, expect, it } from 'vitest';
import { sharedGuaranteesOf } from './conformance.ts';
import { findRedis } from './redis-server.ts';
import { inRedis } from './stores.ts';

const REDIS_MISSING = 'redis-server is not installed (Debian: apt install redis-server)';

describe('the queue in Redis', () => {
  if (findRedis() !== null) sharedGuaranteesOf(inRedis);
  else if (process.env['CI'] === undefined) it.skip(`skipped: ${REDIS_MISSING}`, () => undefined);
  else {
    it('is tested against a real server', () => {
      expect.fail(REDIS_MISSING);
    });
  }
});

import { describe, expect, it } from 'vitest';
import { take, type Bucket } from '../../../src/kernel/token-bucket.ts';
import { instant, plus, SECOND_MS } from '../../../src/kernel/time.ts';

const NOON = instant(Date.UTC(2026, 10, 22, 12));

/** Sends this many requests at once. @returns how many were allowed, and the bucket afterwards */
const burst = (bucket: Bucket | null, requests: number, at = NOON, perMinute = 60) => {
  let allowed = 0;
  let left = bucket;
  for (let request = 0; request < requests; request += 1) {
    const taken = take(left, perMinute, at);
    left = taken.bucket;
    if (taken.isAllowed) allowed += 1;
  }
  return { allowed, bucket: left };
};

describe('a bucket that refills in a minute', () => {
  it('allows a minute’s worth at once, and not one more', () => {
    expect(burst(null, 100).allowed).toBe(60);
  });

  it('refills evenly, up to its capacity', () => {
    const { bucket } = burst(null, 60);
    expect(burst(bucket, 100, plus(NOON, 10 * SECOND_MS)).allowed).toBe(10);
    expect(burst(bucket, 100, plus(NOON, 3_600 * SECOND_MS)).allowed).toBe(60);
  });

  it('predicts when the next request is allowed', () => {
    const { bucket } = burst(null, 60);
    const refused = take(bucket, 60, NOON);
    expect(refused).toMatchObject({ isAllowed: false, left: 0, retryAfterMs: 1_000 });
    expect(take(refused.bucket, 60, plus(NOON, refused.retryAfterMs)).isAllowed).toBe(true);
  });

  it('does not charge for refusals, so constant retries are served at the same rate', () => {
    let bucket = burst(null, 60).bucket;
    let allowed = 0;
    for (let ms = 100; ms <= 30_000; ms += 100) {
      const taken = take(bucket, 60, plus(NOON, ms));
      bucket = taken.bucket;
      if (taken.isAllowed) allowed += 1;
    }
    expect(allowed).toBeGreaterThanOrEqual(29);
    expect(allowed).toBeLessThanOrEqual(30);
  });

  it('gains nothing when the clock is set back', () => {
    const { bucket } = burst(null, 60);
    expect(take(bucket, 60, plus(NOON, -60 * SECOND_MS)).isAllowed).toBe(false);
  });
});

import { describe, expect, it } from 'vitest';
import { requireMatch, versionTag } from '../../../../src/kernel/expected-version.ts';
import { problemOf } from '../../../../src/platform/http/problem-of.ts';

const statusOf = (ifMatch: string | undefined, version: number): number => {
  try {
    requireMatch(ifMatch, version);
    return 200;
  } catch (thrown) {
    return problemOf(thrown)?.status ?? 500;
  }
};

describe('a change is made on the version that was read', () => {
  it('the ETag is the version in the format of RFC 9110', () => {
    expect(versionTag(7)).toBe('"7"');
  });

  it.each([
    ['"7"', 200],
    ['W/"7"', 200],
    ['"6", "7"', 200],
    ['*', 200],
    ['"6"', 412],
    ['7', 200],
    ['6', 412],
    ['"77"', 412],
    ['', 412],
    [undefined, 428],
  ])('If-Match %s on version 7 gives %i', (ifMatch, status) => {
    expect(statusOf(ifMatch, 7)).toBe(status);
  });
});

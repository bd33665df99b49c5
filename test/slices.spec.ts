import { describe, expect, it } from 'vitest';
import { QUICK, SUITES, suitesInSlice } from './e2e/worlds/all.ts';
import { SLICES } from './runner/slice.ts';

const EACH_SLICE = Array.from({ length: SLICES }, (_, index) => suitesInSlice(index + 1));

describe('the slices of the end-to-end suites', () => {
  it('together have every suite', () => {
    expect(new Set(EACH_SLICE.flat())).toEqual(new Set(SUITES));
  });

  it('each have the suites of CI, the Debian package, and the upgrade from the latest release', () => {
    for (const suites of EACH_SLICE)
      expect(suites).toEqual(expect.arrayContaining([...QUICK, 'apt-debian-13', 'upgrade-from-1.1']));
  });
});

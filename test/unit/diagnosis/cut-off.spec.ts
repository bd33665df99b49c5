import { describe, expect, it } from 'vitest';
import { isCutOff } from '../../../src/diagnosis/rules/access.ts';

describe('Umpire’s own network', () => {
  it.each([
    [10, 0, true],
    [6, 4, false],
    [299, 1, true],
  ])('with %i silent and %i answering clusters is blamed: %s', (silentClusters, answeringClusters, isBlamed) => {
    const fleet = {
      clusters: silentClusters + answeringClusters,
      knownClusters: 0,
      silentClusters,
      silentCustomers: silentClusters,
      withoutTunnel: 0,
      votedWithoutTunnel: 0,
      answeringClusters,
      answeringArbiters: 0,
    };
    expect(isCutOff(fleet)).toBe(isBlamed);
  });
});

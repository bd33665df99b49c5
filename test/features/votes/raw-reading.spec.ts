import { describe, expect, it } from 'vitest';
import { rawOf, textOf, type RawReading } from '../../../src/votes/store/raw-reading.ts';

const lookOf = (clusters: number): RawReading => {
  const stdout = Array.from(
    { length: clusters },
    (_, index) => `Cluster "büro-${index}":\n    Algorithm:\t\tLMS\n`,
  ).join('');
  return { tools: { clients: { exitCode: 0, stdout, stderr: '' } } };
};

describe('a stored reading', () => {
  it.each([1, 1_000, 10_000])('is restored unchanged at any length: %d clusters', (clusters) => {
    expect(rawOf(textOf(lookOf(clusters)))).toEqual(lookOf(clusters));
  });

  it('is small even for a qnetd with thousands of clusters', () => {
    const look = lookOf(10_000);
    expect(textOf(look).length).toBeLessThan(JSON.stringify(look).length / 4);
  });

  it('of a node stays JSON, so that queries can find successful readings', () => {
    expect(textOf(lookOf(1))).toMatch(/^\{"tools":/);
  });
});

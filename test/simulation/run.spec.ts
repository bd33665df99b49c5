import { describe, expect, it } from 'vitest';
import { runSimulation as run } from './command.ts';

describe('The simulation', () => {
  it.each([
    [['--seed', 'one'], /--seed .* 'one' is invalid. It must be a whole number/],
    [['--seed', '1', '--kinds', 'line away,flood'], /There is no kind "flood". These can be played:\n {2}new address/],
    [[], /give --seed or --plan/],
    [['--plan', import.meta.filename], /"import .*" is no fault/],
  ])('refuses %j', (args, message) => {
    expect(run(...args)).toMatchObject({ status: 64, stderr: expect.stringMatching(message) });
  });

  it('repeats a seed exactly, in another process and after another seed', { tags: 'thorough' }, () => {
    const digestsOf = (...seeds: readonly string[]): string[] =>
      run('--kinds', 'node is reset=15,Umpire restarts', '--failing', '0.05', '--seed', ...seeds).stdout.match(
        /(?<=digest )\w+/g,
      ) ?? [];
    const [first, second] = digestsOf('1', '2');
    expect(second).not.toBe(first);
    expect(digestsOf('2')).toEqual([second]);
  });
});

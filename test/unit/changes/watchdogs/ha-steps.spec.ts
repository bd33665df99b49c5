import { expect, it, vi } from 'vitest';
import { StepFailure } from '../../../../src/changes/engine/step.ts';
import { armOnAll } from '../../../../src/changes/steps/watchdogs/watchdogs.ts';

vi.mock('node:timers/promises', () => ({ setTimeout: () => Promise.resolve() }));

const BUSY = new StepFailure({ code: 'change_in_progress', subject: 'a node' } as never);

/** Each host fails as often as it is told to. @returns how often each was asked */
const arm = async (failures: Record<string, number>) => {
  const asked = Object.fromEntries(Object.keys(failures).map((id) => [id, 0]));
  const hostOf = (id: string) => ({
    change: () => {
      asked[id] = (asked[id] ?? 0) + 1;
      return asked[id] > (failures[id] ?? 0) ? Promise.resolve('') : Promise.reject(BUSY);
    },
  });
  await armOnAll({ job: { id: 'job' }, input: { hostIds: Object.keys(failures) }, hostOf } as never);
  return asked;
};

it('asks each node once if all answer', async () => {
  expect(await arm({ one: 0, two: 0 })).toEqual({ one: 1, two: 1 });
});

it('asks again a node that has failed, so that it does not keep its timer', async () => {
  expect(await arm({ one: 0, two: 1 })).toEqual({ one: 1, two: 2 });
});

it('gives up on a node that keeps failing, because HA is armed', async () => {
  expect(await arm({ one: 0, two: Infinity })).toEqual({ one: 1, two: 3 });
});

it('fails if no node arms HA', async () => {
  await expect(arm({ one: Infinity, two: Infinity })).rejects.toBe(BUSY);
});

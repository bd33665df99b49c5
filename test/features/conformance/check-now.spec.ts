import { beforeAll, expect, it, vi } from 'vitest';
import { CheckArbiter } from '../../../src/conformance/check-arbiter.ts';
import { ConformanceChecks } from '../../../src/conformance/conformance-checks.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { startConformanceApp, unmetIn } from './conformance-app.ts';

const app = forAllTests(startConformanceApp);
beforeAll(async () => {
  await app.turn();
});

it('answers requests with one new check, and not with one that read the host before them', async () => {
  const check = app.umpire.app.get(CheckArbiter, { strict: false });
  const read = check.run.bind(check);
  const [hasRead, mayEnd] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const checks = vi.spyOn(check, 'run').mockImplementationOnce(async (...args) => {
    const checked = await read(...args);
    hasRead.resolve();
    await mayEnd.promise;
    return checked;
  });
  const requests = vi.spyOn(app.umpire.app.get(ConformanceChecks, { strict: false }), 'run');
  app.oldQnetd(true);
  const early = app.checkNow('arbiters');
  await hasRead.promise;
  app.oldQnetd(false);
  const late = Promise.all([app.checkNow('arbiters'), app.checkNow('arbiters')]);
  await expect.poll(() => requests.mock.calls.length).toBe(3);
  mayEnd.resolve();
  expect(unmetIn(await early)).not.toEqual([]);
  expect((await late).map(unmetIn)).toEqual([[], []]);
  expect(checks).toHaveBeenCalledTimes(2);
});

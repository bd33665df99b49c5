/** @module-tag thorough */
import { afterEach, describe, expect, it } from 'vitest';
import { StepWatch } from '../../../src/changes/engine/run/step-watch.ts';
import { StepFailure } from '../../../src/changes/engine/step.ts';
import { anyError } from '../../unit/any-finding.ts';
import { REQUESTED_KINDS, requestsOf, type RequestedKind } from '../changes/job-requests.ts';
import { acceptAnyScript, part, startRestrictedApp, type RestrictedApp } from './restricted-app.ts';

const NEED_WINDOW: readonly string[] = [
  'onboard',
  'reconcile',
  'offboard',
  'move',
  'install-agent',
  'remove-agent',
  'restrict',
];

let app: RestrictedApp;
afterEach(() => app.close());

const requestFor = async (kind: RequestedKind): Promise<object> => {
  app = await startRestrictedApp({ isOnboarded: kind !== 'onboard' });
  const request = kind === 'onboard' ? { kind, clusterId: app.clusterId } : await requestsOf(app)[kind]();
  acceptAnyScript(app);
  return request;
};

/** Lets the job fail after the last step that can be undone, and then lets it run to its end. */
const expectBothWays = async (request: object): Promise<void> => {
  const { allowed, steps } = await app.plan(request);
  expect(allowed).toBe(true);
  const lasting = steps.findIndex((step) => step.lasting);
  const last = (lasting < 0 ? steps.length : lasting) - 1;
  const watch = part(app, StepWatch);
  watch.observe((moment, { position }, direction) =>
    moment === 'effected' && direction === 'do' && position === last
      ? Promise.reject(new StepFailure(anyError('command_failed', 'a host', 'It has failed.')))
      : Promise.resolve(),
  );
  if (last >= 0) expect((await app.run(request)).state).toMatch(/done$/);
  watch.observe(() => Promise.resolve());
  const job = await app.run(request);
  expect(job, JSON.stringify(job.finding)).toMatchObject({ state: 'done' });
  expect(app.refusals()).toEqual([]);
};

describe('on a restricted cluster without a window', () => {
  it.each(REQUESTED_KINDS.filter((kind) => NEED_WINDOW.includes(kind)))('the plan asks for one: %s', async (kind) => {
    const request = await requestFor(kind);
    const plan = await app.plan(request);
    expect(plan.steps).not.toEqual([]);
    expect(plan.findings.filter(({ severity }) => severity === 'error')).toMatchObject([{ code: 'window_needed' }]);
    await app.admin.post('/v1/jobs').send(request).expect(409);
    expect(app.refusals()).toEqual([]);
    expect(app.hosts.changes).toEqual([]);
  });

  it.each(REQUESTED_KINDS.filter((kind) => !NEED_WINDOW.includes(kind)))(
    'no gate refuses the job or its undo: %s',
    async (kind) => expectBothWays(await requestFor(kind)),
  );

  it('no gate refuses a rotation that restarts the devices, or a revocation that ends the connection', async () => {
    const rotation = await requestFor('rotate');
    await expectBothWays({ ...rotation, options: { proof: 'restart' } });
    const revocation = { kind: 'revoke', clusterId: app.clusterId, options: { nodeId: 1, now: true } };
    expect(await app.run(revocation)).toMatchObject({ state: 'done' });
    expect(app.hosts.changes.map(({ script }) => script)).toContain('end-connection.sh');
    expect(app.refusals()).toEqual([]);
  });
});

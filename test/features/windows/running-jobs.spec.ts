import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { StepWatch } from '../../../src/changes/engine/run/step-watch.ts';
import { PermitsStore } from '../../../src/inventory/permits/permits.store.ts';
import { HOUR_MS, MINUTE_MS } from '../../../src/kernel/time.ts';
import type { ShownJob } from '../changes/jobs-app.ts';
import { takeOwnForPrepared } from '../changes/own-instance.ts';
import { addressOf, told } from '../fake-cluster.ts';
import { refusing } from '../fake-hosts.ts';
import { acceptAnyScript, part, startRestrictedApp, type RestrictedApp } from './restricted-app.ts';

let app: RestrictedApp;
beforeEach(async () => {
  app = await startRestrictedApp();
  await takeOwnForPrepared(app, app.arbiterId, app.customerId);
  await app.openWindow(60);
});
afterEach(async () => {
  await app.close();
  vi.restoreAllMocks();
});

const move = () => app.run({ kind: 'move', clusterId: app.clusterId });
const devices = () => app.hosts.cluster.nodes.map(({ runsDevice, handOver }) => runsDevice && !handOver.isHeld);

const forbidWindows = (forbidsWindows: boolean): void => {
  for (const gate of app.hosts.gates.values()) gate.settings = { ...gate.settings, forbidsWindows };
};

/** Does something once, when the outcome of this step is recorded. */
const after = (name: string, act: () => unknown): void =>
  part(app, StepWatch).observe(async (moment, step) => {
    if (moment !== 'recorded' || step.name !== name) return;
    part(app, StepWatch).observe(() => Promise.resolve());
    await act();
  });

const resumed = async ({ id }: ShownJob): Promise<ShownJob> => {
  await app.tick('resume-jobs');
  return app.ended(id);
};

const WAITING = {
  state: 'frozen',
  finding: {
    code: 'job_frozen',
    message: expect.stringMatching(/is waiting: .* needs an access window.* continues by itself/) as string,
    action: { command: "umpire window --customer 'The customer'" },
  },
};

const FORBIDDEN = {
  state: 'frozen',
  finding: {
    code: 'job_frozen',
    message: expect.stringMatching(/no-windows forbids all windows.* by itself once that file is deleted/) as string,
    action: { command: 'rm /etc/umpire-gate/no-windows' },
  },
};

describe('a move whose window ends', () => {
  it('begins no hand-over in the last minutes, says what it waits for, and continues in the next window', async () => {
    after('prepare-device', () => app.clock.advance(57 * MINUTE_MS));
    const job = await move();
    expect(job).toMatchObject(WAITING);
    expect(app.hosts.changes.map(({ script }) => script)).not.toContain('hold-device.sh');
    expect(devices()).toEqual([true, true]);

    await app.tick('evaluate-alerts', 'update-incidents');
    const { items } = (await app.admin.get('/v1/incidents?state=open').expect(200)).body;
    // No host was read while the clock advanced, which is an incident of its own.
    expect(items.toSorted((a: { key: string }, b: { key: string }) => a.key.localeCompare(b.key))).toMatchObject([
      { key: 'checks' },
      { diagnosis: { cause: 'job_waits_for_permit', action: WAITING.finding.action } },
    ]);

    app.clock.advance(HOUR_MS);
    expect(await resumed(job)).toMatchObject(WAITING);
    await app.openWindow(10);
    expect(await resumed(job)).toMatchObject(WAITING);
    await app.openWindow(60);
    expect(await resumed(job)).toMatchObject({ state: 'done', finding: null });
    expect(app.refusals()).toEqual([]);
  });

  it.each([
    ['the server was dead for hours', () => app.clock.advance(5 * HOUR_MS), [], WAITING],
    ['the gates begin to refuse', () => forbidWindows(true), ['release-device.sh', 'release-device.sh'], FORBIDDEN],
  ])(
    'tries no undo, and finishes a hand-over in the next window, if in the middle of it %s',
    async (_, end, refused, waiting) => {
      const held = new Set<string>();
      app.hosts.before('hold-device.sh', ({ address }) => {
        if (!held.has(address) && held.add(address).size === 2) end();
      });
      const job = await move();
      expect(job).toMatchObject(waiting);
      expect(job.steps.filter(({ state }) => state.startsWith('undo'))).toEqual([]);
      expect(app.refusals()).toEqual(refused);
      forbidWindows(false);
      await app.openWindow(60);
      expect(await resumed(job)).toMatchObject({ state: 'done' });
      expect(devices()).toEqual([true, true]);
    },
  );

  it('waits in its undo, and still says afterwards why it was undone', async () => {
    app.hosts.before('prepare-device.sh', () => refusing('change_in_progress'));
    after('prepare-device', () => app.clock.advance(HOUR_MS));
    const job = await move();
    expect(job).toMatchObject(WAITING);
    expect(job.finding?.message).toMatch(/^The undo of the job is waiting/);
    const refusals = app.refusals().length;
    await app.admin.post(`/v1/jobs/${job.id}/retry`).expect(202);
    expect(await app.ended(job.id)).toMatchObject(WAITING);
    expect(app.refusals()).toHaveLength(refusals);
    await app.openWindow(60);
    expect(await resumed(job)).toMatchObject({
      state: 'undone',
      finding: { code: 'change_in_progress' },
    });
  });
});

describe('closing a window', () => {
  it('lets a hand-over end first, and warns that its job pauses', async () => {
    const attempts = vi.spyOn(part(app, PermitsStore), 'holdSigners');
    let closing: Promise<{ body: object }> | undefined;
    app.hosts.before('hold-device.sh', async () => {
      closing ??= app.admin.post('/v1/restrictions/close').send({}).expect(200).then();
      await vi.waitUntil(() => attempts.mock.calls.length > 0, { timeout: 100_000 });
    });
    after('hand-over-devices', () => closing);
    const job = await move();
    expect((await closing)?.body).toMatchObject({
      closed: 1,
      findings: [{ code: 'job_in_window', params: { jobId: job.id } }],
    });
    expect(job).toMatchObject(WAITING);
    expect(devices()).toEqual([true, true]);
  });
});

describe('a move on a node whose owner forbids windows', () => {
  it('is refused before any node is changed, and no signature is advised', async () => {
    const gate = app.hosts.gates.get(addressOf(2)) ?? expect.fail();
    gate.settings = { ...gate.settings, forbidsWindows: true };
    const changes = app.hosts.changes.length;
    const { body } = await app.admin.post('/v1/jobs').send({ kind: 'move', clusterId: app.clusterId }).expect(409);
    const errors = body.findings.filter(({ severity }: { severity: string }) => severity === 'error');
    expect(errors).toMatchObject([
      { code: 'window_refused', subject: addressOf(2), message: expect.stringContaining('no-windows forbids') },
    ]);
    expect(JSON.stringify(errors)).not.toContain('umpire window');
    expect(app.hosts.changes).toHaveLength(changes);
  });

  it('asks for a window instead, once the open one has ended', async () => {
    after('prepare-device', () => forbidWindows(true));
    const job = await move();
    expect(job).toMatchObject(FORBIDDEN);
    app.clock.advance(2 * HOUR_MS);
    forbidWindows(false);
    expect(await resumed(job)).toMatchObject(WAITING);
    const refusals = app.refusals().length;
    await resumed(job);
    expect(app.refusals()).toHaveLength(refusals);
    await app.openWindow(60);
    expect(await resumed(job)).toMatchObject({ state: 'done' });
  });
});

describe('an owner who forbids windows during a hand-over', () => {
  it.each([
    ['a move', move],
    ['the renewal of qnetd’s certificate', async () => app.ended(await app.rotateServer())],
  ])('is named as the cause, and %s continues by itself when the file is gone', async (_, run) => {
    const gate = app.hosts.gates.get(addressOf(2)) ?? expect.fail();
    const forbid = (forbidsWindows: boolean): void => void (gate.settings = { ...gate.settings, forbidsWindows });
    acceptAnyScript(app);
    app.hosts.before('hold-device.sh', () => forbid(true), addressOf(2));
    const job = await run();
    app.hosts.leave('hold-device.sh');
    expect(job).toMatchObject(FORBIDDEN);
    expect(devices()[1]).toBe(false);

    app.hosts.printed.set(addressOf(2), { hold: told('lasting\n') });
    app.clock.advance(MINUTE_MS);
    await app.tick('look-at-arbiter', 'look-at-nodes', 'evaluate-alerts', 'update-incidents');
    const diagnosis = { cause: 'device_held', reason: 'windows_forbidden', action: FORBIDDEN.finding.action };
    expect((await app.admin.get(`/v1/clusters/${app.clusterId}/vote`)).body).toMatchObject({ diagnosis });
    const { body, text } = await app.admin.get('/v1/incidents?state=open').expect(200);
    expect(body.items).toContainEqual(
      expect.objectContaining({ diagnosis: expect.objectContaining({ reason: diagnosis.reason }) }),
    );
    expect(text).not.toContain('umpire window');
    app.hosts.printed.delete(addressOf(2));

    const changes = app.hosts.changes.length;
    expect(await resumed(job)).toEqual(job);
    expect(app.hosts.changes).toHaveLength(changes);
    forbid(false);
    expect(await resumed(job)).toMatchObject({ state: 'done' });
    expect(devices()).toEqual([true, true]);
  });
});

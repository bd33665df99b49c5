import { expect, it } from 'vitest';
import type { Action } from '../../src/kernel/action.ts';
import type { JobView } from './client.ts';
import { clientsOf, OWN, SHARED } from './two-qnetds.ts';
import { describeWorld, stepsOf } from './world.ts';

const DYING_MAIN = new URL('./dying-service.ts', import.meta.url).pathname;
/** qdevice tries to connect every few seconds. */
const VOTE_BACK = { timeout: 15_000, interval: 200 };

interface Check {
  readonly code: string;
  readonly subject: string;
  readonly result: string;
  readonly action: Action | null;
}

const UNITS = {
  [SHARED]: { unit: 'corosync-qnetd.service', settings: '/etc/default/corosync-qnetd', meant: 'qnetd' },
  [OWN]: {
    unit: 'umpire-qnetd@5410.service',
    settings: '/etc/systemd/system/umpire-qnetd@.service',
    meant: 'qnetd.5410',
  },
} as const;
type Port = keyof typeof UNITS;

/** Its NSS remembers that it has refused a certificate, unless qnetd is started with NSS_DISABLE_PKIX_VERIFY. */
const FAIL_AT = 'prove-refusal *,record-revocation *';
describeWorld('An arbiter on Debian 13', { main: DYING_MAIN, env: { FAIL_AT } }, (world) => {
  let id = '';

  /** Both nodes are connected again; the vote state may be a few seconds old. */
  const voteIsBack = async (port: Port): Promise<void> => {
    await expect.poll(() => clientsOf(world().lab.arbiter, port), VOTE_BACK).toHaveLength(2);
    await expect.poll(async () => (await world().client.vote(id)).state, VOTE_BACK).toBe('ok');
  };
  const offboard = (): Promise<JobView> => world().client.run({ kind: 'offboard', clusterId: id });
  const revoke = (): Promise<JobView> =>
    world().client.run({ kind: 'revoke', clusterId: id, options: { nodeId: 1, now: true } });
  const check = async (port: Port): Promise<Check | undefined> => {
    const { client, inventory } = world();
    const { checks } = await client.checked<{ checks: Check[] }>('arbiters', inventory.arbiterId);
    return checks.find(({ code, subject }) => code === 'trust_restorable' && subject === `arbiter:${port}`);
  };
  /** Restarts qnetd with this command and marks the start as intended, so that the next job need not wait a minute. */
  const restart = async (port: Port, command = `systemctl restart ${UNITS[port].unit}`): Promise<void> => {
    const { unit, meant } = UNITS[port];
    await world().lab.arbiter.run(`${command} && systemctl show -p MainPID --value ${unit} >/run/umpire/${meant}`);
  };
  /** Runs qnetd without the variable, as older releases did. */
  const asOlderRelease = async (port: Port): Promise<void> => {
    await world().lab.arbiter.run(`sed -i /NSS_DISABLE_PKIX_VERIFY/d ${UNITS[port].settings}; systemctl daemon-reload`);
    await restart(port);
  };

  it('starts with a shared qnetd, a dedicated qnetd and a cluster', async () => {
    const { inventory } = world();
    id = await inventory.register('duo');
    for (const isolation of ['shared', 'per-customer'] as const) {
      const prepared = await inventory.prepareArbiter(isolation);
      expect(prepared.state, stepsOf(prepared)).toBe('done');
    }
    for (const port of [SHARED, OWN] as const) expect(await check(port)).toMatchObject({ result: 'met' });
    const onboarded = await inventory.onboard(id);
    expect(onboarded.state, stepsOf(onboarded)).toBe('done');
  });

  it('gives the vote of the shared qnetd back within seconds when a revocation with "now" is undone', async () => {
    const job = await revoke();
    expect(job.state, stepsOf(job)).toBe('undone');
    await voteIsBack(SHARED);
  });

  it('prepared by an older release is detected, and the next qnetd restart fixes it', async () => {
    const { client } = world();
    await asOlderRelease(OWN);
    expect(await check(OWN)).toMatchObject({ result: 'failed' });
    const moved = await client.run({ kind: 'move', clusterId: id, options: { to: 'own' } });
    expect(moved.state, stepsOf(moved)).toBe('done');
    const frozen = await revoke();
    expect(frozen.state, stepsOf(frozen)).toBe('frozen');
    const advice = /run "(systemctl restart [^"]+)"/.exec(frozen.finding?.message ?? '')?.[1];
    expect(advice, frozen.finding?.message).toBe(`systemctl restart ${UNITS[OWN].unit}`);
    await restart(OWN, advice);
    await client.post(`/v1/jobs/${frozen.id}/retry`);
    const undone = await client.jobEnd(frozen.id);
    expect(undone.state, stepsOf(undone)).toBe('undone');
    await voteIsBack(OWN);
    expect(await check(OWN)).toMatchObject({ result: 'met' });
  });

  it.each([
    ['revocation with "now"', revoke],
    ['off-boarding', offboard],
  ])('gives the vote of a customer’s own qnetd back within seconds when the %s is undone', async (_, undone) => {
    const job = await undone();
    expect(job.state, stepsOf(job)).toBe('undone');
    await voteIsBack(OWN);
  });

  it('is also fixed by a rotation, as conformance advises', async () => {
    await asOlderRelease(SHARED);
    const failed = await check(SHARED);
    expect(failed).toMatchObject({ result: 'failed' });
    const rotated = await world().client.run(failed?.action?.request?.body ?? {});
    expect(rotated.state, stepsOf(rotated)).toBe('done');
    expect(await check(SHARED)).toMatchObject({ result: 'met' });
  });
});

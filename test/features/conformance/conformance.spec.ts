/** @module-tag thorough */
import { afterEach, describe, expect, it, vi } from 'vitest';
import { ConformanceSource } from '../../../src/alerts/sources/conformance.ts';
import { AuditEventRow } from '../../../src/audit/audit-event.entity.ts';
import { HOUR_MS, MINUTE_MS } from '../../../src/kernel/time.ts';
import { HostKey } from '../../../src/inventory/hosts/host-key.entity.ts';
import { fingerprintOfKey } from '../../../src/platform/crypto/ssh-keys.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import { User } from '../../cli/user.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { onEachDatabase, type Start } from '../each-database.ts';
import { addressOf, ARBITER_ADDRESS } from '../fake-cluster.ts';
import { output } from '../../unit/conformance/rules/seen.ts';
import { startConformanceApp, unmetIn, without, type ConformanceApp } from './conformance-app.ts';

let app: ConformanceApp;
afterEach(() => app.close());
const begin = async (start?: Start) => (app = await startConformanceApp(start));

const PROBE_SCRIPTS = ['look-conformance-arbiter.sh', 'look-conformance-node.sh'];
const probes = (): number => app.hosts.calls.filter(({ script }) => PROBE_SCRIPTS.includes(script)).length;
const alerts = async (): Promise<Record<string, unknown>[]> => {
  app.clock.advance(11_000);
  await app.tick('evaluate-alerts', 'update-incidents');
  const { items } = (await app.admin.get('/v1/alerts?state=open&rule=not_conformant').expect(200)).body;
  return items as Record<string, unknown>[];
};
/** Sets the time that one node reports. */
const clockOf = (address: string, aheadMs: number): void => {
  const printed = app.hosts.printed.get(address) ?? {};
  app.hosts.printed.set(address, { ...printed, clock: output(String(app.clock.now() + aheadMs)) });
};

onEachDatabase('conformance', (start) => {
  it('is unknown before the first check, and met on correctly configured hosts', async () => {
    await begin(start);
    expect(await app.shown('clusters')).toMatchObject({ checkedAt: null, state: 'unknown', checks: [] });
    const nodes = await app.checkNow('clusters');
    expect(unmetIn(nodes)).toEqual([]);
    expect(nodes.checks).toHaveLength(40);
    // Its qnetd has not been checked yet, so its state is unknown.
    expect(nodes).toMatchObject({ state: 'unknown', qnetd: { name: 'north:5403', checkedAt: null } });
    const arbiter = await app.checkNow('arbiters');
    expect(unmetIn(arbiter)).toEqual([]);
    expect(arbiter).toMatchObject({ qnetd: null, subject: { kind: 'arbiter', id: app.arbiterId, name: 'north' } });
    const cluster = await app.shown('clusters');
    expect(unmetIn(cluster)).toEqual([]);
    expect(cluster).toMatchObject({ state: 'conformant', subject: { kind: 'cluster', id: app.clusterId } });
  });

  it('reports the evidence, the fix and the start of a failure, and records each change once', async () => {
    await begin(start);
    await app.checkNow('clusters');
    app.clock.advance(HOUR_MS);
    clockOf(addressOf(2), 40_000);
    const broken = await app.checkNow('clusters');
    const since = new Date(app.clock.now()).toISOString();
    expect(broken.state).toBe('not-conformant');
    expect(broken.checks.filter(({ result }) => result === 'failed')).toEqual([
      expect.objectContaining({ code: 'clock_right', subject: addressOf(2), evidence: { offsetSeconds: 40 }, since }),
    ]);
    app.clock.advance(MINUTE_MS);
    clockOf(addressOf(2), 40_000);
    const again = await app.checkNow('clusters');
    expect(again.checks.find(({ result }) => result === 'failed')?.since).toBe(since);
    const rows = await app.database.read.manager.find(AuditEventRow, {
      where: { kind: 'conformance.changed' },
      order: { id: 'ASC' },
    });
    expect(rows.map(({ data, customerId }) => ({ ...data, customerId }))).toEqual([
      expect.objectContaining({ from: null, to: 'conformant', changes: [], customerId: app.customerId }),
      expect.objectContaining({
        clusterId: app.clusterId,
        from: 'conformant',
        to: 'not-conformant',
        changes: [{ code: 'clock_right', subject: addressOf(2), from: 'met', to: 'failed' }],
      }),
    ]);
  });

  it('failures open an alert for the customer until they are fixed, and unknown results keep it open (invariant 21)', async () => {
    await begin(start);
    await app.checkNow('clusters');
    expect(await alerts()).toEqual([]);
    clockOf(addressOf(1), 40_000);
    await app.checkNow('clusters');
    expect(await alerts()).toEqual([
      expect.objectContaining({
        severity: 'warning',
        customerId: app.customerId,
        clusterId: app.clusterId,
        findings: [expect.objectContaining({ code: 'clock_right', subject: addressOf(1) })],
      }),
    ]);
    app.hosts.before('look-conformance-node.sh', () => {
      throw new SshFailure('ssh_connect_timeout', addressOf(1) as never);
    });
    const unseen = await app.checkNow('clusters');
    expect(unseen.state).toBe('unknown');
    expect(await alerts()).toHaveLength(1);
    app.hosts.leave('look-conformance-node.sh');
    clockOf(addressOf(1), 0);
    await app.checkNow('clusters');
    expect(await alerts()).toEqual([]);
  });

  it('failures of an arbiter open an alert without a customer, and appear in the metrics', async () => {
    await begin(start);
    app.oldQnetd(true);
    expect(unmetIn(await app.checkNow('arbiters'))).toEqual(['failed qnetd_version']);
    expect(await alerts()).toEqual([expect.objectContaining({ customerId: null, arbiterId: app.arbiterId })]);
    await app.checkNow('clusters');
    const { text } = await app.nobody.get('/metrics').expect(200);
    expect(text).toMatch(/^umpire_conformance\{arbiter="north",state="not-conformant"\} 1$/m);
    expect(text).toMatch(/^umpire_conformance\{[^}]*cluster="c1"[^}]*state="conformant"\} 1$/m);
    expect(text).toMatch(/^umpire_conformance_checks\{[^}]*cluster="c1"[^}]*result="failed"\} 0$/m);
  });

  it('is checked within a minute of a job, then every six hours, or after one hour if a host did not answer', async () => {
    await begin(start);
    await app.turn();
    expect((await app.shown('clusters')).state).toBe('conformant');
    expect((await app.shown('arbiters')).checkedAt).not.toBeNull();
    const first = probes();
    app.clock.advance(5 * HOUR_MS);
    await app.turn();
    expect(probes()).toBe(first);
    app.hosts.before('look-conformance-node.sh', () => {
      throw new SshFailure('ssh_connect_timeout', addressOf(1) as never);
    });
    app.clock.advance(HOUR_MS);
    await app.turn();
    expect(probes()).toBe(2 * first);
    app.clock.advance(HOUR_MS);
    await app.turn();
    expect(probes()).toBe(2 * first + 2);
    expect(
      await app.ended(
        (await app.admin.post('/v1/jobs').send({ kind: 'verify', clusterId: app.clusterId }).expect(202)).body
          .id as string,
      ),
    ).toMatchObject({ state: 'done' });
    await app.turn();
    expect(probes()).toBe(3 * first + 2);
  });
});

/** sshd on the arbiter gets keys from a program, so no check can tell whose they are. */
const askForKeys = (): void => {
  const printed = app.hosts.printed.get(ARBITER_ADDRESS) ?? {};
  app.hosts.printed.set(ARBITER_ADDRESS, { ...printed, keys: output('setting authorizedkeyscommand /bin/keys\nend') });
};

describe('conformance', () => {
  it('says in the command why a cluster is unknown although it meets all of its own checks', async () => {
    await begin();
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    expect(await user.run('conformance', app.clusterId, '--now')).toMatchObject({
      exitCode: 3,
      out: expect.stringMatching(
        / meets 40 of 40 checks.*\nIts qnetd north:5403 has not been checked yet\. Check its arbiter/,
      ),
    });
    await app.checkNow('arbiters');
    expect(await user.run('conformance', app.clusterId)).toMatchObject({
      exitCode: 0,
      out: expect.not.stringContaining('not been checked'),
    });
  });

  it('that was met but can no longer be judged is checked again soon, and then opens an alert', async () => {
    await begin();
    await app.turn();
    askForKeys();
    app.clock.advance(6 * HOUR_MS);
    await app.turn();
    expect(unmetIn(await app.shown('arbiters'))).toEqual(['unknown no_customer_key']);
    expect(await alerts()).toEqual([]);
    app.clock.advance(HOUR_MS);
    await app.turn();
    expect(await alerts()).toEqual([
      expect.objectContaining({
        arbiterId: app.arbiterId,
        findings: [expect.objectContaining({ code: 'no_customer_key', subject: 'north' })],
      }),
    ]);
  });

  it('never opens an alert for an unreachable host', async () => {
    await begin();
    await app.turn();
    app.hosts.before('look-conformance-node.sh', () => {
      throw new SshFailure('ssh_connect_timeout', addressOf(1) as never);
    });
    for (let round = 0; round < 3; round += 1) expect((await app.checkNow('clusters')).state).toBe('unknown');
    expect(await alerts()).toEqual([]);
  });

  it('finds the recorded key of a customer’s node on the arbiter', async () => {
    await begin();
    const blob = `AAAAC3NzaC1lZDI1NTE5${'A'.repeat(48)}`;
    const keys = output(`file root /root/.ssh/authorized_keys\nkey ssh-ed25519 ${blob} jane@laptop\nend`);
    const printed = app.hosts.printed.get(ARBITER_ADDRESS) ?? {};
    app.hosts.printed.set(ARBITER_ADDRESS, { ...printed, keys });
    expect(unmetIn(await app.checkNow('arbiters'))).toEqual([]);
    const fingerprint = fingerprintOfKey(blob);
    await app.database.write((tx) => tx.manager.update(HostKey, { address: addressOf(1) }, { fingerprint }));
    expect(unmetIn(await app.checkNow('arbiters'))).toEqual(['failed no_customer_key']);
  });

  it('results of an off-boarded cluster are deleted, its alert is resolved, and it cannot be checked', async () => {
    await begin();
    clockOf(addressOf(1), 20_000);
    await app.checkNow('clusters');
    expect(await alerts()).toHaveLength(1);
    app.hosts.printed.set(addressOf(1), without(app.hosts.printed.get(addressOf(1)) ?? {}, 'clock'));
    // The arbiter in this test uses a node's certificate, which the off-boarding revokes.
    app.hosts.cluster.databases.delete(ARBITER_ADDRESS);
    expect(await app.ended(await app.offboard())).toMatchObject({ state: 'done' });
    await app.turn();
    expect(await app.shown('clusters')).toMatchObject({ checkedAt: null, checks: [] });
    expect(await alerts()).toEqual([]);
    const refused = await app.admin.post(`/v1/clusters/${app.clusterId}/conformance`).send({}).expect(409);
    expect(refused.body).toMatchObject({ code: 'not_onboarded' });
  });

  it('alerts are evaluated after each check, but not in between', async () => {
    await begin();
    clockOf(addressOf(1), 20_000);
    await app.checkNow('clusters');
    const evaluated = vi.spyOn(app.umpire.app.get(ConformanceSource, { strict: false }), 'statusOf');
    expect(await alerts()).toHaveLength(1);
    expect(evaluated).toHaveBeenCalled();
    evaluated.mockClear();
    expect(await alerts()).toHaveLength(1);
    expect(evaluated).not.toHaveBeenCalled();
    clockOf(addressOf(1), 0);
    await app.checkNow('clusters');
    expect(await alerts()).toEqual([]);
  });

  it('changes nothing on any host', async () => {
    await begin();
    const before = app.hosts.changes.length;
    await app.checkNow('clusters');
    await app.checkNow('arbiters');
    expect(app.hosts.changes).toHaveLength(before);
    expect(app.hosts.calls.filter(({ address }) => address === ARBITER_ADDRESS).length).toBeGreaterThan(2);
  });
});

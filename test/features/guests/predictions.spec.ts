import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { GuestEvidenceRow, GuestState } from '../../../src/guests/guests.entity.ts';
import { GuestsStore } from '../../../src/guests/guests.store.ts';
import { Cluster } from '../../../src/inventory/clusters/cluster.entity.ts';
import type { HostAddress } from '../../../src/kernel/names.ts';
import { iso, MINUTE_MS, plus } from '../../../src/kernel/time.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import { onEachDatabase } from '../each-database.ts';
import { readJson, type JsonReport } from '../reports/reports-app.ts';
import { LOCAL, outcomesIn, SHARED, startGuestsApp, type GuestsApp } from './guests-app.ts';

onEachDatabase('the guests of a cluster', (start) => {
  let app: GuestsApp;
  beforeEach(async () => {
    app = await startGuestsApp(start);
    app.site.guest(100, `name: mail\n${SHARED}`).guest(101, SHARED, { node: app.names[1] });
  });
  afterEach(() => app.close());

  const get = async (path: string) => (await app.admin.get(path).expect(200)).body;
  const whatIf = (query: string) => get(`/v1/clusters/${app.clusterId}/what-if?${query}`);
  const report = (kind: string): Promise<JsonReport> => {
    const now = app.clock.now();
    const period = { from: iso(plus(now, -30 * MINUTE_MS)), to: iso(now) };
    return readJson(app.admin, { kind, customerId: app.customerId, ...period });
  };
  /** What the customer reads. */
  const statements = async (): Promise<string> => {
    const { pageUrl } = (await app.admin.post(`/v1/customers/${app.customerId}/status-page`).expect(201)).body;
    const page = await app.admin.get(pageUrl.slice(pageUrl.indexOf('/status'))).expect(200);
    return `${(await report('summary')).brief?.headline} ${/<h1.*?>(.*)<\/h1>/.exec(page.text)?.[1]}`;
  };
  const metrics = async (): Promise<string[]> =>
    ((await app.admin.get('/metrics').expect(200)).text.match(/^umpire_guest.*/gm) ?? []).map((line) =>
      line.replace(/\{.*,/, '{'),
    );

  it('are said to survive only on evidence (invariant 45)', async () => {
    expect(await app.guests()).toMatchObject({ verdict: 'unknown', problem: { code: 'not_read_yet' } });
    expect(await statements()).toMatch(/We cannot confirm that all your systems would restart.*keep its quorum/);

    await app.pass(1);
    expect(await app.guests()).toMatchObject({ verdict: 'protected', headline: '2 of 2 guests would restart.' });
    expect((await statements()).match(/would survive/g)).toHaveLength(2);

    app.site.guest(102, `name: till\n${LOCAL}`).guest(103, SHARED, { ha: null });
    await app.pass(10);
    expect(await statements()).toMatch(/Today, 2 of 4 systems are not protected.* Some guests are not protected/);
    expect(await statements()).not.toContain('would survive');
  });

  it('have a headline in each language, which claims nothing while the vote is unknown', async () => {
    app.site.guest(102, 'args: -x');
    await app.pass(1);
    expect((await app.guests()).headlines).toMatchObject({
      en: '2 of 3 guests would restart, and for 1 it is unknown.',
      de: '2 von 3 Gästen würden neu starten, und bei 1 ist es unbekannt.',
    });
    app.power(false);
    await app.pass(1);
    await app.pass(10);
    expect((await whatIf('from=healthy&down=1')).guests.problem).toBeNull();
    app.clock.advance(200 * MINUTE_MS);
    expect(await whatIf('arbiter=down')).toMatchObject({ verdict: 'unknown', guests: { verdict: 'unknown' } });
  });

  it('are counted for the fleet, in the API, the metrics and the exposure report', async () => {
    app.site.guest(102, `name: till\n${LOCAL}`).guest(103, 'args: -x');
    await app.pass(1);
    const counts = { total: 4, restarting: 2, protected: 2, unknown: 1 };
    expect(await get('/v1/fleet/guests')).toMatchObject({
      items: [{ customerName: 'The customer', verdict: 'exposed', keepsQuorum: true, counts }],
      counts: { protected: 0, exposed: 1, unknown: 0 },
    });
    expect(await metrics()).toEqual([
      'umpire_guest_protection{verdict="exposed"} 1',
      'umpire_guests{protected="yes"} 2',
      'umpire_guests{protected="no"} 1',
      'umpire_guests{protected="unknown"} 1',
    ]);
    expect(await report('exposure')).toMatchObject({
      summary: { exposed: 0, guestsExposed: 1 },
      tables: {
        guestClusters: [{ state: 'exposed', guests: 4, protectedGuests: 2 }],
        guests: [
          { guest: 'VM 102 (till)', state: 'stays_down', cause: 'A disk is on local storage, and is not replicated.' },
          { guest: 'VM 103', state: 'unknown' },
        ],
      },
    });
    expect(await get(`/v1/clusters/${app.clusterId}/vote`)).toMatchObject({ state: 'ok', guests: { counts } });
    expect(await get('/v1/fleet/exposure')).toMatchObject({ items: [] });
  });

  it('are not spoken of for other clusters than Proxmox VE', async () => {
    await app.database.write((tx) => tx.manager.update(Cluster, { id: app.clusterId }, { kind: 'corosync' }));
    await app.pass(1);
    expect(await app.guests('refresh=true')).toMatchObject({ verdict: 'not_applicable', guests: [] });
    expect(await statements()).toMatch(/would keep their majority if one failed\. Every cluster would keep its quorum/);
    expect([app.readings(), await metrics(), (await get('/v1/fleet/guests')).items]).toEqual([0, [], []]);
  });

  it('are listed for the failure that is asked about', async () => {
    app.site.guest(102, 'scsi0: tank:vm-102-disk-0').replicated(102, { last_sync: app.site.now - 240 });
    await app.pass(1);
    const { guests } = await whatIf('down=1');
    expect(outcomesIn(guests)).toEqual({ 100: 'restarts', 102: 'restarts_from_copy' });
    expect(guests.guests[1].copyAt).toBe(iso(plus(app.clock.now(), -5 * MINUTE_MS)));
    expect(outcomesIn((await whatIf('down=2')).guests)).toEqual({ 101: 'restarts' });
    expect((await whatIf('arbiter=down')).guests).toMatchObject({ verdict: 'protected', guests: [] });
    expect((await whatIf('down=1&arbiter=down')).guests.counts).toMatchObject({ total: 3, restarting: 0 });
    expect(outcomesIn((await whatIf('partitions=1|2')).guests)).toEqual({ 101: 'restarts' });
  });

  it('are not protected while the vote is missing (invariant 45)', async () => {
    await app.pass(1);
    app.hosts.cluster.arbiterIsDown = true;
    await app.pass(1);
    expect(outcomesIn(await app.guests())).toEqual({ 100: 'stays_down no_quorum', 101: 'stays_down no_quorum' });
    expect((await get('/v1/fleet/guests')).items).toMatchObject([{ keepsQuorum: false, counts: { protected: 0 } }]);
    expect(await statements()).not.toContain('would survive');
  });

  it('are read every ten minutes, and their evidence is stored only when it changes', async () => {
    const put = vi.spyOn(app.umpire.app.get(GuestsStore, { strict: false }), 'putEvidence');
    app.site.guest(102, 'scsi0: tank:vm-102-disk-0');
    for (let minute = 0; minute < 30; minute += 5) {
      app.site.replicated(102, { last_sync: app.site.now }).nodes[app.names[1]] = { freeGiB: 32 - minute / 5 };
      await app.pass(5);
    }
    expect([app.readings(), put.mock.calls.length]).toEqual([2 * 3, 1]);
  });

  it('are read on request, but not more often than every two seconds', async () => {
    await app.pass(1);
    app.site.guest(102, LOCAL);
    app.clock.advance(3_000);
    expect((await app.guests()).verdict).toBe('protected');
    const answers = await Promise.all([1, 2, 3].map(() => app.guests('refresh=true')));
    await app.guests('refresh=true');
    expect([answers.map(({ verdict }) => verdict).join(), app.readings()]).toEqual(['exposed,exposed,exposed', 4]);
  });

  it('become unknown 15 minutes after the last complete reading, which says why (invariant 45)', async () => {
    await app.pass(1);
    app.hosts.before('look-guests.sh', ({ address }) =>
      Promise.reject(new SshFailure('ssh_command_timeout', address as HostAddress)),
    );
    await app.pass(15);
    expect(await app.guests()).toMatchObject({ verdict: 'protected', problem: { code: 'node_absent' } });
    await app.pass(1);
    expect(outcomesIn(await app.guests())).toEqual({
      100: 'unknown evidence_outdated',
      101: 'unknown evidence_outdated',
    });
    expect((await get('/v1/fleet/guests')).items).toMatchObject([{ verdict: 'unknown', counts: { protected: 0 } }]);
    expect(await statements()).not.toContain('would survive');
    expect([await app.openAlerts(), app.messages]).toEqual([[], []]);
  });

  it('no longer count once they are marked as not needed, until they are deleted', async () => {
    const mark = `/v1/clusters/${app.clusterId}/guests/102/not-needed`;
    app.site.guest(102, LOCAL);
    await app.admin.put(mark).expect(404);
    await app.pass(1);
    await app.admin.put(mark).expect(204);
    await app.admin.put(mark).expect(204);
    expect(await app.guests()).toMatchObject({ verdict: 'protected', guests: [{}, {}, { isNeeded: false }] });
    expect((await get('/v1/fleet/guests')).items).toEqual([]);
    await app.admin.delete(mark).expect(204);
    expect((await get('/v1/fleet/guests')).items).toHaveLength(1);
    const logged = (await get('/v1/audit/events?limit=3')).items.map(({ kind }: { kind: string }) => kind);
    expect(logged.filter((kind: string) => kind.includes('guest'))).toEqual([
      'cluster.guest-needed',
      'cluster.guest-not-needed',
    ]);

    await app.admin.put(mark).expect(204);
    app.site.remove(102);
    await app.pass(10);
    app.site.guest(102, LOCAL);
    await app.pass(10);
    expect((await app.guests()).verdict).toBe('exposed');
  });

  it('are forgotten when the cluster is no longer onboarded', async () => {
    await app.pass(1);
    await app.database.write((tx) => tx.manager.update(Cluster, { id: app.clusterId }, { state: 'registered' }));
    await app.tick('read-guests');
    const { manager } = app.database.read;
    expect([await manager.count(GuestState), await manager.count(GuestEvidenceRow)]).toEqual([0, 0]);
    expect(await app.guests('refresh=true')).toMatchObject({ verdict: 'unknown', problem: { code: 'not_onboarded' } });
  });
});

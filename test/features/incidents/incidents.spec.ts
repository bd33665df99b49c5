import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Incident } from '../../../client/umpire.ts';
import { WatchedStore } from '../../../src/alerts/watched.store.ts';
import { Cluster, Node } from '../../../src/inventory/clusters/cluster.entity.ts';
import { Arbiter } from '../../../src/inventory/arbiters/arbiter.entity.ts';
import { Tunnel } from '../../../src/inventory/tunnels/tunnel.entity.ts';
import { DAY_MS, iso, plus } from '../../../src/kernel/time.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { VoteStateRow } from '../../../src/votes/store/vote.entity.ts';
import { startMailServer, type MailServer } from '../../unit/platform/mail/mail-server.ts';
import { created } from '../changes/jobs-app.ts';
import { onEachDatabasePreferringPostgres } from '../each-database.ts';
import { startAlertsApp, type AlertsApp } from '../alerts/alerts-app.ts';
import {
  absent,
  ARBITER_AWAY,
  failure,
  found,
  nodeDown,
  onBoth,
  reconnecting,
  silent,
  stopped,
  uncalled,
  type Vote,
  withoutArbiter,
} from '../alerts/troubled-votes.ts';

onEachDatabasePreferringPostgres('incidents', (start) => {
  let app: AlertsApp;
  let mail: MailServer;
  let millId: string;
  const ids: Record<string, string> = {};

  beforeEach(async () => {
    mail = await startMailServer();
    const smtp = { host: '127.0.0.1', port: mail.port, isTls: false, login: null, from: 'umpire@msp.example' };
    app = await startAlertsApp(start, { config: { smtp } });
    millId = await app.customer('Mill');
    Object.assign(ids, { duo: app.clusterId, pair: await app.cluster('pair'), mill: await app.cluster('mill') });
    await app.database.write((tx) => tx.manager.update(Cluster, { id: ids['mill'] }, { customerId: millId }));
    await all(() => ({}));
    await app.instance({});
  });
  afterEach(async () => {
    await app.close();
    await mail.close();
  });

  const vote = (name: string, state: Vote) =>
    app.vote({ ...state, customerId: name === 'mill' ? millId : app.customerId }, ids[name]);
  const all = async (stateOf: (name: string) => Vote) => {
    for (const name of Object.keys(ids)) await vote(name, stateOf(name));
  };
  const arbiterAway = () => app.instance({ state: 'unreachable', findings: [found('ssh_connect_timeout', 'north')] });
  const open = async (): Promise<Incident[]> =>
    (await app.admin.get('/v1/incidents?state=open').expect(200)).body.items;
  const toProvider = () => app.incidentNotices.filter((one) => !one.isForCustomerOnly).map(({ subject }) => subject);
  const minutes = async (count: number) => {
    for (let half = 0; half < 2 * count; half += 1) await app.pass(30);
  };
  const change = (id: string, body: object) => app.admin.patch(`/v1/incidents/${id}`).set('If-Match', '*').send(body);
  /** Until the first sign of an outage has waited for a critical one. */
  const settle = async () => {
    await app.pass();
    await app.pass(5);
  };
  const callIn = () =>
    app.database.write(async (tx) => {
      for (const { id, customerId, credentialId, address } of await tx.manager.find(Node)) {
        const host = { customerId, credentialId, address, hostname: address, sshPort: 22, fingerprint: id };
        const tunnel = { ...host, id: randomUUIDv7(), invitationId: id, wasUsed: true, version: 1 };
        await tx.manager.insert(Tunnel, { ...tunnel, enrolledAt: app.clock.now() });
        await tx.manager.update(Node, { id }, { via: tunnel.id });
      }
    });

  it('a dead arbiter is one incident and two messages, however its clusters fail and return', async () => {
    await arbiterAway();
    await app.pass(31);
    await vote('duo', withoutArbiter('duo'));
    await app.pass();
    await all(withoutArbiter);
    await vote('duo', { ...withoutArbiter('duo'), lossesWithArbiter: 1, lossesWithoutArbiter: 1 });
    await minutes(7);
    const [incident, ...others] = await open();
    expect(others).toEqual([]);
    expect(incident).toMatchObject({
      key: `arbiter:${app.arbiterId}`,
      severity: 'critical',
      diagnosis: { cause: 'arbiter_down', culprits: ['north'] },
      affected: { customers: 2, clusters: 3 },
    });
    expect(incident?.affected.first.map(({ clusterName }) => clusterName)).toEqual(['pair', 'mill', 'duo']);
    expect(await app.alerts(`?incidentId=${incident?.id}`)).toHaveLength(7);

    await app.instance({});
    await all(reconnecting);
    await minutes(1);
    expect(await open()).toMatchObject([{ id: incident?.id, clearedAt: expect.any(String) }]);
    await all(() => ({}));
    await minutes(3);
    expect(await open()).toEqual([]);
    expect(toProvider()).toEqual([
      '[critical] The arbiter north does not answer.',
      'Resolved: The arbiter north does not answer.',
    ]);
    expect(app.incidentNotices.at(-1)?.text).toMatch(
      /^The problem is over\. It ended at [\d :-]+ UTC, after \d+ minutes\./,
    );
  });

  it('a customer gets only their part, in their language, without the arbiter or the notes of the provider', async () => {
    await app.withoutGracePeriods();
    const recipient = { address: 'it@mill.example', customerId: millId, language: 'de' };
    await app.admin.post('/v1/mail-recipients').send(recipient).expect(201);
    await arbiterAway();
    await all(withoutArbiter);
    await app.pass();
    await expect.poll(() => mail.seen.length).toBe(1);
    const source = mail.seen[0]?.source.replaceAll('=\r\n', '');
    expect(source).toMatch(/Subject: Mill: \[kritisch\] Der Arbiter antwortet nicht\..*Mill\/mill/s);
    expect(JSON.stringify(app.incidentNotices.filter((one) => one.isForCustomerOnly))).not.toMatch(/north|Bakery|duo/);

    const [{ id } = { id: '' }] = await open();
    await change(id, { note: 'The rack has no power', taken: true }).expect(200);
    const { agent: customer } = await app.tokenFor({ scopes: ['operate'], customerId: millId });
    const { body } = await customer.get('/v1/incidents').expect(200);
    expect(body.items).toMatchObject([{ id, note: null, takenBy: null, affected: { clusters: 1 } }]);
    expect(JSON.stringify([body, (await customer.get('/v1/alerts')).body])).not.toMatch(/north|Bakery|rack/);
    await customer.patch(`/v1/incidents/${id}`).set('If-Match', '*').send({ taken: true }).expect(403);
  });

  it('a cluster that loses its quorum pages by itself, even if its incident is muted', async () => {
    await app.withoutGracePeriods();
    await vote('pair', nodeDown('pair'));
    await settle();
    const [{ id } = { id: '' }] = await open();
    await change(id, { mutedUntil: iso(plus(app.clock.now(), DAY_MS)) }).expect(200);
    await arbiterAway();
    await all(withoutArbiter);
    await vote('pair', stopped('pair', ARBITER_AWAY));
    await app.pass();
    expect((await open()).map(({ key }) => key).toSorted()).toEqual([
      `arbiter:${app.arbiterId}`,
      `quorum:${ids['pair']}`,
    ]);
    expect(toProvider().toSorted()).toEqual([
      'Bakery/pair: Continued in another incident: pair-2.example is down.',
      'Bakery/pair: [critical] pair-2.example is down. The arbiter north does not answer. The cluster has lost its quorum, and has stopped.',
      'Bakery/pair: [error] pair-2.example is down.',
      '[critical] The arbiter north does not answer.',
    ]);
    const { body } = await app.admin.get(`/v1/incidents?state=resolved&clusterId=${ids['pair']}`).expect(200);
    expect(body.items).toMatchObject([{ id, resolution: 'merged', affected: { first: [{ clusterName: 'pair' }] } }]);
  });

  it('a cluster that loses a node while the arbiter is off pages at once, although nothing can prove its stop', async () => {
    await arbiterAway();
    await all(withoutArbiter);
    await app.pass();
    const [, ...withoutNode] = stopped('pair', ARBITER_AWAY).findings ?? [];
    const findings = [found('quorum_unproven', 'pair'), ...withoutNode];
    await vote('pair', { state: 'unknown', presence: 'unknown', findings });
    await app.pass();
    const [own, ofArbiter] = await open();
    expect(own).toMatchObject({ key: `quorum:${ids['pair']}`, severity: 'critical' });
    expect(own?.diagnosis).toMatchObject({
      what: 'pair-2.example is down. The arbiter north does not answer.',
      meaning: 'No node that answers has a quorum, so the cluster has probably stopped.',
      next: expect.stringContaining('Bring back whatever is quickest'),
    });
    expect(ofArbiter?.affected.first).toContainEqual(
      expect.objectContaining({ clusterName: 'pair', survivesAnotherFailure: false }),
    );
  });

  it('a mute does not hide the failure of another node, and what is over keeps the cause that people know', async () => {
    await app.withoutGracePeriods();
    await vote('duo', { ...nodeDown('duo'), findings: [...failure('duo'), found('qdevice_down', 'duo-1.example')] });
    await settle();
    const [incident] = await open();
    await change(incident?.id ?? '', { mutedUntil: iso(plus(app.clock.now(), DAY_MS)) }).expect(200);
    await vote('duo', nodeDown('duo'));
    await minutes(1);
    expect(toProvider().at(-1)).toContain('Update: duo-2.example is down.');
    await vote('duo', { ...nodeDown('duo'), findings: [...failure('duo'), found('corosync_down', 'duo-2.example')] });
    await app.pass();
    await vote('duo', {});
    await app.pass();
    expect(await open()).toMatchObject([{ clearedAt: expect.any(String), diagnosis: { cause: 'node_down' } }]);
  });

  it('the incident of an arbiter that is back ends as over, even if a cluster is off-boarded meanwhile', async () => {
    await arbiterAway();
    await all(withoutArbiter);
    await app.pass();
    await app.instance({});
    await all((name) => (name === 'pair' ? reconnecting(name) : {}));
    await minutes(2);
    await app.database.write((tx) => tx.manager.update(Cluster, { id: ids['pair'] }, { state: 'registered' }));
    await app.database.write((tx) => tx.manager.delete(VoteStateRow, { clusterId: ids['pair'] }));
    await minutes(2);
    expect((await app.admin.get('/v1/incidents')).body.items).toMatchObject([{ resolution: 'healthy' }]);
  });

  it('a cluster that does not return with the others gets an incident of its own', async () => {
    await arbiterAway();
    await all(withoutArbiter);
    await app.pass();
    await app.instance({});
    await all((name) => (name === 'mill' ? reconnecting(name) : {}));
    await minutes(4);
    expect(await open()).toMatchObject([{ key: `site:${millId}`, diagnosis: { cause: 'port_blocked' } }]);
  });

  it('a dark site is one incident for all its clusters', async () => {
    for (const name of ['duo', 'pair']) await vote(name, silent(name, found('cluster_absent_at_arbiter', name)));
    await minutes(3);
    expect(await open()).toMatchObject([
      { key: `site:${app.customerId}`, diagnosis: { cause: 'site_dark' }, affected: { customers: 1, clusters: 2 } },
    ]);
    expect(toProvider()).toHaveLength(1);
  });

  describe('of rarer causes', { tags: 'thorough' }, () => {
    it('a failed jump host is one incident for the clusters behind it, and calls no node down', async () => {
      const credentialId = await created(app.admin, '/v1/ssh-credentials', { name: 'j', user: 'jump', generate: true });
      const jumpHost = { name: 'bastion', customerId: app.customerId, address: 'bastion.example', credentialId };
      const via = await created(app.admin, '/v1/jump-hosts', jumpHost);
      await app.database.write((tx) => tx.manager.update(Node, { customerId: app.customerId }, { via }));
      for (const name of ['duo', 'pair']) {
        const unreachable = onBoth(name, 'node_unreachable', { reason: 'jump_host_failed' });
        await vote(name, { ...silent(name), findings: [found('no_fresh_node_view', name), ...unreachable] });
      }
      await minutes(10);
      const what = expect.stringMatching(/^Umpire cannot get through the jump host bastion to (?=.*duo-1)(?=.*pair-2)/);
      expect(await open()).toMatchObject([
        { diagnosis: { cause: 'jump_host_failed', what }, affected: { clusters: 2 } },
      ]);
    });

    it('an arbiter behind a failed jump host is one incident, which names the hop to the provider only', async () => {
      const credentialId = await created(app.admin, '/v1/ssh-credentials', { name: 'j', user: 'jump', generate: true });
      const via = await created(app.admin, '/v1/jump-hosts', { name: 'gate', address: 'gate.example', credentialId });
      await app.database.write((tx) => tx.manager.update(Arbiter, { id: app.arbiterId }, { via }));
      await app.instance({ state: 'unreachable', findings: [found('jump_host_failed', 'north')] });
      const findings = [found('arbiter_unreadable', 'arbiter', { reason: 'jump_host_failed' })];
      await all(() => ({ state: 'unknown', presence: 'unknown', arbiterVote: 'unknown', findings }));
      await minutes(3);
      const what = 'The arbiter north is behind the jump host gate, and Umpire cannot get through that.';
      expect(await open()).toMatchObject([{ diagnosis: { what, action: { command: 'umpire test-arbiter north' } } }]);
      const { agent: customer } = await app.tokenFor({ scopes: ['read'], customerId: millId });
      const { body } = await customer.get('/v1/incidents').expect(200);
      expect(body.items[0].diagnosis.what).toBe(
        'The arbiter is behind a jump host, and Umpire cannot get through that.',
      );
      expect(JSON.stringify(body)).not.toMatch(/gate|north/);
    });

    it('the missing tunnels of one site are one incident, also if other sites miss theirs while one calls in', async () => {
      await callIn();
      await all((name) => (name === 'mill' ? {} : uncalled(name)));
      await minutes(3);
      const hosts = ['duo-1.example', 'duo-2.example', 'pair-1.example', 'pair-2.example'];
      const [incident, ...others] = await open();
      expect(others).toEqual([]);
      expect(incident).toMatchObject({ key: `site:${app.customerId}`, diagnosis: { cause: 'only_tunnel_absent' } });
      expect(incident?.diagnosis.meaning).toContain('still gets the arbiter’s vote');
      expect(incident?.diagnosis.action?.hosts.toSorted()).toEqual(hosts);
      await all((name) => (name === 'pair' ? {} : uncalled(name)));
      await minutes(3);
      expect((await open()).map(({ key }) => key)).toEqual([`site:${millId}`, `site:${app.customerId}`]);
    });

    it.each([
      ['tunnel_absent', 'tunnel_port_blocked'],
      ['tunnel_server_unreachable', 'tunnel_server_down'],
    ])('%s at all customers is one incident of the provider, until a site alone stays away', async (reason, cause) => {
      await app.admin.post('/v1/mail-recipients').send({ address: 'it@mill.example', customerId: millId }).expect(201);
      await callIn();
      await all((name) => uncalled(name, reason));
      await minutes(5);
      const diagnosis = { cause, action: { command: 'umpire tunnels' } };
      expect(await open()).toMatchObject([{ key: 'tunnels', customerId: null, diagnosis, affected: { clusters: 3 } }]);
      await all((name) => (name === 'mill' ? uncalled(name) : {}));
      await minutes(2);
      expect(app.incidentNotices).toMatchObject([{ customerId: null }]);
      await minutes(2);
      expect(await open()).toMatchObject([{ key: `site:${millId}`, diagnosis: { cause: 'only_tunnel_absent' } }]);
      expect(toProvider()).toContainEqual(expect.stringMatching(/^Resolved: .*Umpire’s tunnel/));
    });

    it('a site that goes dark while the tunnel server is down gets an incident of its own', async () => {
      const reason = 'tunnel_server_unreachable';
      await all((name) => uncalled(name, reason));
      await minutes(3);
      await vote('mill', {
        ...uncalled('mill', reason, found('cluster_absent_at_arbiter', 'mill')),
        arbiterVote: 'none',
      });
      await minutes(1.5);
      expect((await open()).map(({ diagnosis }) => diagnosis.cause)).toEqual(['site_dark', 'tunnel_server_down']);
    });

    it('a contested tunnel is an incident that says to find the clone', async () => {
      const findings = [found('node_unreachable', 'duo-2.example', { reason: 'tunnel_contested' })];
      await vote('duo', { state: 'unknown', presence: 'unknown', findings });
      await minutes(3);
      expect(toProvider()).toEqual(['Bakery/duo: [error] Two hosts connect as duo-2.example, so Umpire uses neither.']);
    });

    describe('beside a contested tunnel', () => {
      const contested = found('node_unreachable', 'duo-2.example', { reason: 'tunnel_contested' });
      const clone = found('client_from_elsewhere', 'duo-2.example');
      const shows = async (...findings: ReturnType<typeof found>[]): Promise<string[]> => {
        const state = findings.includes(contested) && !findings.includes(clone) ? 'unknown' : 'at-risk';
        await vote('duo', { state, presence: state === 'unknown' ? state : 'degraded', findings });
        await minutes(6);
        return (await open()).map(({ severity, diagnosis }) => `${severity} ${diagnosis.cause}`).toSorted();
      };

      it.each([
        ['after', contested],
        ['before', clone],
      ])('a client with the id of that node is in the same incident, if it comes %s', async (_, first) => {
        await shows(first);
        expect(await shows(contested, clone)).toEqual(['critical tunnel_contested']);
        expect((await open())[0]?.diagnosis).toMatchObject({
          what: expect.stringMatching(/^Two hosts connect as duo-2.* has a client at qnetd/),
          action: { command: expect.stringContaining('mask --now corosync-qdevice corosync') },
        });
      });

      it('a client that outlasts the contest is not called resolved (invariant 48)', async () => {
        await shows(contested, clone);
        expect(await shows(clone)).toEqual(['critical unknown_client']);
      });

      it('a client with another id has an incident of its own', async () => {
        await shows(contested);
        expect(await shows(contested, found('client_from_elsewhere', 'duo-1.example'))).toEqual([
          'critical unknown_client',
          expect.stringContaining('tunnel_contested'),
        ]);
      });
    });

    it('if no host answers, the incident is about Umpire, also for the arbiter that timed out first', async () => {
      await arbiterAway();
      await app.pass(31);
      await all((name) => silent(name, ARBITER_AWAY));
      await minutes(3);
      expect(await open()).toMatchObject([{ key: 'umpire', affected: { clusters: 3 } }]);
      await app.instance({});
      await all(() => ({}));
      await minutes(2);
      expect(await open()).toEqual([]);
    });

    it('clusters that Umpire is too busy to check are one incident, which no customer owns', async () => {
      await all((name) => ({ state: 'unknown', presence: 'unknown', findings: [found('no_fresh_node_view', name)] }));
      await minutes(3);
      expect(await open()).toMatchObject([{ key: 'checks', customerId: null, affected: { clusters: 3 } }]);
      await all(() => ({}));
      await minutes(2);
      expect(toProvider()).toEqual([
        '[error] Umpire is behind with its checks.',
        'Resolved: Umpire is behind with its checks.',
      ]);
    });
  });

  it('another cause is told once it has lasted, and muting an alert mutes its incident', async () => {
    await app.withoutGracePeriods();
    await vote('duo', nodeDown('duo'));
    await settle();
    const cutOff = nodeDown('duo');
    await vote('duo', { ...cutOff, findings: [...(cutOff.findings ?? []), found('node_inquorate', 'duo-2.example')] });
    await app.pass();
    expect(toProvider()).toHaveLength(1);
    await app.pass(30);
    expect(toProvider()[1]).toMatch(/Update: duo-2.example is running, but cut off/);

    const [alert] = await app.alerts('?state=open');
    const mutedUntil = iso(plus(app.clock.now(), DAY_MS));
    await app.admin.patch(`/v1/alerts/${alert?.id}`).set('If-Match', '*').send({ mutedUntil }).expect(200);
    await vote('duo', nodeDown('duo'));
    await minutes(7);
    expect(await open()).toMatchObject([{ mutedUntil, diagnosis: { cause: 'node_down' } }]);
    expect(toProvider()).toHaveLength(2);
  });

  it('no alert opens for what a running job does, but one does if that outlasts the job, or a node dies', async () => {
    const isRunning = vi
      .spyOn(app.umpire.app.get(WatchedStore, { strict: false }), 'isJobRunningOn')
      .mockResolvedValue(true);
    await vote('duo', absent(...onBoth('duo', 'qdevice_down')));
    await minutes(1);
    expect(await app.alerts()).toEqual([]);
    await vote('duo', nodeDown('duo'));
    await app.pass();
    expect((await app.alerts()).map(({ rule }) => rule)).toEqual(['next_failure_fatal']);

    await vote('duo', absent(...onBoth('duo', 'qdevice_down')));
    await app.pass();
    isRunning.mockRestore();
    await app.pass(6);
    expect((await app.alerts()).map(({ rule }) => rule)).toContain('vote_absent');
    expect(await open()).toHaveLength(1);
  });

  it('no alert opens from the old view of a node that qnetd already gives its vote', async () => {
    const granted = onBoth('duo', 'views_disagree', { nodeSays: 'not-cast', arbiterSays: 'ack' });
    await vote('duo', absent(...onBoth('duo', 'device_not_connected'), ...granted));
    await minutes(1);
    expect(await app.alerts()).toEqual([]);
    await minutes(2);
    expect((await app.alerts()).map(({ rule }) => rule)).toEqual(['vote_absent']);
  });
});

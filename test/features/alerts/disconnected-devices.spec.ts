import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Incident } from '../../../client/umpire.ts';
import { onEachDatabasePreferringPostgres } from '../each-database.ts';
import { startAlertsApp, type AlertsApp } from './alerts-app.ts';
import { disconnected, found, reconnecting, silent, type Vote } from './troubled-votes.ts';

const PENDING = disconnected('duo', { reason: 'attempt_pending' });
const REFUSED = disconnected('duo', { reason: 'handshake_failed' });

onEachDatabasePreferringPostgres('a device without a connection', (start) => {
  let app: AlertsApp;

  beforeEach(async () => {
    app = await startAlertsApp(start);
    await app.instance({});
  });
  afterEach(() => app.close());

  /** Lets time pass in rounds of ten seconds, while the vote is in this state. */
  const seconds = async (count: number, vote: Vote) => {
    await app.vote(vote);
    for (let passed = 0; passed < count; passed += 10) await app.pass(10);
  };
  const incidents = async (query = ''): Promise<Incident[]> =>
    (await app.admin.get(`/v1/incidents${query}`).expect(200)).body.items;
  const causes = async (query?: string) => (await incidents(query)).map(({ diagnosis }) => diagnosis.cause);

  describe('whose log does not always show that qnetd refuses it', () => {
    it('causes one incident if it is read before its first attempt has ended', async () => {
      await seconds(20, PENDING);
      await seconds(20, REFUSED);
      expect(await causes()).toEqual(['certificate_refused']);
    });

    it('causes one incident if another alert opens while the log shows nothing', async () => {
      await seconds(270, REFUSED);
      expect(await app.alerts('?state=open')).toMatchObject([{ rule: 'next_failure_fatal' }]);
      await seconds(60, PENDING);
      expect(await app.alerts('?state=open')).toContainEqual(expect.objectContaining({ rule: 'vote_at_risk' }));
      await seconds(240, REFUSED);
      expect(await causes()).toEqual(['certificate_refused']);
    });

    it('is said to be disconnected for an unknown reason if that lasts', async () => {
      await seconds(270, REFUSED);
      await seconds(210, PENDING);
      expect(await causes('?state=open')).toEqual(['device_disconnected']);
    });
  });

  describe('while its site has an incident', () => {
    const openKeys = async () => (await incidents('?state=open')).map(({ key }) => key).toSorted();
    /** @returns the id of another cluster of the customer, none of whose devices gets through */
    const blockOtherCluster = async (): Promise<string> => {
      const pairId = await app.cluster('pair');
      await app.vote(reconnecting('pair'), pairId);
      await seconds(180, {});
      return pairId;
    };

    it('waits while the same port is blocked, and sends a message only if it outlasts that', async () => {
      const pairId = await blockOtherCluster();
      await seconds(20, disconnected('duo'));
      expect(await openKeys()).toEqual([`site:${app.customerId}`]);
      await app.vote({}, pairId);
      await seconds(20, disconnected('duo'));
      expect((await incidents()).filter(({ notified }) => notified)).toMatchObject([{ key: `site:${app.customerId}` }]);
      await seconds(180, disconnected('duo'));
      expect(await openKeys()).toEqual([`cluster:${app.clusterId}`]);
    });

    it('gets its own if the other cluster stays blocked', async () => {
      await blockOtherCluster();
      await seconds(60, disconnected('duo'));
      expect(await openKeys()).toEqual([`cluster:${app.clusterId}`, `site:${app.customerId}`]);
    });

    it('gets its own if that is about something else', async () => {
      await app.vote(silent('pair', found('cluster_absent_at_arbiter', 'pair')), await app.cluster('pair'));
      await seconds(180, {});
      await seconds(20, disconnected('duo'));
      expect(await causes()).toEqual(['port_blocked', 'site_dark']);
    });
  });
});

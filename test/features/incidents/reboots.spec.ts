import { beforeEach, expect, it } from 'vitest';
import type { Incident } from '../../../client/umpire.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { onEachDatabasePreferringPostgres } from '../each-database.ts';
import { startAlertsApp } from '../alerts/alerts-app.ts';
import { nodeDown, rejoined } from '../alerts/troubled-votes.ts';

onEachDatabasePreferringPostgres('a node that rejoins its cluster before Umpire can log in again', (start) => {
  const app = forEachTest(() => startAlertsApp(start));
  beforeEach(async () => {
    await app.instance({});
  });

  const minutes = async (count: number) => {
    for (let half = 0; half < 2 * count; half += 1) await app.pass(30);
  };
  const openCauses = async () => {
    const { body } = await app.admin.get('/v1/incidents?state=open').expect(200);
    return (body.items as Incident[]).map(({ diagnosis }) => diagnosis.cause);
  };
  /** The node returns just before the alert `vote_at_risk` opens. */
  const reboot = async (reason: string) => {
    await app.vote(nodeDown('duo'));
    await minutes(4.5);
    expect(await app.alerts('?state=open')).toMatchObject([{ rule: 'next_failure_fatal' }]);
    await app.vote(rejoined('duo', reason));
    await app.pass(30);
    expect(await app.alerts('?state=open')).toContainEqual(expect.objectContaining({ rule: 'vote_at_risk' }));
  };

  it.each(['ssh_connection_refused', 'ssh_connect_timeout', 'tunnel_absent'])(
    'causes no second incident: %s',
    async (reason) => {
      await reboot(reason);
      await app.vote({});
      await minutes(3);
      expect(app.incidentNotices.filter((one) => !one.isForCustomerOnly).map(({ subject }) => subject)).toEqual([
        'Bakery/duo: [error] duo-2.example is down.',
        'Bakery/duo: Resolved: duo-2.example is down.',
      ]);
    },
  );

  it('gets an incident of its own if that lasts', async () => {
    await reboot('ssh_connection_refused');
    await minutes(3.5);
    expect(await openCauses()).toEqual(['ssh_refused']);
  });

  it('gets one at once if it shows another host key', async () => {
    await reboot('host_key_mismatch');
    expect(await openCauses()).toContain('host_key_changed');
  });
});

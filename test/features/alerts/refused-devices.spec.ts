import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Incident } from '../../../client/umpire.ts';
import { WorkerLoops } from '../../../src/platform/clock/worker-loops.ts';
import { onEachDatabasePreferringPostgres } from '../each-database.ts';
import { startAlertsApp, type AlertsApp } from './alerts-app.ts';
import { disconnected } from './troubled-votes.ts';

onEachDatabasePreferringPostgres('a device whose log does not always show that qnetd refuses it', (start) => {
  let app: AlertsApp;

  beforeEach(async () => {
    // Only `pass` evaluates, so that no round sees the clock jump.
    vi.spyOn(WorkerLoops.prototype, 'start').mockReturnValue();
    app = await startAlertsApp(start);
    await app.instance({});
  });
  afterEach(() => app.close());

  /** Lets time pass in rounds of ten seconds, while the device gives this reason. */
  const seconds = async (count: number, reason: string) => {
    await app.vote(disconnected('duo', reason));
    for (let passed = 0; passed < count; passed += 10) await app.pass(10);
  };
  const causes = async (query = '') => {
    const { body } = await app.admin.get(`/v1/incidents${query}`).expect(200);
    return (body.items as Incident[]).map(({ diagnosis }) => diagnosis.cause);
  };

  it('causes one incident if it is read before its first attempt has ended', async () => {
    await seconds(20, 'attempt_pending');
    await seconds(20, 'handshake_failed');
    expect(await causes()).toEqual(['certificate_refused']);
  });

  it('causes one incident if another alert opens while the log shows nothing', async () => {
    await seconds(270, 'handshake_failed');
    expect(await app.alerts('?state=open')).toMatchObject([{ rule: 'next_failure_fatal' }]);
    await seconds(60, 'attempt_pending');
    expect(await app.alerts('?state=open')).toContainEqual(expect.objectContaining({ rule: 'vote_at_risk' }));
    await seconds(240, 'handshake_failed');
    expect(await causes()).toEqual(['certificate_refused']);
  });

  it('is said not to get through if that lasts', async () => {
    await seconds(270, 'handshake_failed');
    await seconds(210, 'attempt_pending');
    expect(await causes('?state=open')).toEqual(['port_blocked']);
  });
});

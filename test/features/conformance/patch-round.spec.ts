import { beforeAll, expect, it } from 'vitest';
import { HOUR_MS, MINUTE_MS } from '../../../src/kernel/time.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { output } from '../../unit/conformance/rules/seen.ts';
import { handsOn } from '../alerts/alerts-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { addressOf } from '../fake-cluster.ts';
import { startConformanceApp } from './conformance-app.ts';

onEachDatabase('a check of conformance in the middle of a patch round', (start) => {
  let alerts: ReturnType<typeof handsOn>;
  const app = forAllTests(() => startConformanceApp(start));
  beforeAll(() => {
    alerts = handsOn(app, { ...app, instanceId: '' });
  });

  const change = async (node: number, printed: Record<string, ReturnType<typeof output>>) => {
    app.hosts.printed.set(addressOf(node), { ...app.hosts.printed.get(addressOf(node)), ...printed });
    await app.checkNow('clusters');
    await alerts.pass(11);
  };
  const upgrade = (node: number, version: string) =>
    change(node, { packages: output(`corosync-qdevice installed ${version}\n`) });
  const wait = async (ms: number) => {
    app.clock.advance(ms);
    await alerts.pass(11);
  };
  const eventsIn = (notices: typeof alerts.notices) =>
    notices.filter(({ data }) => data['rule'] === 'not_conformant').map(({ event }) => event);

  it('opens the alert at once, but tells nobody if the other node follows within a day', async () => {
    await upgrade(1, '3.0.3-2');
    expect(eventsIn(alerts.notices)).toEqual(['alert.opened']);
    await wait(23 * HOUR_MS);
    await upgrade(2, '3.0.3-2');
    await wait(2 * HOUR_MS);
    expect(eventsIn(alerts.notices)).toEqual(['alert.opened', 'alert.resolved']);
    expect(eventsIn(alerts.incidentNotices)).toEqual([]);
  });

  it('says that the versions differ once that has lasted for a day', async () => {
    await upgrade(1, '3.0.3-3');
    await wait(25 * HOUR_MS);
    expect(eventsIn(alerts.incidentNotices)).toEqual(['incident.opened']);
    expect(alerts.incidentNotices.at(-1)?.subject).toContain('has different versions of corosync-qdevice');
    await upgrade(2, '3.0.3-3');
    await wait(2 * HOUR_MS);
  });

  it('tells nobody of a check that fails only while a node reboots', async () => {
    const earlier = alerts.incidentNotices.length;
    const printed = app.hosts.printed.get(addressOf(2)) ?? {};
    await change(2, { boot: output('disabled') });
    app.hosts.printed.set(addressOf(2), printed);
    await wait(11 * MINUTE_MS);
    await app.turn();
    await wait(0);
    await wait(HOUR_MS);
    expect(eventsIn(alerts.incidentNotices.slice(earlier))).toEqual([]);
  });

  it('reports any other failed check once a second check has confirmed it', async () => {
    const earlier = alerts.incidentNotices.length;
    await upgrade(1, '3.0.3-4');
    await change(2, { boot: output('disabled') });
    await wait(11 * MINUTE_MS);
    await app.turn();
    await wait(4 * MINUTE_MS);
    expect(eventsIn(alerts.incidentNotices.slice(earlier))).toEqual(['incident.opened']);
  });
});

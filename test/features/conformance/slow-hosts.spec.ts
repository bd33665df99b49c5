import { beforeEach, describe, expect, it } from 'vitest';
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../src/kernel/time.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { output } from '../../unit/conformance/rules/seen.ts';
import { handsOn } from '../alerts/alerts-app.ts';
import { startApp } from '../app.ts';
import { addressOf, ARBITER_ADDRESS } from '../fake-cluster.ts';
import { startConformanceApp } from './conformance-app.ts';

const app = forEachTest(() => startConformanceApp(startApp));

describe.each([
  ['arbiters', ARBITER_ADDRESS, 'look-conformance-arbiter.sh'],
  ['clusters', addressOf(1), 'look-conformance-node.sh'],
] as const)('the clock of a host that answers slowly, among %s', (kind, address, script) => {
  it.each([
    { takes: 10, readsAfter: 0, isAhead: 0, result: 'met' },
    { takes: 10, readsAfter: 10, isAhead: 0, result: 'met' },
    { takes: 10, readsAfter: 10, isAhead: 3, result: 'failed' },
    { takes: 10, readsAfter: 0, isAhead: -3, result: 'failed' },
    { takes: 50, readsAfter: 50, isAhead: -40, result: 'unknown' },
  ])(
    'is $result if it is $isAhead s ahead, and is read after $readsAfter of $takes s',
    async ({ takes, readsAfter, isAhead, result }) => {
      const answerSlowly = () => {
        const clock = output(String(app.clock.now() + (readsAfter + isAhead) * SECOND_MS));
        app.hosts.printed.set(address, { ...app.hosts.printed.get(address), clock });
        app.clock.advance(takes * SECOND_MS);
        return undefined;
      };
      app.hosts.before(script, answerSlowly, address);
      const { checks } = await app.checkNow(kind);
      const subject = kind === 'arbiters' ? 'north' : address;
      expect(checks).toContainEqual(expect.objectContaining({ code: 'clock_right', subject, result }));
    },
  );
});

describe('a failed check whose host is away when it is repeated', () => {
  let alerts: ReturnType<typeof handsOn>;

  const checkAfter = async (ms: number) => {
    app.clock.advance(ms);
    await app.turn();
    await alerts.pass(11);
  };
  const messages = () =>
    alerts.incidentNotices.filter(({ data }) => data['rule'] === 'not_conformant').map(({ event }) => event);

  beforeEach(async () => {
    alerts = handsOn(app, { ...app, instanceId: '' });
    app.oldQnetd(true);
    await checkAfter(0);
    app.hosts.cluster.arbiterIsDown = true;
    await checkAfter(11 * MINUTE_MS);
    await checkAfter(10 * MINUTE_MS);
    app.hosts.cluster.arbiterIsDown = false;
  });

  it('keeps its alert, but sends no message if it is met afterwards', async () => {
    expect(await alerts.alerts('?rule=not_conformant&state=open')).toHaveLength(1);
    app.oldQnetd(false);
    await checkAfter(HOUR_MS);
    expect(await alerts.alerts('?rule=not_conformant&state=open')).toEqual([]);
    expect(messages()).toEqual([]);
  });

  it('sends its message as soon as it has failed again', async () => {
    expect(messages()).toEqual([]);
    await checkAfter(HOUR_MS);
    expect(messages()).toEqual(['incident.opened']);
  });
});

import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { startWebServer } from '../../unit/platform/webhook/web-server.ts';
import { startApp, TestClock, type TestApp } from '../app.ts';
import { startAlertmanager } from '../alerts/alertmanager.ts';
import { ALLOWED, enqueue, registerAt, settled } from './receiver.ts';
import { answering, KEY, SERVICES } from './services.ts';

const EVENTS = { open: 'incident.opened', update: 'incident.updated', resolve: 'incident.resolved' } as const;

let app: TestApp;
let since: string;
beforeAll(async () => {
  // Alertmanager compares the times in alerts with its own clock.
  const clock = new TestClock();
  clock.advance(Date.now() - 100_000 - clock.now());
  since = new Date(clock.now()).toISOString();
  app = await startApp({ config: ALLOWED, clock });
});
afterAll(() => app.close());

const receiver = async (asked: object) => {
  const web = await startWebServer();
  const { id } = await registerAt(app, web, asked);
  onTestFinished(async () => {
    await app.admin.delete(`/v1/webhooks/${id}`).set('If-Match', '*').expect(204);
    await web.close();
  });
  const send = async (action: keyof typeof EVENTS, severity: string): Promise<void> => {
    app.clock.advance(1_000);
    const resolution = action === 'resolve' ? 'healthy' : null;
    const problem = { dedupKey: 'k', rule: 'vote_absent', summary: 'No vote.', findings: [], since };
    await enqueue(app, { event: EVENTS[action], thread: 'k', data: { ...problem, action, severity, resolution } });
    expect((await settled(app, id))[0]).toMatchObject({ state: 'delivered', attempts: 1 });
  };
  return { web, id, send };
};

describe('a change of severity', () => {
  it('leaves nothing firing under the old label in a real Alertmanager', { tags: 'alertmanager' }, async () => {
    const manager = await startAlertmanager(1);
    onTestFinished(() => manager.stop());
    const { send } = await receiver({ format: 'alertmanager', url: manager.url });
    const firing = async () => (await manager.firing()).map(({ labels }) => labels['severity']);
    await send('open', 'warning');
    await send('update', 'critical');
    expect(await firing()).toEqual(['critical']);
    await send('update', 'warning');
    expect(await firing()).toEqual(['warning']);
    await send('resolve', 'error');
    expect(await firing()).toEqual([]);
  });

  it('replaces the alert in Jira, where an update also pages again after somebody has closed it', async () => {
    const { web, id, send } = await receiver({ format: 'jira', credential: KEY });
    const url = `http://127.0.0.1:${web.port}${SERVICES.jira.path}`;
    await app.admin.patch(`/v1/webhooks/${id}`).set('If-Match', '*').send({ url }).expect(200);
    // At most one open alert has an alias. Creating it again changes nothing.
    const open = new Map<string, string>();
    web.answer = (response, request, socket) => {
      const { alias, priority } = JSON.parse(request.body) as { alias?: string; priority: string };
      if (alias !== undefined && !open.has(alias)) open.set(alias, priority);
      open.delete(decodeURIComponent(/([^/]+)\/close\?/.exec(request.path)?.[1] ?? ''));
      answering(SERVICES.jira)(response, request, socket);
    };
    await send('open', 'warning');
    await send('update', 'critical');
    expect([...open.values()]).toEqual(['P1']);
    open.clear();
    await send('update', 'critical');
    expect([...open.values()]).toEqual(['P1']);
    await send('resolve', 'critical');
    expect(open.size).toBe(0);
  });
});

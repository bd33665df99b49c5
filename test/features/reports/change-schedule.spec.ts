import { expect, it } from 'vitest';
import { forAllTests } from '../../runner/set-up.ts';
import { created } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';

const PATH = '/v1/report-schedules';

onEachDatabase('changing a report schedule', (start) => {
  const app = forAllTests(() => start());
  const add = (kind: string, more: object = {}): Promise<string> =>
    created(app.admin, PATH, { kind, covers: 'month', timeZone: 'UTC', ...more });
  const change = async (id: string, body: object, status = 200) =>
    (await app.admin.patch(`${PATH}/${id}`).set('If-Match', '*').send(body).expect(status)).body;

  it('keeps what is left out, and a custom time until it is reset', async () => {
    const kept = { language: 'de', format: 'csv', frameworks: ['nis2'], deliver: ['mail'], cron: '0 7 2 * *' };
    const id = await add('access', kept);
    expect(await change(id, { covers: 'week' })).toMatchObject({ ...kept, covers: 'week', version: 2 });
    const { cron, nextAt } = await change(id, { cron: null });
    expect([cron, new Date(nextAt).getUTCDay()]).toEqual(['0 6 * * 1', 1]);
  });

  it('gives an archive its format, and takes it back', async () => {
    const id = await add('changes');
    expect((await change(id, { kind: 'audit' })).format).toBe('zip');
    expect((await change(id, { kind: 'changes' })).format).toBe('pdf');
  });

  it('refuses an invalid time, and a duplicate of another schedule', async () => {
    const [id] = [await add('exposure'), await add('summary')];
    await change(id, { cron: 'often' }, 400);
    expect((await change(id, { kind: 'summary' }, 409)).code).toBe('already_exists');
  });
});

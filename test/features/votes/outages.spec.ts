import { expect, it } from 'vitest';
import type { NodeOutage } from '../../../client/umpire.ts';
import { DAY_MS, iso, SECOND_MS } from '../../../src/kernel/time.ts';
import { PruneHistory } from '../../../src/votes/store/prune-history.ts';
import type { NewReading } from '../../../src/votes/store/source.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { onEachDatabase } from '../each-database.ts';
import { sourcesOf, startWellApp } from './sources.ts';

const NO_COROSYNC = { exitCode: 1, stdout: '', stderr: 'Cannot initialize CMAP service\n' };
const NO_DEVICE = {
  exitCode: 3,
  stdout: '',
  stderr: "corosync-qdevice-tool: Can't connect to QDevice socket (is QDevice running?): No such file or directory\n",
};

onEachDatabase('the outage of a node', (start) => {
  const app = forEachTest(() => startWellApp(start));

  const { saying, keep, sweep, state } = sourcesOf(() => app);
  const outages = async (query = ''): Promise<NodeOutage[]> =>
    (await app.admin.get(`/v1/clusters/${app.clusterId}/outages?${query}`).expect(200)).body.items;
  /** @returns its time */
  const later = async (reading: NewReading): Promise<string> => {
    app.clock.advance(SECOND_MS);
    await keep({ ...reading, at: app.clock.now() });
    return iso(app.clock.now());
  };
  const withoutCorosync = ({ raw, ...reading }: NewReading): NewReading => ({
    ...reading,
    raw: { tools: { ...('tools' in raw && raw.tools), quorum: NO_COROSYNC, device: NO_DEVICE } },
  });

  it('lasts until it is back, and is deleted when it is old', async () => {
    const well = await saying(2);
    const from = await later(withoutCorosync(well));
    const { address } = well.source as { address: string };
    expect(await outages()).toMatchObject([{ address, from, to: null }]);
    const to = await later(well);
    expect(await outages(`from=${from}`)).toMatchObject([{ address, from, to }]);
    expect(await outages(`from=${to}`)).toEqual([]);
    app.clock.advance((app.config.transitionsDays + 1) * DAY_MS);
    await app.umpire.app.get(PruneHistory, { strict: false }).run();
    expect(await outages()).toEqual([]);
  });

  it('does not cover time in which nobody watched', async () => {
    await later(withoutCorosync(await saying(2)));
    const { freshUntil } = (await state()) ?? expect.fail();
    app.clock.advance(DAY_MS);
    await sweep();
    expect(await outages()).toMatchObject([{ to: iso(freshUntil ?? expect.fail()) }]);
  });
});

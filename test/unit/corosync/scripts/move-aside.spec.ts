import { describe, expect, it } from 'vitest';
import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import { change, link, prints } from './refusals/table.ts';
import { Sandbox } from './sandbox/sandbox.ts';

const OF_QNETD = '/etc/corosync/qnetd/nssdb';
const LIVE = '/etc/corosync/qdevice/net/nssdb';
const OF_NODE = '/etc/corosync/qdevice-nssdb';

describe('an NSS database that Umpire did not create (invariant 53)', () => {
  it.each([
    ['its qnetd is retired', OF_QNETD, OF_QNETD, change(SCRIPTS.retireStockQnetd)],
    [
      'its device is adopted',
      `${LIVE}.umpire-1.before`,
      OF_NODE,
      change(SCRIPTS.deleteOldDatabases, [LIVE, 'adopted']),
    ],
    ['an off-boarding finds it in use', `${LIVE}.umpire-aside-2`, OF_NODE, change(SCRIPTS.deleteDatabase)],
    ['an off-boarding finds it left by a job', `${LIVE}.umpire-1.before`, OF_NODE, change(SCRIPTS.deleteDatabase)],
  ])('is moved aside, never over an earlier one, when %s', async (_, place, name, run) => {
    using host = new Sandbox();
    await prints('corosync-qnetd-tool', '*', 'Connected clients: 0')(host);
    host.write(`${LIVE}.umpire-1/key4.db`);
    await link(LIVE, 'nssdb.umpire-1')(host);
    for (const key of ['first', 'second', 'third']) {
      host.write(`${place}/key4.db`, key);
      expect(await run(host)).toMatchObject({ exitCode: 0 });
    }
    expect(await run(host)).toMatchObject({ exitCode: 0 });
    const kept = ['', '.2', '.3', '.4'].map((number) => host.read(`${name}.before-umpire${number}/key4.db`));
    expect(kept).toEqual(['first', 'second', 'third', null]);
    expect(host.read(`${place}/key4.db`)).toBeNull();
  });
});

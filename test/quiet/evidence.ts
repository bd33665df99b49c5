import { cp, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { LabHost } from '../lab/host.ts';
import type { Fleet } from './fleet.ts';

const JOURNAL = "journalctl --no-pager -o short-iso-precise | grep -v 'sshd\\['";

/** A journal does not outlast a boot, so it is stored as soon as an event has failed. One that cannot be read is stored as its error. */
export const storeJournals = async (hosts: readonly LabHost[], directory: string, prefix: string): Promise<void> => {
  for (const host of hosts) {
    const journal = await host.run(JOURNAL).then(({ stdout }) => stdout, String);
    await writeFile(join(directory, `${prefix}-${host.name}.log`), journal);
  }
};

/** The incidents of the whole fleet since an event began. CI keeps no files, so this is printed. */
export const incidentsSince = (fleet: Fleet, startedAt: number): Promise<string> =>
  fleet.umpire('history', '--since', `${Math.ceil((Date.now() - startedAt) / 60_000)}m`).catch(String);

/** It has every alert with its findings, every incident, and the history of each vote. */
export const storeDatabase = async ({ server: { host } }: Fleet, directory: string): Promise<void> => {
  await host.powerOn();
  await host.run(
    'systemctl stop umpire; mkdir /run/umpire-lab/data && cp /var/lib/umpire/*.sqlite* /run/umpire-lab/data',
  );
  await cp(join(host.shared, 'data'), directory, { recursive: true });
};

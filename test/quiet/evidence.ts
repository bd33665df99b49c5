import { cp, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { LabHost } from '../lab/host.ts';
import type { LabFleet } from './lab-fleet.ts';

const JOURNAL = "journalctl --no-pager -o short-iso-precise | grep -v 'sshd\\['";

/** One that cannot be read is stored as its error. */
export const storeJournals = async (hosts: readonly LabHost[], directory: string, prefix: string): Promise<void> => {
  for (const host of hosts) {
    const journal = await host.run(JOURNAL).then(({ stdout }) => stdout, String);
    await writeFile(join(directory, `${prefix}-${host.name}.log`), journal);
  }
};

const entryLine = (json: string): string => {
  const entry = JSON.parse(json) as Record<string, string | undefined>;
  const time = (microseconds = '0'): string => new Date(Number(microseconds) / 1_000).toISOString().slice(11, 23);
  const monotonic = (Number(entry['__MONOTONIC_TIMESTAMP']) / 1e6).toFixed(3);
  const [real, own] = [entry['_SOURCE_REALTIME_TIMESTAMP'], entry['__REALTIME_TIMESTAMP']].map(time);
  return `${real} ${own} ${entry['_BOOT_ID']?.slice(0, 8)} ${monotonic} ${entry['SYSLOG_IDENTIFIER']}: ${entry['MESSAGE']}`;
};

/** What corosync and its device logged in all boots. A line has the machine's time, the node's, the boot and the monotonic time. */
export const storeQuorumJournals = async (nodes: readonly LabHost[], directory: string): Promise<void> => {
  for (const node of nodes) {
    const journal = await node
      .run('journalctl -q -o json -u corosync -u corosync-qdevice')
      .then(({ stdout }) => stdout.split('\n').filter(Boolean).map(entryLine).join('\n'), String);
    await writeFile(join(directory, `quorum-${node.name}.log`), `${journal}\n`);
  }
};

/** The incidents of the whole fleet since an event began. CI keeps no files, so this is printed. */
export const incidentsSince = (fleet: LabFleet, startedAt: number): Promise<string> =>
  fleet.umpire('history', '--since', `${Math.ceil((Date.now() - startedAt) / 60_000)}m`).catch(String);

/** It has every alert with its findings, every incident, and the history of each vote. */
export const storeDatabase = async ({ server: { host } }: LabFleet, directory: string): Promise<void> => {
  await host.powerOn();
  await host.run(
    'systemctl stop umpire; mkdir /run/umpire-lab/data && cp /var/lib/umpire/*.sqlite* /run/umpire-lab/data',
  );
  await cp(join(host.shared, 'data'), directory, { recursive: true });
};

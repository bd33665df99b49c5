import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { LabHost } from '../lab/host.ts';
import { jobsOf } from './operator.ts';
import type { Site } from './site.ts';

const HOST_STATE = `ls -lR /etc/corosync/qdevice /var/lib/umpire; tail -v -n 100 /etc/corosync/qdevice/umpire-* /etc/corosync/corosync.conf
journalctl --no-pager -o short-iso-precise | grep -v 'sshd\\['`;

/** Stores what is needed to understand a failed round. What cannot be read is stored as its error. */
export const storeEvidence = async (site: Site, directory: string, observations: object): Promise<void> => {
  await mkdir(directory, { recursive: true });
  const store = async (file: string, read: () => unknown): Promise<void> => {
    const content = await Promise.resolve().then(read).catch(String);
    await writeFile(join(directory, file), typeof content === 'string' ? content : JSON.stringify(content, null, 1));
  };
  await store('round.json', () => observations);
  await store('service.log', () => site.service.log);
  for (const host of site.lab.allHosts) await store(`${host.name}.log`, () => stateOf(host));
  await store('jobs.json', () => jobsWithTranscripts(site));
};

const stateOf = async (host: LabHost): Promise<string> => (await host.run(HOST_STATE, { allowFailure: true })).stdout;

const jobsWithTranscripts = async ({ client, service }: Site): Promise<object[]> => {
  service.signal('SIGCONT');
  const read = async (id: string): Promise<object> => ({
    ...(await client.job(id)),
    transcript: await client.get(`/v1/jobs/${id}/transcript?limit=500`),
  });
  return Promise.all((await jobsOf(client)).map(({ id }) => read(id)));
};

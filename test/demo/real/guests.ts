import assert from 'node:assert/strict';
import type { Guests } from '../../../client/umpire.ts';
import type { Client } from '../../e2e/client.ts';
import { configPathOf, rrdOn, writeVolumes } from '../../lab/guests.ts';
import { startHa } from '../../lab/ha.ts';
import type { LabCluster } from '../../lab/lab.ts';
import { until } from '../../lab/waiting.ts';

const STORAGES = `dir: local
\tpath /var/lib/vz
\tcontent images

nfs: nas
\texport /guests
\tpath /mnt/pve/nas
\tserver 192.0.2.10
\tcontent images
`;

/** `startHa` has made the first two. The last has a local disk, and stays down after its node fails. */
const GUESTS = [
  { id: 100, name: 'erp', node: 0, storage: 'nas' },
  { id: 101, name: 'mail', node: 1, storage: 'nas' },
  { id: 102, name: 'tills', node: 0, storage: 'local' },
] as const;

export const installGuests = async ({ nodes }: LabCluster): Promise<void> => {
  const first = nodes[0] ?? assert.fail();
  await first.writeFile('/etc/pve/storage.cfg', STORAGES);
  await startHa(nodes);
  for (const { id, name, node, storage } of GUESTS) {
    const own = nodes[node] ?? assert.fail();
    const volume = `${storage}:${id}/vm-${id}-disk-0.raw`;
    for (const one of storage === 'nas' ? nodes : [own]) await writeVolumes(one, [volume], name);
    await own.writeFile(configPathOf(`vm:${id}`, own.name), `name: ${name}\nmemory: 512\nscsi0: ${volume}\n`);
  }
  await first.run('cat >>/etc/pve/ha/resources.cfg', { input: '\nvm: 102\n\tstate started\n' });
  await until('the guests run', async () => {
    const rows = await rrdOn(first);
    return GUESTS.every(({ id }) => rows[`pve-vm-9.0/${id}`]?.[2] === 'running');
  });
};

/** @throws Error unless Umpire predicts what the set-up means */
export const guestsLine = async (client: Client, clusterId: string): Promise<string> => {
  const { guests } = await client.get<Guests>(`/v1/clusters/${clusterId}/guests?refresh=true`);
  const outcomes = guests.toSorted((a, b) => a.id - b.id).map(({ name, outcome }) => `${name} ${outcome}`);
  assert.deepEqual(outcomes, ['erp restarts', 'mail restarts', 'tills stays_down']);
  return 'if its node fails, erp and mail would restart. The guest tills would not, because its disk is local.';
};

import { randomUUID } from 'node:crypto';
import type { RebootLock } from '../../../client/umpire.ts';
import { LEASE_MS } from '../../../src/changes/engine/hosts/leases.ts';
import { Lease } from '../../../src/changes/engine/records/job.entity.ts';
import { Cluster } from '../../../src/inventory/clusters/cluster.entity.ts';
import { plus, SECOND_MS } from '../../../src/kernel/time.ts';
import { FakeProxmox } from '../fake-proxmox.ts';
import { created, eventually, startOnboardedApp, type JobsApp, type Wishes } from './jobs-app.ts';

/** A disk on the shared storage of `Site`. */
export const SHARED = 'scsi0: nas:100/vm-100-disk-0.raw';

/** Takes reboot locks through their real jobs. Nodes are given by their ids in corosync: 1, 2, … */
export interface Locking {
  /** The names of the nodes. */
  readonly names: readonly string[];
  /** The body of a request for the lock. */
  asking(node?: number, more?: object): object;
  /** Takes the lock, and returns its id at once. */
  take(node?: number, more?: object): Promise<string>;
  /** Takes it, and waits until it is granted. */
  grant(node?: number, more?: object): Promise<RebootLock>;
  lock(id: string): Promise<RebootLock>;
  /** The node is back at once, with another boot id. `hosts.cluster.down` switches it off. */
  reboot(node?: number): void;
  /** Only asks for the release. */
  release(id: string, body?: object): Promise<void>;
  /** Lets ten seconds pass, runs the loop of the locks, and waits for the job that this has requested. */
  round(id: string): Promise<RebootLock>;
  /** Advances the clock while a job waits. That alone would end its lease, and it would begin to wait anew. */
  passInJob(ms: number): Promise<void>;
  /** Reboots its node, and takes a granted lock to `released`. */
  finish(lock: RebootLock): Promise<RebootLock>;
  /** Makes it a cluster of Proxmox VE without guests. `site.guest(100, SHARED)` adds one. Dispose of it. */
  becomeProxmox(): Promise<FakeProxmox>;
}

export type LockApp = JobsApp & Locking;

/** For any app whose cluster is onboarded. */
export const lockingIn = async (app: JobsApp): Promise<Locking> => {
  const { admin, clusterId, hosts, clock } = app;
  const nodes: { name: string }[] = (await admin.get(`/v1/clusters/${clusterId}`).expect(200)).body.nodes;
  const names = nodes.map(({ name }) => name);
  const lock = async (id: string): Promise<RebootLock> => (await admin.get(`/v1/reboot-locks/${id}`).expect(200)).body;
  const afterJob = async (id: string): Promise<RebootLock> => {
    await app.ended((await lock(id)).jobId);
    return lock(id);
  };
  const expecting = (state: RebootLock['state'], found: RebootLock): RebootLock => {
    if (found.state !== state) throw new Error(`the lock is not ${state}: ${JSON.stringify(found)}`);
    return found;
  };
  const locking: Locking = {
    names,
    lock,
    asking: (node = 1, more = {}) => ({ clusterId, node: names[node - 1], ...more }),
    take: (node, more) => created(admin, '/v1/reboot-locks', locking.asking(node, more)),
    grant: async (node, more) => expecting('granted', await afterJob(await locking.take(node, more))),
    reboot: (id = 1) => {
      for (const node of hosts.cluster.nodes.filter((one) => one.id === id)) {
        Object.assign(node, { bootId: randomUUID(), lockMark: null });
        hosts.cluster.proxmox?.reboot(node);
      }
      hosts.cluster.down.delete(id);
    },
    release: async (id, body = {}) => void (await admin.post(`/v1/reboot-locks/${id}/release`).send(body).expect(202)),
    round: async (id) => {
      clock.advance(10 * SECOND_MS);
      await app.tick('continue-locks');
      return afterJob(id);
    },
    passInJob: (ms) =>
      app.database.write(async (tx) => {
        clock.advance(ms);
        await tx.manager.update(Lease, { subject: `cluster-${clusterId}` }, { expiresAt: plus(clock.now(), LEASE_MS) });
      }),
    finish: async ({ id, nodeName, owner }) => {
      locking.reboot(names.indexOf(nodeName) + 1);
      await locking.release(id, owner === null ? {} : { owner });
      return expecting('released', await locking.round(id));
    },
    becomeProxmox: async () => {
      await app.database.write((tx) => tx.manager.update(Cluster, { id: clusterId }, { kind: 'pve' }));
      return new FakeProxmox(hosts.cluster, names, clock);
    },
  };
  return locking;
};

/** The service with one onboarded plain cluster. */
export const startLockApp = async (wishes: Wishes = {}): Promise<LockApp> => {
  const app = await startOnboardedApp(wishes);
  return { ...app, ...(await lockingIn(app)) };
};

/** The lock once it shows what its running job waits for. */
export const whenWaiting = (app: Locking, id: string, code: string): Promise<RebootLock> =>
  eventually(
    () => app.lock(id),
    ({ findings }) => findings.some((one) => one.code === code),
  );

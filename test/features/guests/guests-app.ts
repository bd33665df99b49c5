import { vi } from 'vitest';
import type { Alert, ClusterEvent, Guests, Incident } from '../../../client/umpire.ts';
import { EnqueueNotice } from '../../../src/delivery/enqueue-notice.ts';
import { Cluster } from '../../../src/inventory/clusters/cluster.entity.ts';
import type { Notice } from '../../../src/kernel/notice.ts';
import { MINUTE_MS, SECOND_MS } from '../../../src/kernel/time.ts';
import { WatchVotes } from '../../../src/votes/watch/watch-votes.ts';
import { Site } from '../../unit/guests/site.ts';
import type { TestOptions } from '../app.ts';
import { startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import type { Start } from '../each-database.ts';
import { told } from '../fake-cluster.ts';

export const SHARED = 'scsi0: nas:100/vm-100-disk-0.raw';
export const LOCAL = 'scsi0: local-lvm:vm-100-disk-0';
export const ISO = 'ide2: local:iso/windows.iso,media=cdrom';

/** The nodes' clocks are a day ahead, which must not matter. */
const AHEAD_S = 86_400;

/** The service with one onboarded Proxmox VE cluster, whose fake nodes run the real script on the files of `site`. */
export interface GuestsApp extends JobsApp {
  readonly site: Site;
  readonly names: readonly [string, string];
  /** The messages about incidents that the provider gets. */
  readonly messages: readonly Notice[];
  /** Advances the clock, and runs one round of everything from the readings to the messages. */
  pass(minutes: number): Promise<void>;
  /** Switches the first node off or on. */
  power(isOn: boolean): void;
  /** Puts these nodes into HA's maintenance mode, and no other. The test moves the guests. */
  drain(...names: string[]): void;
  guests(query?: string): Promise<Guests>;
  openAlerts(): Promise<Alert[]>;
  incidents(): Promise<Incident[]>;
  outage(): Promise<ClusterEvent>;
  readings(): number;
}

export const startGuestsApp = async (start?: Start, options: TestOptions = {}): Promise<GuestsApp> => {
  const config = { cadence: { arbiterEveryMs: 3_600_000, nodesEveryMs: 3_600_000 } };
  const app = await startJobsApp({ app: { config, ...options }, ...(start && { start }) });
  const { hosts, clock, clusterId, admin } = app;
  await app.ended(await app.onboard());
  await app.tick('read-after-job');
  await app.database.write((tx) => tx.manager.update(Cluster, { id: clusterId }, { kind: 'pve' }));
  const nodes: { name: string; address: string }[] = (await admin.get(`/v1/clusters/${clusterId}`)).body.nodes;
  const names = nodes.map(({ name }) => name) as [string, string];
  const site = new Site(names);
  const setClock = (): void => void (site.now = Math.floor(clock.now() / SECOND_MS) + AHEAD_S);
  setClock();
  hosts.before('look-guests.sh', ({ address }) => {
    const node = nodes.find((one) => one.address === address)?.name ?? '';
    hosts.printed.set(address, { guestFacts: site.printedOn(node) });
  });
  let drained: string[] = [];
  hosts.before('look-node.sh', ({ address }) => {
    const haPause = told(drained.map((name) => `maintenance ${name}\n`).join(''));
    hosts.printed.set(address, drained.length > 0 ? { haPause } : {});
  });

  const messages: Notice[] = [];
  const outbox = app.umpire.app.get(EnqueueNotice, { strict: false });
  const enqueue = outbox.run.bind(outbox);
  vi.spyOn(outbox, 'run').mockImplementation(async (tx, notice) => {
    const isReceived = await enqueue(tx, notice);
    if (notice.event.startsWith('incident.') && !notice.isForCustomerOnly) messages.push(notice);
    return isReceived;
  });
  const list = async <T>(path: string): Promise<T[]> => (await admin.get(`/v1/${path}`).expect(200)).body.items;
  return {
    ...app,
    site,
    names,
    messages,
    pass: async (minutes) => {
      clock.advance(minutes * MINUTE_MS);
      setClock();
      await app.umpire.app.get(WatchVotes, { strict: false }).soon(clusterId);
      await app.tick('read-after-job');
      await app.tick('expire-views', 'read-guests', 'evaluate-alerts', 'update-incidents');
    },
    power: (isOn) => void (isOn ? hosts.cluster.down.delete(1) : hosts.cluster.down.add(1)),
    drain: (...own) => {
      drained = own;
      const states = names.map((name) => [name, own.includes(name) ? 'maintenance' : 'online']);
      site.manager = { node_status: Object.fromEntries(states) };
    },
    guests: async (query = '') => (await admin.get(`/v1/clusters/${clusterId}/guests?${query}`).expect(200)).body,
    openAlerts: () => list('alerts?state=open'),
    incidents: () => list('incidents'),
    outage: async () => (await list<ClusterEvent>('cluster-events?kind=node_down'))[0] as ClusterEvent,
    readings: () => hosts.calls.filter(({ script }) => script === 'look-guests.sh').length,
    close: async () => {
      site[Symbol.dispose]();
      await app.close();
    },
  };
};

/** Such as `by_hand not_under_ha`, by the id of the guest. */
export const outcomesIn = ({ guests }: Guests): Record<number, string> =>
  Object.fromEntries(
    guests.map(({ id, outcome, reasons }) => [id, [outcome, ...reasons.map(({ code }) => code)].join(' ')]),
  );

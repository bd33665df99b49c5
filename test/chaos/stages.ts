import { hostOf, untilVoted, type TestsView } from '../e2e/arbiter-life.ts';
import type { JobView } from '../e2e/client.ts';
import { Inventory } from '../e2e/inventory.ts';
import { setUpStockDevice } from '../e2e/life/events.ts';
import { LivingCluster } from '../e2e/life/living-cluster.ts';
import { untilFormed } from '../lab/formation.ts';
import { prepareStockArbiter } from '../lab/stock-flow.ts';
import { until } from '../lab/waiting.ts';
import type { Shape } from './round.ts';
import { CLUSTER, type Site } from './site.ts';

/** The state in which an operation begins. */
export type StageName = 'registered' | 'stock-device' | 'onboarded' | 'two-instances' | 'two-arbiters' | 'standby';

/** What the service has on record. */
export interface Ids {
  readonly customerId: string;
  readonly credentialId: string;
  readonly arbiterId: string;
  readonly clusterId: string;
  /** Of the lab's spare arbiter, in stages that use it. */
  readonly spareId?: string;
}

interface Stage {
  readonly from: StageName;
  readonly usesSpare?: boolean;
  readonly reach: (site: Site, ids: Ids, shape: Shape) => Promise<Partial<Ids> | void>;
}

const STAGES: Readonly<Record<Exclude<StageName, 'registered'>, Stage>> = {
  'stock-device': {
    from: 'registered',
    reach: async (site, _, shape) => {
      await prepareStockArbiter(site.lab);
      await setUpStockDevice(clusterOf(site));
      await shortenDeviceTimeouts(site, shape);
    },
  },
  onboarded: {
    from: 'registered',
    reach: async (site, { clusterId }, shape) => {
      await runJob(site, { kind: 'onboard', clusterId, options: { acceptOddNodeRisk: true } });
      await shortenDeviceTimeouts(site, shape);
    },
  },
  'two-instances': {
    from: 'onboarded',
    reach: (site, { arbiterId }) => runJob(site, { kind: 'prepare-arbiter', arbiterId }),
  },
  'two-arbiters': {
    from: 'onboarded',
    usesSpare: true,
    reach: async (site, ids) => {
      const spareId = await registerSpare(site, ids, { isolation: 'per-customer' });
      await runJob(site, { kind: 'prepare-arbiter', arbiterId: spareId, options: { customerId: ids.customerId } });
      return { spareId };
    },
  },
  standby: {
    from: 'onboarded',
    usesSpare: true,
    reach: async (site, ids) => {
      const { arbiterId, customerId } = ids;
      const spareId = await registerSpare(site, ids, { standbyFor: arbiterId });
      // The service would do this by itself, but later. If it already has begun, the request is refused.
      await site.client.ask('POST', '/v1/jobs', { kind: 'sync-standby', arbiterId, options: { customerId } });
      const tests = () => site.client.get<TestsView>(`/v1/arbiters/${arbiterId}/tests`);
      await until('the standby is ready', async () => (await tests()).standby?.ready === true, PATIENTLY);
      return { spareId };
    },
  },
};

const PATIENTLY = { withinMs: 120_000, everyMs: 250 };

/** Reaches each stage once, when it is first needed. Rounds begin from copies of its disks, so none depends on another. */
export class Stages {
  readonly #site: Site;
  readonly #shape: Shape;
  readonly #saved = new Map<StageName, Ids>();

  constructor(site: Site, shape: Shape) {
    this.#site = site;
    this.#shape = shape;
  }

  async enter(name: StageName): Promise<Ids> {
    const { lab, nodes } = this.#site;
    const ids = this.#saved.get(name) ?? (await this.#reach(name));
    await this.#site.restore(name, [lab.arbiter, ...nodes, ...(ids.spareId ? [lab.spareArbiter] : [])]);
    await untilFormed(nodes);
    if (name !== 'registered') await untilVoted(nodes);
    return ids;
  }

  async #reach(name: StageName): Promise<Ids> {
    const ids = name === 'registered' ? await register(this.#site, this.#shape) : await this.#continueTo(STAGES[name]);
    const isIdle = async (): Promise<boolean> =>
      (await this.#site.client.get<{ items: JobView[] }>('/v1/jobs')).items.every(({ endedAt }) => endedAt !== null);
    await until('all jobs have ended', isIdle, PATIENTLY);
    await this.#site.save(name);
    this.#saved.set(name, ids);
    return ids;
  }

  async #continueTo({ from, usesSpare, reach }: Stage): Promise<Ids> {
    const ids = await this.enter(from);
    if (usesSpare) await this.#site.lab.spareArbiter.powerOn();
    return { ...ids, ...(await reach(this.#site, ids, this.#shape)) };
  }
}

/** With `two_node`, both halves of a split are quorate by design, before an onboarding and again after the off-boarding. */
const withoutTwoNode = (text: string): string => text.replace(/^ *two_node: 1\n/m, '');

const register = async (site: Site, { nodes, defaultTimeouts }: Shape): Promise<Ids> => {
  await clusterOf(site).begin(nodes, (text) =>
    withoutTwoNode(defaultTimeouts ? text.replaceAll(/^ *token(_coefficient)?:.*\n/gm, '') : text),
  );
  await site.startService();
  const inventory = await Inventory.begin(site.client, site.lab);
  const { customerId, credentialId, arbiterId } = inventory;
  // The cluster belongs to its customer's own qnetd, because that exists first. A move takes it to the shared one.
  await runJob(site, { kind: 'prepare-arbiter', arbiterId, options: { customerId } });
  return { customerId, credentialId, arbiterId, clusterId: await inventory.register(CLUSTER) };
};

const clusterOf = ({ lab }: Site): LivingCluster => {
  const cluster = new LivingCluster(lab, CLUSTER);
  cluster.nodes = [...cluster.machines];
  return cluster;
};

/** They take effect at the next boot. `quorum.device.timeout` stays, because Umpire refuses a hand-over with a shorter one. */
const shortenDeviceTimeouts = async (site: Site, { defaultTimeouts }: Shape): Promise<void> => {
  if (defaultTimeouts) return;
  await clusterOf(site).edit((text) =>
    text.replace(/^( *)net \{\n/m, '$1sync_timeout: 4000\n$&$1  connect_timeout: 2000\n'),
  );
};

const registerSpare = async ({ client, lab }: Site, { credentialId }: Ids, rest: object): Promise<string> => {
  const body = { name: 'spare', credentialId, ...hostOf(lab.spareArbiter), ...rest };
  return (await client.post<{ id: string }>('/v1/arbiters', body)).id;
};

const runJob = async (site: Site, body: object): Promise<void> => {
  const { id } = await site.submit({ path: '/v1/jobs', body });
  const { kind, state, finding } = await site.client.jobEnd(String(id), { everyMs: 250 });
  if (state !== 'done') throw new Error(`${kind} ended ${state}: ${finding?.message}`);
};

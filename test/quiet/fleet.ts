import type { HostControls, LabControls } from '../lab/controls.ts';
import { SITE_CLUSTER_NAME } from '../lab/plan.ts';
import { until } from '../lab/waiting.ts';
import type { Plan, PlannedSite } from './plan.ts';
import type { Condition, SampledSite } from './record.ts';

export interface Arbiter<Host = HostControls> {
  /** In Umpire. */
  readonly name: string;
  readonly host: Host;
}

export interface Site<Host = HostControls> extends PlannedSite {
  readonly customer: string;
  /** As the command takes it. */
  readonly cluster: string;
  readonly nodes: readonly [Host, Host];
  readonly arbiter: Arbiter<Host>;
  readonly otherArbiter: Arbiter<Host>;
}

/** Asks the nodes, and not Umpire. */
export const untilWhole = async (nodes: readonly HostControls[]): Promise<void> => {
  for (const node of nodes) {
    const isWhole = async (): Promise<boolean> =>
      (await node.run('corosync-quorumtool -s', { allowFailure: true })).stdout.match(/ A,V,/g)?.length === 2;
    await until(`${node.name} sees both nodes with the vote`, isWhole, { withinMs: 180_000, everyMs: 2_000 });
  }
};

/** A provider's server, its second arbiter and its customers, in a lab or simulated. */
export abstract class Fleet<Host extends HostControls = HostControls> {
  readonly lab: LabControls<Host>;
  /** Runs Umpire, and is an arbiter too. */
  readonly server: Arbiter<Host>;
  /** Umpire could not report the loss of its own server. */
  readonly second: Arbiter<Host>;
  readonly sites: readonly Site<Host>[];

  constructor(lab: LabControls<Host>, plan: Plan) {
    this.lab = lab;
    this.server = { name: 'votes.msp.example', host: lab.arbiter };
    this.second = { name: 'fra-2', host: lab.spareArbiter };
    this.sites = plan.sites.map((site) => {
      const owner = site.branchOf ?? site.name;
      const customer = `${owner.charAt(0).toUpperCase()}${owner.slice(1)} Ltd`;
      return {
        ...site,
        customer,
        cluster: `${customer}/${site.isDirect ? site.name : SITE_CLUSTER_NAME}`,
        nodes: [lab.host(`${site.name}-1`), lab.host(`${site.name}-2`)],
        arbiter: site.usesSecondArbiter ? this.second : this.server,
        otherArbiter: site.usesSecondArbiter ? this.server : this.second,
      };
    });
  }

  /** Starts Umpire, and gives every site its vote and its recipient. @returns what is wrong from then on */
  abstract install(): Promise<Condition[]>;

  /** Runs the command on the server. @returns what it prints */
  abstract umpire(...args: readonly string[]): Promise<string>;

  abstract startSampling(site: Site): Promise<void>;

  /** What its nodes have said since the sampling began; undefined before that. */
  abstract samplesOf(site: Site, conditions: readonly Condition[]): Promise<SampledSite | undefined>;

  /** Sends a request with the command. */
  async api<Answer>(...args: readonly string[]): Promise<Answer> {
    return JSON.parse(await this.umpire('api', ...args)) as Answer;
  }
}

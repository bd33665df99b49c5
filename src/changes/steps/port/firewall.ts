import { AuditStore } from '../../../audit/audit.store.ts';
import { hostStep, jobStep, type HostStepWork, type ServicesOf, type StepWork } from '../../engine/step.ts';
import type { SeenNode } from '../../rules/gates/situation.ts';
import { FirewallRules, type Port } from './firewall-rules.ts';
import type { Arbiter, QnetdInstance } from '../../../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { theJob } from '../../../kernel/actor.ts';
import { Database } from '../../../platform/database/database.ts';
import { sourceAddresses } from '../../../votes/rules/firewall/source-addresses.ts';
import { numericAddresses } from '../../../votes/rules/addresses.ts';

interface Replaced extends Port {
  /** Whether addresses that are already admitted stay. */
  readonly keepsOthers?: boolean;
  readonly wasFirewalled: boolean;
  /** The addresses that a person has added, now and before; missing if the job leaves them as they are. */
  readonly named?: readonly string[];
  readonly namedBefore?: readonly string[];
}

/** Restricts a qnetd port to the nodes of its clusters, now and at boot. */
export const putFirewall = hostStep({
  name: 'put-firewall',
  title: 'Restrict the port to the nodes',
  undoTitle: 'Restore the previous rules',
  uses: { rules: FirewallRules },

  async do(work: HostStepWork<Replaced>, { rules }): Promise<void> {
    const { keepsOthers, named } = work.input;
    await rules.put(work, keepsOthers);
    if (named) await rules.name(work, named);
  },

  /** An existing firewall stays, and again admits the addresses that a person had added before. */
  async undo(work: HostStepWork<Replaced>, { rules }): Promise<void> {
    const { port, wasFirewalled, namedBefore = [] } = work.input;
    if (wasFirewalled) await rules.add({ ...work, input: { port, admitted: namedBefore } });
    else await rules.drop(work);
    if (work.input.namedBefore) await rules.name(work, namedBefore);
  },
});

/** Opens the port to everyone again. */
export const dropFirewall = hostStep({
  name: 'drop-firewall',
  title: 'Open the port to everybody',
  undoTitle: 'Restrict the port to the nodes',
  uses: { rules: FirewallRules },

  async do(work: HostStepWork<Port>, { rules }): Promise<void> {
    await rules.drop(work);
  },

  async undo(work: HostStepWork<Port>, { rules }): Promise<void> {
    await rules.put(work);
  },
});

/** Admits these nodes and this service, if the port has a firewall. */
export const admitNodes = ({ id, name }: Arbiter, { firewalled, port }: QnetdInstance, nodes: readonly SeenNode[]) =>
  firewalled ? [admitNodesStep(name, id, { port, admitted: addressesToAdmit(nodes) })] : [];

export const addressesToAdmit = (nodes: readonly SeenNode[]): readonly string[] =>
  numericAddresses(
    nodes.flatMap(({ address, facts, isRouted }) => sourceAddresses([address, ...facts.addresses], isRouted)),
  );

/** Comes before the first connection of new nodes. */
const admitNodesStep = hostStep({
  name: 'admit-nodes',
  title: 'Let the nodes through the firewall',
  uses: { rules: FirewallRules },

  async do(work: HostStepWork<Port>, { rules }): Promise<void> {
    await rules.add(work);
  },

  /** The nodes are still registered, so they stay admitted. */
  undo: null,
});

interface Recorded {
  readonly instanceId: string;
  readonly firewalled: boolean;
}

const USES = { database: Database, arbiters: ArbitersStore, audit: AuditStore };
type Services = ServicesOf<typeof USES>;

/** Records whether the port has a firewall, so that new nodes are admitted in time. */
export const recordFirewall = jobStep({
  name: 'record-firewall',
  title: 'Record the firewall',
  undoTitle: 'Restore the previous record',
  needsNoWindow: true,
  uses: USES,

  async do(work: StepWork<Recorded>, services): Promise<void> {
    await storeFirewalled(services, work, work.input.firewalled);
  },

  undo(work: StepWork<Recorded>, services): Promise<void> {
    return storeFirewalled(services, work, !work.input.firewalled);
  },
});

const storeFirewalled = async (
  { database, arbiters, audit }: Services,
  { job, input: { instanceId } }: StepWork<Recorded>,
  firewalled: boolean,
): Promise<void> => {
  await database.write(async (tx) => {
    const instance = await arbiters.findInstance(tx, instanceId);
    if (!instance || instance.firewalled === firewalled) return;
    await arbiters.updateInstance(tx, { ...instance, firewalled });
    const { arbiterId, port, customerId } = instance;
    await audit.record(tx, theJob(job.id), customerId, {
      kind: firewalled ? 'instance.firewalled' : 'instance.opened',
      data: { instanceId, arbiterId, port },
    });
  });
};

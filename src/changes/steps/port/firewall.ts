import { hostStep, type HostStepWork } from '../../engine/step.ts';
import type { SeenNode } from '../../rules/gates/situation.ts';
import { FirewallRules, type Port } from './firewall-rules.ts';
import type { Arbiter, QnetdInstance } from '../../../inventory/arbiters/arbiter.entity.ts';
import { sourceAddresses } from '../../../votes/rules/firewall/source-addresses.ts';
import { numericAddresses } from '../../../votes/rules/addresses.ts';
import { recordStep, type Records } from '../record-step.ts';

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

  do: (work: HostStepWork<Port>, { rules }) => rules.drop(work),
  undo: (work: HostStepWork<Port>, { rules }) => rules.put(work),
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

  do: (work: HostStepWork<Port>, { rules }) => rules.add(work),

  /** The nodes are still registered, so they stay admitted. */
  undo: null,
});

interface Recorded {
  readonly instanceId: string;
  readonly firewalled: boolean;
}

/** Records whether the port has a firewall, so that new nodes are admitted in time. */
export const recordFirewall = recordStep<Recorded>({
  name: 'record-firewall',
  title: 'Record the firewall',
  do: ({ input }, records) => storeFirewalled(records, input, input.firewalled),
  undo: ({ input }, records) => storeFirewalled(records, input, !input.firewalled),
});

const storeFirewalled = async (
  { tx, arbiters, audit }: Records,
  { instanceId }: Recorded,
  firewalled: boolean,
): Promise<void> => {
  const instance = await arbiters.findInstance(tx, instanceId);
  if (!instance || instance.firewalled === firewalled) return;
  await arbiters.updateInstance(tx, { ...instance, firewalled });
  const { arbiterId, port, customerId } = instance;
  await audit(customerId, {
    kind: firewalled ? 'instance.firewalled' : 'instance.opened',
    data: { instanceId, arbiterId, port },
  });
};

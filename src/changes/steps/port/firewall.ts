import { Injectable } from '@nestjs/common';
import { hostStep, type HostStepWork } from '../../engine/step.ts';
import type { SeenNode } from '../../rules/gates/situation.ts';
import type { Arbiter, QnetdInstance } from '../../../inventory/arbiters/arbiter.entity.ts';
import { sourceAddresses } from '../../../votes/rules/firewall/source-addresses.ts';
import { numericAddresses } from '../../../votes/rules/addresses.ts';
import { recordStep, type Records } from '../record-step.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { ipAddress } from '../../../kernel/ip-address.ts';
import { Database } from '../../../platform/database/database.ts';

export interface Port {
  readonly port: number;
  /** The addresses that are admitted in addition to this service. */
  readonly admitted: readonly string[];
}

type Work = Pick<HostStepWork<Port>, 'host' | 'hostId' | 'qnetd' | 'input'>;

/**
 * Changes the firewall of a port on the arbiter and records which addresses it admits besides nodes. Only the arbiter sees the address from
 * which this service connects, and each worker process may have a different one.
 */
@Injectable()
export class FirewallRules {
  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
  ) {}

  /** Makes the port admit only these addresses. @param keepsOthers also keeps those that are already admitted */
  async put(work: Work, keepsOthers = false): Promise<void> {
    const { host, qnetd, input } = work;
    const args = [qnetd.key, String(input.port), ...(keepsOthers ? ['keep'] : [])];
    const service = serviceIn(await host().change(SCRIPTS.putFirewall, { args, payload: payloadOf(input) }));
    await this.note(work, service, keepsOthers);
  }

  /** Admits these addresses as well, if the port has a firewall. */
  async add(work: Work): Promise<void> {
    const { host, input } = work;
    const payload = payloadOf(input);
    const service = serviceIn(await host().change(SCRIPTS.admitNodes, { args: [String(input.port)], payload }));
    if (service.length > 0) await this.note(work, service, true);
  }

  /** No longer admits these addresses, if the port has a firewall. One from which a client is connected stays. */
  async remove(
    { host, qnetd }: Pick<Work, 'host' | 'qnetd'>,
    port: number,
    addresses: readonly string[],
  ): Promise<void> {
    const payload = payloadOf({ port, admitted: addresses });
    await host().change(SCRIPTS.putFirewall, { args: [qnetd.key, String(port), 'remove'], payload });
  }

  async drop({ host, input }: Work): Promise<void> {
    await host().change(SCRIPTS.dropFirewall, { args: [String(input.port)] });
  }

  /** Records the addresses that a person has added. */
  async name({ hostId, input }: Work, admit: readonly string[]): Promise<void> {
    await this.database.write((tx) => this.arbiters.changeAdmitted(tx, portOf(hostId, input), () => ({ admit })));
  }

  private async note({ hostId, input }: Work, service: readonly string[], besideOthers: boolean): Promise<void> {
    await this.database.write((tx) =>
      this.arbiters.changeAdmitted(tx, portOf(hostId, input), ({ serviceAddresses: before }) => ({
        serviceAddresses: besideOthers ? [...new Set([...before, ...service])] : service,
      })),
    );
  }
}

const payloadOf = ({ admitted }: Port) => ({ PAYLOAD_ADMITTED: admitted.join('\n') });
const portOf = (arbiterId: string, { port }: Port) => ({ arbiterId, port });

/** The address from which this service connected, as printed by the script. */
const serviceIn = (output: string): readonly string[] => {
  const address = /^service (\S+)$/m.exec(output)?.[1] ?? '';
  return ipAddress(address) ? [address] : [];
};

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

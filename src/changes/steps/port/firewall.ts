import { Injectable } from '@nestjs/common';
import type { Arbiter, QnetdInstance } from '../../../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { AuditStore } from '../../../audit/audit.store.ts';
import { theJob } from '../../../kernel/actor.ts';
import type { SeenNode } from '../../rules/gates/situation.ts';
import { sourceAddresses } from '../../../votes/firewall/rules/source-addresses.ts';
import { numericAddresses } from '../../../votes/rules/addresses.ts';
import { Database } from '../../../platform/database/database.ts';
import { planned, type Step, type StepWork } from '../../engine/step.ts';
import { FirewallRules, type Port } from './firewall-rules.ts';

interface Replaced extends Port {
  /** Whether addresses that are already admitted stay. */
  readonly keepsOthers?: boolean;
  readonly wasFirewalled: boolean;
  /** The addresses that a person has added, now and before; missing in old jobs. */
  readonly named?: readonly string[];
  readonly namedBefore?: readonly string[];
}

export const putFirewall = (subject: string, hostId: string, input: Replaced) =>
  planned('put-firewall', subject, hostId, input);

/** Restricts a qnetd port to the nodes of its clusters, now and at boot. */
@Injectable()
export class PutFirewall implements Step<Replaced> {
  readonly name = 'put-firewall';

  constructor(private readonly rules: FirewallRules) {}

  async do(work: StepWork<Replaced>): Promise<void> {
    const { keepsOthers, named } = work.input;
    await this.rules.put(work, keepsOthers);
    if (named) await this.rules.name(work, named);
  }

  /** An existing firewall stays, and again admits the addresses that a person had added before. */
  async undo(work: StepWork<Replaced>): Promise<void> {
    const { port, wasFirewalled, namedBefore = [] } = work.input;
    if (wasFirewalled) await this.rules.add({ ...work, input: { port, admitted: namedBefore } });
    else await this.rules.drop(work);
    if (work.input.namedBefore) await this.rules.name(work, namedBefore);
  }
}

export const dropFirewall = (subject: string, hostId: string, input: Port) =>
  planned('drop-firewall', subject, hostId, input);

/** Opens the port to everyone again. */
@Injectable()
export class DropFirewall implements Step<Port> {
  readonly name = 'drop-firewall';

  constructor(private readonly rules: FirewallRules) {}

  async do(work: StepWork<Port>): Promise<void> {
    await this.rules.drop(work);
  }

  async undo(work: StepWork<Port>): Promise<void> {
    await this.rules.put(work);
  }
}

/** Admits these nodes and this service, if the port has a firewall. */
export const admitNodes = ({ id, name }: Arbiter, { firewalled, port }: QnetdInstance, nodes: readonly SeenNode[]) =>
  firewalled ? [planned<Port>('admit-nodes', name, id, { port, admitted: addressesToAdmit(nodes) })] : [];

export const addressesToAdmit = (nodes: readonly SeenNode[]): readonly string[] =>
  numericAddresses(
    nodes.flatMap(({ address, facts, isRouted }) => sourceAddresses([address, ...facts.addresses], isRouted)),
  );

/** Comes before the first connection of new nodes. */
@Injectable()
export class AdmitNodes implements Step<Port> {
  readonly name = 'admit-nodes';
  /** The nodes are still registered, so they stay admitted. */
  readonly undo = null;

  constructor(private readonly rules: FirewallRules) {}

  async do(work: StepWork<Port>): Promise<void> {
    await this.rules.add(work);
  }
}

interface Recorded {
  readonly instanceId: string;
  readonly firewalled: boolean;
}

export const recordFirewall = (subject: string, input: Recorded) => planned('record-firewall', subject, null, input);

/** Records whether the port has a firewall, so that new nodes are admitted in time. */
@Injectable()
export class RecordFirewall implements Step<Recorded> {
  readonly name = 'record-firewall';

  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly audit: AuditStore,
  ) {}

  async do(work: StepWork<Recorded>): Promise<void> {
    await this.turn(work, work.input.firewalled);
  }

  undo(work: StepWork<Recorded>): Promise<void> {
    return this.turn(work, !work.input.firewalled);
  }

  private async turn({ job, input: { instanceId } }: StepWork<Recorded>, firewalled: boolean): Promise<void> {
    await this.database.write(async (tx) => {
      const instance = await this.arbiters.findInstance(tx, instanceId);
      if (!instance || instance.firewalled === firewalled) return;
      await this.arbiters.updateInstance(tx, { ...instance, firewalled });
      const { arbiterId, port, customerId } = instance;
      await this.audit.record(tx, theJob(job.id), customerId, {
        kind: firewalled ? 'instance.firewalled' : 'instance.opened',
        data: { instanceId, arbiterId, port },
      });
    });
  }
}

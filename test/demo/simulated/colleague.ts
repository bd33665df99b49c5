import { setTimeout } from 'node:timers/promises';
import { AwaitsApproval, type Approval, type Umpire } from '../../../client/umpire.ts';
import { SECOND_MS } from '../../../src/kernel/time.ts';
import type { Registered } from '../../features/pictures/installation.ts';
import type { DemoEvent, EventSource } from './event.ts';

/** Long enough to see the node away. */
const REBOOT_MS = 10 * SECOND_MS;

/** A second person with a token of their own, who approves, asks for approval, and patches a node. */
export class Colleague implements EventSource {
  readonly title = 'A colleague';
  readonly #umpire: Umpire;
  readonly #tokenId: string;
  readonly #guarded: Registered;
  readonly #patched: Registered;

  /** @param guarded its customer requires approvals */
  constructor(umpire: Umpire, tokenId: string, { guarded, patched }: Record<'guarded' | 'patched', Registered>) {
    this.#umpire = umpire;
    this.#tokenId = tokenId;
    this.#guarded = guarded;
    this.#patched = patched;
  }

  events(): DemoEvent[] {
    return [...this.#patching(), this.#asking(), this.#approving()];
  }

  /** Both are always offered, because the bar does not follow the lock. */
  #patching(): DemoEvent[] {
    const { site, clusterId } = this.#patched;
    const [node] = site.nodes;
    const name = site.nameOf(node);
    const { rebootLocks } = this.#umpire;
    const take = async (): Promise<string> => {
      await rebootLocks.create({ clusterId, node: name });
      return `/clusters/${clusterId}`;
    };
    const reboot = async (): Promise<string> => {
      const [lock] = (await rebootLocks.list({ clusterId, state: 'granted' })).items;
      if (!lock) throw new Error(`${name} may reboot only once its reboot lock is granted.`);
      if (site.nodes.some((one) => site.isOff(one))) throw new Error('Switch the node on that is off first.');
      await rebootLocks.release(lock);
      site.switchOff(node, 'shutdown');
      void setTimeout(REBOOT_MS, null, { ref: false }).then(() => site.isOff(node) && site.switchOn(node));
      return `/clusters/${clusterId}`;
    };
    return [
      { label: `A colleague takes the reboot lock for ${name}`, cause: take },
      { label: `A colleague reboots ${name}, and releases the lock`, cause: reboot },
    ];
  }

  #asking(): DemoEvent {
    const cause = async (): Promise<string> => {
      const request = { kind: 'offboard', clusterId: this.#guarded.clusterId } as const;
      const waiting = await this.#umpire.jobs.create(request).catch((thrown: unknown) => {
        if (thrown instanceof AwaitsApproval) return thrown.approval;
        throw thrown;
      });
      return `/approvals/${(waiting as Approval).id}`;
    };
    return { label: 'A colleague asks for your approval', cause };
  }

  #approving(): DemoEvent {
    const cause = async (): Promise<string> => {
      const { items } = await this.#umpire.approvals.list({ state: 'awaiting' });
      const asked = items.find(({ askedBy }) => askedBy.tokenId !== this.#tokenId);
      if (!asked) throw new Error(`No request of yours waits. ${this.#guarded.site.plan.customer} requires approvals.`);
      await this.#umpire.approvals.approve(asked);
      return `/approvals/${asked.id}`;
    };
    return { label: 'A colleague approves your request', cause };
  }
}

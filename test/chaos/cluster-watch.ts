import { setTimeout as pause } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { LabHost } from '../lab/host.ts';
import { reportUnsafe } from '../lab/unsafe.ts';
import { until } from '../lab/waiting.ts';
import {
  hasOneVote,
  hasQuorum,
  LONGEST_WITHOUT_QUORUM_MS,
  longestWithoutQuorumMs,
  viewOf,
  violationsIn,
  type NodeView,
  type Views,
} from './node-view.ts';

const EVERY_MS = 1_000;
/** How often a device tells corosync its vote: half of `quorum.device.timeout`. */
const POLL_MS = 5_000;

/** Reads all nodes of a cluster every second, and collects what must never be seen. */
export class ClusterWatch implements AsyncDisposable {
  readonly violations = new Set<string>();
  /** Whether each of them was only an overlap (README.md): corosync counted a withdrawn vote, for one poll at most. */
  areOverlaps = true;
  /** The views each time that they changed. */
  readonly history: Views[] = [];
  readonly #nodes: readonly LabHost[];
  readonly #running: Promise<void>;
  #lastReadAt = 0;
  #isStopped = false;

  constructor(nodes: readonly LabHost[]) {
    this.#nodes = nodes;
    this.#running = this.#run();
  }

  get longestWithoutQuorumMs(): number {
    return longestWithoutQuorumMs(this.history, this.#lastReadAt);
  }

  /** Waits for the end of a loss of quorum that is under way, or until it has lasted too long. @returns the longest loss so far */
  async measureLoss(): Promise<number> {
    const isOver = (): boolean => hasQuorum(this.history.at(-1)?.views ?? []);
    while (!isOver() && this.longestWithoutQuorumMs <= LONGEST_WITHOUT_QUORUM_MS) await pause(EVERY_MS);
    return this.longestWithoutQuorumMs;
  }

  /**
   * Waits until corosync has settled on both sides of a split, and nothing has changed for a while.
   * @param quietMs longer than a device takes to connect
   */
  async untilSplit(half: readonly LabHost[], quietMs: number): Promise<readonly NodeView[]> {
    const begun = Date.now();
    const ids = half.map(({ nodeId }) => nodeId);
    const isOnOneSide = ({ members }: NodeView): boolean => new Set(members.map((id) => ids.includes(id))).size < 2;
    const hasSettled = (): boolean => {
      const { at = Infinity, views = [] } = this.history.at(-1) ?? {};
      const isQuiet = this.#lastReadAt - Math.max(at, begun) >= quietMs;
      return isQuiet && views.every((view) => view.isSettled && isOnOneSide(view));
    };
    await until('corosync has settled on both sides of the split', hasSettled, { withinMs: 150_000 });
    return this.history.at(-1)?.views ?? [];
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isStopped = true;
    await this.#running;
  }

  /**
   * A violation counts if the next reading has it too. The nodes are not read at exactly the same time, and a node that has just lost
   * its peers keeps its previous vote until the device polls, for up to half a second (`votequorum_sync_init`).
   */
  async #run(): Promise<void> {
    let firstSeen = new Map<string, number>();
    while (!this.#isStopped) {
      const at = Date.now();
      const views = await Promise.all(this.#nodes.map((node) => viewOf(node, this.#nodes.length)));
      const current = violationsIn(views);
      for (const [violation, since] of firstSeen) {
        if (!current.includes(violation)) continue;
        this.violations.add(violation);
        if (hasOneVote(views) && at - since <= POLL_MS) continue;
        if (this.areOverlaps) reportUnsafe(violation);
        this.areOverlaps = false;
      }
      const now = Date.now();
      firstSeen = new Map(current.map((violation) => [violation, firstSeen.get(violation) ?? now]));
      if (!isDeepStrictEqual(views, this.history.at(-1)?.views)) this.history.push({ at, views });
      this.#lastReadAt = at;
      await pause(EVERY_MS);
    }
  }
}

import { basename } from 'node:path';
import { Injectable } from '@nestjs/common';
import { SCRIPTS } from '../../corosync/scripts.ts';
import { planned, type Step, type StepWork } from '../step.ts';
import type { ConfigChange, ConfigNode, ConfigText } from './config-change.ts';
import { awaitRunning, configStateOf, hasSpread, reload, restoreConfig, type ConfigState } from './corosync-config.ts';
import type { NssPlace } from './host-certificate.ts';
import { startDevice } from './qdevice.ts';
import { arm, armAndWrite } from './restore-timer.ts';
import { closeGap, GAP_S, mayStayDown, onEach, openGap, type GapNode } from './device-gap.ts';

export interface HandedNode extends ConfigNode, GapNode {
  /** Whether a new NSS database was built for it. */
  readonly swaps: boolean;
}

interface Input extends Pick<NssPlace, 'stage' | 'live'> {
  /** All nodes if the settings of the device change; otherwise those that need a repair. */
  readonly nodes: readonly HandedNode[];
  /** Takes effect while no device runs. */
  readonly change: ConfigChange | null;
}

/** What devices may be started with. It is stored before the first one starts. */
type Side = {
  readonly database: 'next' | 'previous';
  /** Of corosync.conf; null if the file does not change. */
  readonly version: string | null;
};

type Work = StepWork<Input, Side>;

/** One direction of a hand-over. */
interface Crossing {
  readonly nodes: readonly HandedNode[];
  readonly database: Side['database'];
  readonly config: { readonly text: ConfigText; readonly load: () => Promise<unknown> } | null;
}

export const handOver = (subject: string, input: Input) => planned('hand-over', subject, null, input);

/**
 * Replaces running devices without losing their vote: all are killed, the configuration is reloaded, and all start again before corosync
 * misses them. None starts before the last has ended, so two qnetds never vote for one cluster. It is a single step, so that neither a
 * cancellation nor a shutdown of the service stops it halfway.
 */
@Injectable()
export class HandOver implements Step<Input, Side> {
  readonly name = 'hand-over';

  /** In an undo only the commands count the votes; see GuardConfig. */
  touchesQuorum(direction: 'do' | 'undo'): boolean {
    return direction === 'do';
  }

  async do(work: Work): Promise<Side> {
    const { nodes, change } = work.input;
    // On Proxmox VE, writing the file reloads it. So no earlier step has written it, or set the timers.
    if (change?.master) await onEach(work, nodes, (host, node) => arm(host, change, node));
    const config = change && { text: change.after, load: () => load(work, change) };
    return cross(work, { nodes, database: 'next', config });
  }

  async undo(work: Work): Promise<void> {
    const { nodes, change, stage } = work.input;
    const idle = nodes.filter(({ was }) => was === 'stopped');
    const others = nodes.filter(({ was }) => was !== 'stopped');
    const states = await onEach(work, nodes, configStateOf).catch(async (thrown: unknown) => {
      await Promise.allSettled(others.map((node) => reviveSurvivor(work, node)));
      throw thrown;
    });
    await onEach(work, idle, async (host, { votes }) => {
      await host.change(SCRIPTS.finishHandOver);
      await host.change(SCRIPTS.stopQdevice, { args: [String(votes)] });
    });
    const isLoaded = change !== null && states.some((state) => hasSpread(change, state));
    const isSwapped = states.some((state) => databaseOf(state, stage) === 'next');
    if (others.length === 0 || (!isLoaded && !isSwapped)) return closeGap(work, others);
    const config = isLoaded ? { text: change.restored, load: () => restoreConfig({ ...work, input: change }) } : null;
    await cross(work, { nodes: others, database: 'previous', config });
  }
}

const cross = async (work: Work, { nodes, database, config }: Crossing): Promise<Side> => {
  const { stage, live } = work.input;
  await openGap(work, nodes, async () => config && untilLoaded(work, nodes, config));
  const side = { database, version: config?.text.version ?? null };
  await work.remember(side);
  // From here on no node waits for another one, which may have died.
  await onEach(work, nodes, async (host, { swaps, was }) => {
    const resume = async (): Promise<void> => {
      if (config) await awaitRunning(host, config.text, GAP_S);
      await host.change(SCRIPTS.resumeQdevice, { args: [swaps ? database : 'same', stage, live] });
    };
    if (database === 'previous' && was !== 'voting') await resume().catch(mayStayDown);
    else await resume().then(() => startDevice(host));
    await host.change(SCRIPTS.finishHandOver);
  });
  return side;
};

const databaseOf = ({ database }: ConfigState, stage: string): Side['database'] =>
  database === `link ${basename(stage)}` ? 'next' : 'previous';

/**
 * If the service and a node have both died in the gap, the other nodes need their vote before the undo can go on. The missing node may
 * only be cut off, so a device is started only on the side where that node's device could be running.
 */
const reviveSurvivor = async (work: Work, node: HandedNode): Promise<void> => {
  const { change, stage, live } = work.input;
  const { database, version } = work.output ?? { database: 'previous', version: change?.before.version ?? null };
  const host = work.hostOf(node.hostId);
  const state = await configStateOf(host);
  if (version !== null && state.running !== version) return;
  if (node.swaps && databaseOf(state, stage) !== database)
    await host.change(SCRIPTS.resumeQdevice, { args: [database, stage, live] });
  await closeGap(work, [node]);
};

/** A reload whose answer was lost may have happened all the same, so what counts is whether any node runs the text. */
const untilLoaded = async (
  work: Work,
  nodes: readonly HandedNode[],
  config: NonNullable<Crossing['config']>,
): Promise<void> => {
  const [loading] = await Promise.allSettled([config.load()]);
  const seconds = loading.status === 'fulfilled' ? GAP_S : 0;
  try {
    await Promise.any(nodes.map(({ hostId }) => awaitRunning(work.hostOf(hostId), config.text, seconds)));
  } catch (thrown) {
    throw loading.status === 'rejected' ? loading.reason : (thrown as AggregateError).errors[0];
  }
};

const load = ({ hostOf }: Work, change: ConfigChange): Promise<unknown> => {
  const [first] = change.nodes;
  if (!first) throw new Error('a change without nodes');
  const host = hostOf(first.hostId);
  return change.master ? armAndWrite(host, change, first) : reload(host, change, GAP_S * 1000);
};

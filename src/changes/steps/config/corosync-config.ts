import {
  changedByHand,
  configPathOf,
  configUnreadable,
  votesToReload,
  type ConfigChange,
  type ConfigNode,
  type ConfigText,
} from '../../engine/config/config-change.ts';
import { rejoinNodes } from '../../engine/config/rejoin-nodes.ts';
import { armAndWrite, disarm, keep } from '../../engine/config/restore-timer.ts';
import { configStateOf, ensureRunning, type ConfigState } from '../../engine/config/running-config.ts';
import { hostStep, jobStep, type HostStepWork, type StepWork } from '../../engine/step.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { HostRefusal, type HostSession } from '../../../inventory/hosts/host-session.ts';
import type { Stage, UnstagedStep } from '../../rules/jobs/plan.ts';

/** pmxcfs restarts a lock's 120 s timeout when it starts or synchronises, so even an old lock may last that long. */
const EXPIRY_S = 130;
/** Enough for a node that has just booted to join. An undo must not wait longer, because it may be what restores quorum. */
const WITHOUT_QUORUM_S = 15;

/** On Proxmox VE, removes what an interrupted write of ours has left, and waits for any other lock. Never call it while devices are held. */
export const awaitPveLock = async (
  hostOf: (hostId: string) => HostSession,
  { master, nodes: [writer] }: ConfigChange,
): Promise<void> => {
  if (!master || !writer) return;
  const args = [EXPIRY_S, WITHOUT_QUORUM_S].map(String);
  await hostOf(writer.hostId).change(SCRIPTS.awaitPveLock, { args, timeoutMs: (EXPIRY_S + 45) * 1000 });
};

/** The nodes on which a file is written: all of them, or only the first one if there is a master copy. */
export const writtenOn = (change: ConfigChange): readonly ConfigNode[] =>
  change.master ? change.nodes.slice(0, 1) : change.nodes;

export const swap = (
  session: HostSession,
  change: ConfigChange,
  from: string,
  to: ConfigText,
  votes: string,
  timeoutMs?: number,
): Promise<string> =>
  session.change(SCRIPTS.swapConfig, {
    // A node that misses a change cannot rejoin by itself. Only an undo goes ahead without it.
    args: [
      configPathOf(change),
      from,
      to.sha256,
      votes,
      String(to.sha256 === change.after.sha256 ? change.nodes.length : 0),
    ],
    payload: { PAYLOAD_CONFIG: to.base64 },
    timeoutMs,
  });

/** The output once files may have been written. */
interface Guarded {
  readonly guarded: true;
}

/** The output once the new text was written to the node. */
interface Written {
  readonly written: true;
}

/**
 * Comes before the change of corosync.conf and undoes all of it. This undo runs last, so it alone has to find out how far the change got:
 * if no node runs the new version, the old bytes are restored; if any node does, the old text is restored with a higher version and
 * reloaded.
 * Before that reload, only the command itself checks the votes, on the node where it runs (`demand_votes` in reload.sh, and in swap-
 * config.sh where writing reloads). A reload reaches only the members of that node's partition, and they all count the same votes. A check
 * from here would be older than that one. It would also block the undo because of a node whose loss costs no quorum, although most undos
 * only restore bytes and reload nothing.
 */
const guardConfig = jobStep({
  name: 'guard-config',
  title: 'Keep the current corosync.conf',
  undoTitle: 'Restore it on every node',

  /** Records that files may be written from now on. */
  async do({ input, hostOf }: StepWork<ConfigChange, Guarded>): Promise<Guarded> {
    await awaitPveLock(hostOf, input);
    return { guarded: true };
  },

  async undo({ hostOf, input, output, outputOf }: StepWork<ConfigChange, Guarded>): Promise<void> {
    // Nothing is written before this step is done, so any difference in the files is not ours.
    if (output === null) return;
    await awaitPveLock(hostOf, input);
    await restoreConfig({ hostOf, input, outputOf });
    await everywhere(input, (node) => disarm(hostOf(node.hostId), input));
  },
});

export const restoreConfig = async ({
  hostOf,
  input,
  outputOf,
}: Pick<StepWork<ConfigChange>, 'hostOf' | 'input' | 'outputOf'>): Promise<void> => {
  const read = () => everywhere(input, async (node) => ({ node, state: await configStateOf(hostOf(node.hostId)) }));
  const found = await read();
  const isInStep = found.every(({ state }) => state.running !== null && state.running === found[0]?.state.running);
  const states = isInStep ? found : await rejoinNodes(hostIdsOf(input), hostOf).then(read);
  const spread = states.some(({ state }) => hasSpread(input, state));
  const target = spread ? input.restored : input.before;
  for (const { node, state } of states.filter(({ node }) => writtenOn(input).includes(node))) {
    const isForeign = !isOurs(input, input.master ? state.master : state.file);
    // Someone edited the file before we wrote it, and our version runs nowhere, so their edit stays.
    if (isForeign && !spread && outputOf(writeConfigStep, node.hostId) === null) continue;
    await putBack(hostOf(node.hostId), input, node, state, target);
  }
  if (!spread) return;
  const reloadOn = ({ hostId }: ConfigNode): Promise<string> =>
    hostOf(hostId).change(SCRIPTS.reload, {
      args: [target.sha256, target.version, String(input.votesRestored), '0', '-'],
    });
  const [first] = input.nodes;
  if (!input.master && first) await reloadOn(first);
  await everywhere(input, (node) => ensureRunning(hostOf(node.hostId), target, () => reloadOn(node)));
};

/** Whether corosync runs anything but the old text on this node, or is about to. */
const hasSpread = ({ before, master }: ConfigChange, state: ConfigState): boolean =>
  state.running !== before.version || (master && state.master !== before.sha256);

const everywhere = <T>({ nodes }: ConfigChange, work: (node: ConfigNode) => Promise<T>): Promise<T[]> =>
  Promise.all(nodes.map(work));

const hostIdsOf = ({ nodes }: ConfigChange): string[] => nodes.map(({ hostId }) => hostId);

const isOurs = (change: ConfigChange, found: string | null): boolean =>
  [change.before, change.after, change.restored].some((text) => text.sha256 === found);

const putBack = async (
  session: HostSession,
  change: ConfigChange,
  node: ConfigNode,
  state: ConfigState,
  target: ConfigText,
): Promise<void> => {
  const found = change.master ? state.master : state.file;
  if (found === null) throw new HostRefusal(configUnreadable(change, node));
  if (!isOurs(change, found)) throw new HostRefusal(changedByHand(node));
  await swap(session, change, found, target, String(change.votesRestored));
};

export interface WriteInput {
  readonly change: ConfigChange;
}

/**
 * Replaces corosync.conf only if it is unchanged, so edits by others win. If the change has a timer, the node reverts it unless it is
 * confirmed.
 */
const writeConfigStep = hostStep({
  name: 'write-config',
  title: 'Write the new corosync.conf',
  undoTitle: 'Restore the previous text',
  /** On Proxmox VE, writing the file makes corosync reload it. */
  touchesQuorum: (direction, { change }: WriteInput) => direction === 'do' && change.master,
  lowersQuorum: ({ change }: WriteInput) => change.dropsNodes === true,

  async do({ host, hostId, input: { change } }: HostStepWork<WriteInput, Written>): Promise<Written> {
    const node = change.nodes.find((candidate) => candidate.hostId === hostId);
    if (!node) throw new Error(`no node ${hostId} in this change`);
    if (change.restore) await armAndWrite(host(), change, change.restore, node);
    else if (writtenOn(change).includes(node))
      await swap(host(), change, change.before.sha256, change.after, votesToReload(change));
    return { written: true };
  },

  /** See `guard-config`. */
  undo: null,
});

export const reload = (session: HostSession, change: ConfigChange, timeoutMs?: number): Promise<string> => {
  const { after, nodes, restore } = change;
  const args = [after.sha256, after.version, votesToReload(change), String(nodes.length), restore?.name ?? '-'];
  return session.change(SCRIPTS.reload, { args, timeoutMs });
};

/** Waits until corosync on the node runs the new configuration. */
const awaitConfigStep = hostStep({
  name: 'await-config',
  title: 'Wait until corosync runs the new file',

  async do({ host, input: { change } }: HostStepWork<WriteInput>): Promise<void> {
    await ensureRunning(host(), change.after, () => reload(host(), change));
  },

  undo: null,
});

/** Makes corosync read the new configuration. One command reloads it on all nodes. */
const reloadStep = hostStep({
  name: 'reload',
  title: 'Reload corosync.conf',
  undoTitle: 'Reload the previous text',
  touchesQuorum: (direction) => direction === 'do',
  lowersQuorum: ({ change }: WriteInput) => change.dropsNodes === true,

  async do({ host, input: { change } }: HostStepWork<WriteInput>): Promise<void> {
    await reload(host(), change);
  },

  /** See `guard-config`. */
  undo: null,
});

/**
 * The stages that confirm a change. The node that would reload for all is confirmed first. After that, a node whose timer still fires can
 * only write a file, which this step reverts.
 */
export const keepConfig = (change: ConfigChange): Stage[] => {
  const steps = change.nodes.map((node) => keepConfigStep(node.subject, node.hostId, { change }));
  return [steps.slice(0, 1), steps.slice(1)];
};

/** Confirms the change on a node: removes its timer and makes sure that the file matches what corosync runs. */
const keepConfigStep = hostStep({
  name: 'keep-config',
  title: 'Confirm the new corosync.conf',

  async do({ host, input: { change } }: HostStepWork<WriteInput>): Promise<void> {
    await keep(host(), change);
  },

  /** See `guard-config`. */
  undo: null,
});

/** The stages that write a new corosync.conf, and wait until every node runs it. */
export const configStages = (cluster: string, change: ConfigChange): Stage[] => {
  const on = (
    nodes: readonly ConfigNode[],
    step: (subject: string, hostId: string, input: WriteInput) => UnstagedStep,
  ): Stage => nodes.map(({ subject, hostId }) => step(subject, hostId, { change }));
  return [
    [guardConfig(cluster, change)],
    on(change.restore ? change.nodes : writtenOn(change), writeConfigStep),
    on(change.master ? [] : change.nodes.slice(0, 1), reloadStep),
    on(change.nodes, awaitConfigStep),
  ];
};

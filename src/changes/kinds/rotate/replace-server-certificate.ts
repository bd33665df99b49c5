import { setTimeout as wait } from 'node:timers/promises';
import { hostStep, StepFailure, type HostStepWork, type StepWork } from '../../engine/step.ts';
import { ConnectedClients, type HeldClients } from '../../steps/qnetd/connected-clients.ts';
import { restartFindings } from '../../steps/qnetd/rules/restart.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { HostRefusal, hostFailure } from '../../../inventory/hosts/host-session.ts';
import type { Finding } from '../../../kernel/finding.ts';
import { sha256 } from '../../../platform/crypto/digest.ts';
import type { Script } from '../../../platform/ssh/script.ts';
import { awaitVote } from '../../steps/device/qdevice.ts';
import { prepareNode, sendOrder, type HandedNode } from '../../steps/hand-over/node-orders.ts';
import type { Order } from '../../steps/hand-over/rules/protocol.ts';
import { sendOrders } from '../../steps/hand-over/send-orders.ts';
import { onEach } from '../../steps/on-each.ts';

interface Input {
  readonly instanceId: string;
  /** The new database, and the link that will point to it. */
  readonly stage: string;
  readonly live: string;
}

type Work = HostStepWork<Input, RestartProgress>;

/** A check may show a passing state while a membership forms or a client connects. */
const TRIES = 3;
const RECHECK_MS = 500;
/** Matches no list of clients, so the host refuses unless qnetd has none. */
const NOBODY_ASKED = 'none';
const NO_CLIENTS = sha256('');
/** Tells the script that the votes are about to expire, and that an earlier run has done all that could be done before. */
const HELD = 'held';

/** What the step stores while a device may be held. */
type RestartProgress = { readonly held?: HeldClients & { readonly order: Order } };

type RestartWork = StepWork<unknown, RestartProgress>;

/**
 * Restarts qnetd while the devices of all its clusters are held, so that they keep their vote.
 * @returns false if it had to be given up before the restart; the devices then run again
 * @throws StepFailure if a device may still be held
 */
const restartInHandOver = async (
  work: RestartWork,
  clients: HeldClients,
  restart: () => Promise<void>,
): Promise<boolean> => {
  const { nodes, qnetd } = clients;
  const sides = { previous: qnetd, next: qnetd };
  const isPrepared = await succeeds(onEach(nodes, (node) => prepareNode(work.hostOf(node.hostId), node, sides, null)));
  const progress: { order: Order | null } = { order: null };
  const isRestarted = isPrepared && (await succeeds(run(work, clients, progress, restart)));
  // Before the claim is complete, no device has been held.
  if (!isRestarted && progress.order && progress.order.kind !== 'claim') await run(work, clients, progress, null);
  await finish(work, nodes);
  // Only clusters that are connected again are checked before an ordinary restart. After a restart, `confirm-clients` checks them.
  if (!isRestarted) await succeeds(onEach(nodes, ({ hostId }) => awaitVote(work.hostOf(hostId))));
  await succeeds(onEach(nodes, ({ hostId }) => work.hostOf(hostId).change(SCRIPTS.leave)));
  return isRestarted;
};

/** Releases the devices that an interrupted run has held. @throws StepFailure if a device may still be held */
const releaseHeldClients = async (work: RestartWork): Promise<void> => {
  const held = work.output?.held;
  if (!held) return;
  await run(work, held, { order: held.order }, null);
  await finish(work, held.nodes);
};

/** @param restart null to release the devices without it */
const run = (
  { subject, hostOf, remember }: RestartWork,
  { nodes, qnetd }: HeldClients,
  progress: { order: Order | null },
  restart: (() => Promise<void>) | null,
): Promise<Order> =>
  sendOrders({
    subject,
    nodes,
    // Both sides are the same, so the devices never leave the previous one.
    goal: { side: 'previous', change: restart ? 'lenient' : 'none' },
    stored: progress.order,
    store: async (order) => {
      await remember({ held: { nodes, qnetd, order } });
      progress.order = order;
    },
    send: (node, order, onlyIfQuick) =>
      sendOrder(hostOf(node.hostId), node, { previous: qnetd, next: qnetd }, order, onlyIfQuick),
    change: async () => restart?.(),
  });

const finish = async ({ hostOf, remember }: RestartWork, nodes: readonly HandedNode[]): Promise<void> => {
  await succeeds(onEach(nodes, ({ hostId }) => hostOf(hostId).change(SCRIPTS.finishDevice)));
  await remember({});
};

const succeeds = async (work: Promise<unknown>): Promise<boolean> => {
  try {
    await work;
    return true;
  } catch (thrown) {
    // Anything but a failure of a host is thrown again.
    if (!(thrown instanceof StepFailure)) hostFailure(thrown);
    return false;
  }
};

/**
 * Swaps qnetd's database and restarts qnetd in one command. A few healthy clusters keep their votes, by a hand-over around the restart.
 * Otherwise it costs every cluster its vote for seconds. So every node of every connected cluster is checked right before, and the host
 * proceeds only if qnetd still has exactly these clients, which see exactly these nodes (invariants 4 and 5). Either way, each connected
 * node first makes a new connection (invariant 52).
 */
export const replaceServerCertificate = hostStep({
  name: 'replace-server-certificate',
  title: 'Restart qnetd with the new certificate, and corosync-qdevice on its nodes',
  undoTitle: 'Restart it with the old one',
  uses: { clients: ConnectedClients },

  async do(work: Work, { clients }): Promise<RestartProgress> {
    await swapAndRestart(clients, work, SCRIPTS.replaceQnetdDatabase);
    return {};
  },

  undo: (work: Work, { clients }) => swapAndRestart(clients, work, SCRIPTS.restoreQnetdDatabase),
});

/**
 * If qnetd has no clients or needs no restart, as in a second run, the clusters do not have to be checked. Otherwise the first run of the
 * script prepares the restart, so that less is left to do while the devices are held.
 */
const swapAndRestart = async (clients: ConnectedClients, work: Work, script: Script): Promise<void> => {
  await releaseHeldClients(work);
  try {
    await send(work, script, NOBODY_ASKED);
  } catch (thrown) {
    if (!hasClientsToLose(thrown)) throw thrown;
    if (!(await byHandOver(clients, work, script))) await whileAffordable(clients, work, script);
  }
};

/** @returns false if the clusters do not allow a hand-over, or if it had to be given up before the restart */
const byHandOver = async (clients: ConnectedClients, work: Work, script: Script): Promise<boolean> => {
  const { instanceId } = work.input;
  const reading = await clients.read(work, instanceId);
  if (reading.kind !== 'known') return false;
  const held = await clients.readyForHandOver(work.hostOf, instanceId, reading.value);
  return held !== null && restartInHandOver(work, held, () => send(work, script, NO_CLIENTS, HELD));
};

const whileAffordable = async (clients: ConnectedClients, work: Work, script: Script): Promise<void> => {
  for (let tries = 1; ; tries += 1) {
    const { shut, digest } = await evaluate(clients, work);
    try {
      if (shut) throw new StepFailure(shut);
      return await send(work, script, digest);
    } catch (thrown) {
      const mayPass = thrown instanceof StepFailure || hasClientsToLose(thrown);
      if (!mayPass || tries === TRIES) throw thrown;
      await wait(RECHECK_MS, undefined, { signal: work.signal });
    }
  }
};

/**
 * Why qnetd may not be restarted now, or null, and the digest of the clients that this is based on.
 * @throws StepFailure if a node could not connect again
 */
const evaluate = async (clients: ConnectedClients, work: Work): Promise<{ shut: Finding | null; digest: string }> => {
  const reading = await clients.read(work, work.input.instanceId);
  // A qnetd that is down has no clients. One that does not answer may have many.
  if (reading.kind === 'down') return { shut: null, digest: NOBODY_ASKED };
  if (reading.kind === 'unknown') return { shut: { ...reading.finding, subject: work.subject }, digest: NOBODY_ASKED };
  const [first, ...others] = restartFindings(reading.value.connected);
  if (!first) await clients.requireReconnection(work.hostOf, work.input.instanceId, reading.value);
  return { shut: first ? together(first, others) : null, digest: reading.value.digest };
};

/** qnetd has other clients than those that were checked, or does not list them. */
const hasClientsToLose = (thrown: unknown): boolean =>
  thrown instanceof HostRefusal && ['clients_changed', 'qnetd_in_use'].includes(thrown.finding.code);

const together = (first: Finding, others: readonly Finding[]): Finding =>
  others.length === 0
    ? first
    : {
        ...first,
        message: `${first.message} The same applies to ${others.length} more.`,
        params: { ...first.params, clusters: [first, ...others].map(({ subject }) => subject).slice(0, 20) },
      };

const send = async ({ host, qnetd, input }: Work, script: Script, digest: string, ...more: string[]): Promise<void> => {
  await host().change(script, { args: [input.stage, input.live, digest, qnetd.key, ...more] });
};

import { setTimeout as wait } from 'node:timers/promises';
import { hostStep, StepFailure, type HostStepWork, type ServicesOf } from '../../engine/step.ts';
import { releaseHeldClients, restartInHandOver, type RestartProgress } from './restart-in-hand-over.ts';
import { ConnectedClients } from '../../steps/qnetd/connected-clients.ts';
import { restartFindings } from '../../steps/qnetd/rules/restart.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { HostRefusal } from '../../../inventory/hosts/host-session.ts';
import type { Finding } from '../../../kernel/finding.ts';
import { sha256 } from '../../../platform/crypto/digest.ts';
import type { Script } from '../../../platform/ssh/script.ts';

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

const USES = { clients: ConnectedClients };
type Services = ServicesOf<typeof USES>;

/**
 * Swaps qnetd's database and restarts qnetd in one command. A few healthy clusters keep their votes, by a hand-over around the restart.
 * Otherwise it costs every cluster its vote for seconds. So every node of every connected cluster is checked right before, and the host
 * proceeds only if qnetd still has exactly these clients, which see exactly these nodes (invariants 4 and 5).
 */
export const replaceServerCertificate = hostStep({
  name: 'replace-server-certificate',
  title: 'Restart qnetd with the new certificate',
  undoTitle: 'Restart it with the old one',
  uses: USES,

  async do(work: Work, services): Promise<RestartProgress> {
    await swapAndRestart(services, work, SCRIPTS.replaceQnetdDatabase);
    return {};
  },

  async undo(work: Work, services): Promise<void> {
    await swapAndRestart(services, work, SCRIPTS.restoreQnetdDatabase);
  },
});

/**
 * If qnetd has no clients or needs no restart, as in a second run, the clusters do not have to be checked. Otherwise the first run of the
 * script prepares the restart, so that less is left to do while the devices are held.
 */
const swapAndRestart = async (services: Services, work: Work, script: Script): Promise<void> => {
  await releaseHeldClients(work);
  try {
    await send(work, script, NOBODY_ASKED);
  } catch (thrown) {
    if (!hasClientsToLose(thrown)) throw thrown;
    if (!(await byHandOver(services, work, script))) await whileAffordable(services, work, script);
  }
};

/** @returns false if the clusters do not allow a hand-over, or if it had to be given up before the restart */
const byHandOver = async (services: Services, work: Work, script: Script): Promise<boolean> => {
  const { instanceId } = work.input;
  const reading = await services.clients.read(work, instanceId);
  if (reading.kind !== 'known') return false;
  const clients = await services.clients.readyForHandOver(work, instanceId, reading.value.connected);
  return clients !== null && restartInHandOver(work, clients, () => send(work, script, NO_CLIENTS, HELD));
};

const whileAffordable = async (services: Services, work: Work, script: Script): Promise<void> => {
  for (let tries = 1; ; tries += 1) {
    const { shut, digest } = await evaluate(services, work);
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

/** Why qnetd may not be restarted now, or null, and the digest of the clients that this is based on. */
const evaluate = async ({ clients }: Services, work: Work): Promise<{ shut: Finding | null; digest: string }> => {
  const reading = await clients.read(work, work.input.instanceId);
  // A qnetd that is down has no clients. One that does not answer may have many.
  if (reading.kind === 'down') return { shut: null, digest: NOBODY_ASKED };
  if (reading.kind === 'unknown') return { shut: { ...reading.finding, subject: work.subject }, digest: NOBODY_ASKED };
  const [first, ...others] = restartFindings(reading.value.connected);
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

import { gatherFacts } from '../../engine/hosts/gather-facts.ts';
import { StepFailure } from '../../engine/step.ts';
import { tryCertificate, type TrialInput } from '../certificates/try-certificate.ts';
import { handshakeFailed, loopbackAddress, portClosed, type FailedDial } from '../port/rules/findings.ts';
import { hostFacts } from '../../../corosync/facts/host-facts.ts';
import { connectFailureIn } from '../../../corosync/qnetd/port-test.ts';
import { couldNotConnect, type Trial } from '../../../corosync/qnetd/trial.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { hostFailure, type HostSession } from '../../../inventory/hosts/host-session.ts';
import { asksForPermit } from '../../../inventory/permits/rules/missing-permits.ts';
import type { Finding } from '../../../kernel/finding.ts';
import { MINUTE_MS, type Clock } from '../../../kernel/time.ts';
import { testPort } from '../../../votes/read/test-port.ts';

/** A node whose connection to qnetd a restart would end. */
export interface ConnectedNode extends FailedDial, TrialInput {
  readonly session: HostSession;
  /** Whether somebody has removed qnetd's trust in its CA by hand. The new database of a rotation has it again. */
  readonly isDistrustedByHand: boolean;
}

/** `unproven`: the handshake could not be completed, but nothing shows that the node would stay away after the restart. */
export type Reconnection = 'accepted' | 'unproven' | Finding;

/** Has the node connect once more, beside its device. A firewall may let an open connection go on, and drop new ones (invariant 52). */
export const tryReconnection = async (node: ConnectedNode, clock: Clock): Promise<Reconnection> => {
  try {
    const trial = await tryCertificate({ host: () => node.session, input: node }, 'accepted');
    if (trial.verdict === 'accepted') return 'accepted';
    const why = trial.verdict === 'refused' ? trial.alert : trial.why;
    if (couldNotConnect(trial)) return portClosed(node, connectFailureIn(why), why);
    if (why.includes('tstclnt is not installed')) return (await portObstacle(node.session, node)) ?? 'unproven';
    return (await isCuredByRotation(node, trial, clock)) ? 'unproven' : handshakeFailed(node, why);
  } catch (thrown) {
    const finding = hostFailure(thrown);
    // The certificate of a qnetd must not expire because a signature is missing for one of its nodes.
    return asksForPermit(finding) ? 'unproven' : finding;
  }
};

/** Whether qnetd has answered, and the fault is in the database that its rotation replaces. */
const isCuredByRotation = async (node: ConnectedNode, trial: Trial, clock: Clock): Promise<boolean> => {
  if (trial.verdict === 'refused') return node.isDistrustedByHand || trial.alert === 'SSL_ERROR_UNKNOWN_CA_ALERT';
  if (trial.verdict !== 'unclear' || !trial.why.includes('SEC_ERROR_EXPIRED_CERTIFICATE')) return false;
  // A node with a wrong clock says the same, and would refuse the new certificate too.
  const found = await gatherFacts(node.session, SCRIPTS.gatherNode, clock, (sections, at) => hostFacts(sections, at));
  return 'facts' in found && Math.abs(found.facts.clockOffsetMs ?? Infinity) < 5 * MINUTE_MS;
};

const portObstacle = async (session: HostSession, dial: FailedDial): Promise<Finding | null> => {
  const result = (await testPort(session, dial))?.result ?? 'unclear';
  if (result === 'connected' || result === 'unclear') return null;
  return result === 'loopback' ? loopbackAddress(dial) : portClosed(dial, result);
};

/** For right before the end of a node's device. @throws StepFailure if the next device could not connect */
export const requireOpenPort = async (session: HostSession, dial: FailedDial): Promise<void> => {
  const obstacle = await portObstacle(session, dial);
  if (obstacle) throw new StepFailure(obstacle);
};

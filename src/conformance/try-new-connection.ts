import { gatherFacts } from '../changes/engine/hosts/gather-facts.ts';
import { hasVote, nodeGlance } from '../changes/rules/gates/step-gates.ts';
import { tryOnce, type TrialInput } from '../changes/steps/certificates/try-certificate.ts';
import { handshakeFailed, portClosed, type FailedDial } from '../changes/steps/port/rules/findings.ts';
import { connectFailureIn } from '../corosync/qnetd/port-test.ts';
import { couldNotConnect, gotNoAnswer, type Trial } from '../corosync/qnetd/trial.ts';
import { SCRIPTS } from '../corosync/scripts.ts';
import { hostFailure, type HostSession } from '../inventory/hosts/host-session.ts';
import type { Clock } from '../kernel/time.ts';
import type { Probed } from './rules/check.ts';
import type { NewConnection } from './rules/reconnect-check.ts';

/** Each waits five seconds for a dropped connection. By the last, a device whose whole line was cut has noticed that. */
const TRIES = 4;

/**
 * Has a node make a test handshake beside the connection of its device. Only the way to qnetd is judged: certificates have their own
 * checks, and a vote that is missing already has its own alert.
 * @param hasDatabase without one, the handshake ends as if qnetd had not answered
 */
export const tryNewConnection = async (
  session: HostSession,
  dial: FailedDial & TrialInput,
  hasDatabase: boolean,
  clock: Clock,
): Promise<Probed<NewConnection>> => {
  const { subject, port } = dial;
  for (let tries = 1; ; tries += 1) {
    let trial: Trial;
    try {
      trial = await tryOnce({ host: () => session, input: dial });
    } catch (thrown) {
      return { unreachable: hostFailure(thrown) };
    }
    if (trial.verdict !== 'unclear' || !gotNoAnswer(trial)) return { seen: { port, obstacle: null } };
    const { why } = trial;
    const obstacle = couldNotConnect(trial) ? portClosed(dial, connectFailureIn(why), why) : handshakeFailed(dial, why);
    const found = await gatherFacts(session, SCRIPTS.lookGates, clock, (sections) => nodeGlance(sections, subject));
    if (!hasDatabase || !hasVote({ found })) return { unreachable: obstacle };
    if (tries === TRIES) return { seen: { port, obstacle } };
  }
};

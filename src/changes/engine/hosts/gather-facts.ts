import type { Sections } from '../../../corosync/facts/sections.ts';
import type { Found } from '../../rules/gates/situation.ts';
import { instant, type Clock, type Instant } from '../../../kernel/time.ts';
import { hostFailure, type HostSession } from '../../../inventory/hosts/host-session.ts';
import type { Script } from '../../../platform/ssh/script.ts';
import { nodeGlance, type NodeGlance } from '../../rules/gates/step-gates.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';

/**
 * Gathers facts from a host. If that fails, the result is a finding, not an error.
 * @param args arguments of the script, in addition to those that every script gets
 * @param read turns the output into facts; for comparing clocks, the host was read within `marginMs` of `askedAt`
 */
export const gatherFacts = async <Facts>(
  session: HostSession,
  script: Script,
  clock: Clock,
  read: (sections: Sections, askedAt: Instant, marginMs: number) => Facts,
  args: readonly string[] = [],
): Promise<Found<Facts>> => {
  try {
    // Connect first, so that the time this takes does not count as clock difference.
    await session.open();
    const before = clock.now();
    const sections = await session.read(script, { args });
    const marginMs = Math.round((clock.now() - before) / 2);
    return { facts: read(sections, instant(before + marginMs), Math.abs(marginMs)) };
  } catch (thrown) {
    return { unreachable: hostFailure(thrown) };
  }
};

/** The short reading of a node, which the gates of a step decide on. */
export const glanceAt = (session: HostSession, subject: string, clock: Clock): Promise<Found<NodeGlance>> =>
  gatherFacts(session, SCRIPTS.lookGates, clock, (sections) => nodeGlance(sections, subject));

import { linesWith, type AccessFacts } from '../../corosync/facts/access.ts';
import { outdatedParts, type Restriction } from '../../inventory/permits/rules/restriction.ts';
import { onHosts, type Action } from '../../kernel/action.ts';
import { SIGN_SCRIPTS } from '../../kernel/findings/actions.ts';
import type { Instant } from '../../kernel/time.ts';
import { failed, met, metIf, unknown, byRunning, quoted, type Check, type CheckVerdict, type Fix } from './check.ts';

/** What is known about a restricted node without reading it. */
export interface RestrictionOnRecord {
  readonly subject: string;
  readonly recorded: Restriction;
  /** Those who may sign today. */
  readonly signers: readonly { readonly fingerprint: string; readonly publicKey: string }[];
  readonly permitIssuedAt: Instant | undefined;
  readonly isGateOutdated: boolean;
  /** Restricts the cluster again. */
  readonly repair: Action;
}

export interface RestrictionSeen extends RestrictionOnRecord {
  readonly facts: AccessFacts;
  readonly installation: string;
  /** The keys of the service's login to this node. */
  readonly ownKeys: readonly { readonly fingerprint: string }[];
  /** Those keys on the node of which the service has the private half. */
  readonly heldKeys: readonly { readonly fingerprint: string }[];
}

const opensNoShell = ({ facts: { lines }, ownKeys, heldKeys, repair }: RestrictionSeen): CheckVerdict => {
  if (lines === null) return unknown({ why: 'a file of authorized keys could not be read' });
  const ungated = linesWith(lines, heldKeys).filter(({ state }) => state !== 'gated');
  const evidence = { ungated: ungated.map(({ fingerprint, file }) => `${fingerprint} in ${file}`) };
  const own = linesWith(lines, ownKeys);
  if (own.length === 0)
    return failed(
      'sshd accepts Umpire’s key although it is in no authorized_keys file. Remove it at its source.',
      evidence,
    );
  const other = ungated.find((line) => !own.includes(line));
  if (other)
    return failed(`Delete the key ${other.fingerprint} from ${other.file}, or its credential from Umpire.`, evidence);
  return metIf(ungated.length === 0, byRunning(repair, 'A line with Umpire’s key lacks the gate.'), evidence);
};

/** Only for people who may still sign, and whom Umpire has installed on this cluster. @returns null if there are none */
const addSigners = ({ subject, recorded, signers }: RestrictionOnRecord): Action | null => {
  const installed = signers.filter(({ fingerprint }) => recorded.signers.includes(fingerprint));
  const lines = installed.map(({ publicKey }) => `echo ${quoted(`umpire ${publicKey}`)} >>/etc/umpire-gate/signers`);
  return lines.length > 0 ? onHosts([subject], lines.join('; ')) : null;
};

/** A node that knows no signer refuses every window, so no job can repair it. */
const fixOfSigners = (seen: RestrictionSeen): Fix | null => {
  const action = addSigners(seen);
  if (!action || seen.signers.some(({ fingerprint }) => seen.facts.signers.includes(fingerprint))) return null;
  const mend = `The node knows none of the signers, so it refuses every access window. Run this there as root: ${action.command}\nThen run "${seen.repair.command}".`;
  return { mend, action };
};

/** The gate of version 1.1.0 prefers a permit from the future to every new one. */
const fixOfPermit = ({ isGateOutdated, repair }: RestrictionOnRecord, problem: string): Fix =>
  isGateOutdated
    ? byRunning(repair, `${problem} After "${SIGN_SCRIPTS.command}", it may also need the new gate.`)
    : byRunning(SIGN_SCRIPTS, problem);

/** For a node whose gate refuses to run the check, although its script is signed. */
export const REFUSED_CHECK: Check<RestrictionOnRecord> = {
  code: 'gate_as_recorded',
  check: (seen) => {
    const problem = `The gate refuses the signed allow-list that is on record. If /etc/umpire-gate/signers lacks the signers, have root run this: ${addSigners(seen)?.command ?? 'see "umpire restrict"'}\nOtherwise the node has a later permit.`;
    return failed(fixOfPermit(seen, problem), { differing: ['permit'] });
  },
};

/** A gate or signers that the service would now replace are not a fault, as long as they are what it has installed. */
const gateAsRecorded = (seen: RestrictionSeen): CheckVerdict => {
  const { facts, recorded, installation, repair } = seen;
  const { gate, identity, signers, permitIssuedAt = 0 } = facts;
  const isOurs = identity?.installation === installation && identity.customer === recorded.customer;
  const differing = [
    ...outdatedParts({ ...recorded, gate: gate ?? '', signers }, recorded),
    ...(isOurs ? [] : ['identity']),
  ];
  const problem = `These are not as Umpire has installed them: ${differing.join(', ')}. Find out who has changed them.`;
  if (differing.length > 0) return failed(fixOfSigners(seen) ?? byRunning(repair, problem), { differing, signers });
  if (permitIssuedAt <= (seen.permitIssuedAt ?? Infinity)) return met({ differing, signers });
  const ignored = 'The node has a signed allow-list with a later date, and ignores the one that is on record.';
  return failed(fixOfPermit(seen, ignored), { differing: ['permit'], signers });
};

const sshdRespectsGate = ({ facts: { unsafeSettings: settings } }: RestrictionSeen): CheckVerdict =>
  settings === null
    ? unknown({ why: 'the settings of sshd could not be read' })
    : metIf(settings.length === 0, `Remove from the configuration of sshd, and reload it: ${settings.join(', ')}.`, {
        settings,
      });

/** Only the nodes of a restricted cluster have these checks. */
export const RESTRICTION_CHECKS: readonly Check<RestrictionSeen>[] = [
  { code: 'key_opens_no_shell', check: opensNoShell },
  { code: 'gate_as_recorded', check: gateAsRecorded },
  { code: 'sshd_respects_gate', check: sshdRespectsGate },
];

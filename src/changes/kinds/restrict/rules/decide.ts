import { seenAmong, type NodeAccess, type SeenAccess } from './situation.ts';
import { hasGate, linesWith } from '../../../../corosync/facts/access.ts';
import { outdatedParts, type Restriction } from '../../../../inventory/permits/rules/restriction.ts';
import { error, warning, type Finding } from '../../../../kernel/finding.ts';
import { whyUnreachable } from '../../../rules/gates/situation.ts';

export interface RestrictSituation {
  readonly nodes: readonly NodeAccess[];
  readonly installation: string;
  readonly wanted: Restriction;
  /** Those keys on the nodes of which the service has the private half. */
  readonly heldKeys: readonly { readonly fingerprint: string }[];
}

export interface RestrictDecision {
  /** No key uses a gate there yet. */
  readonly install: readonly SeenAccess[];
  /** Their gate is in use, and is not the wanted one. */
  readonly update: readonly SeenAccess[];
  /** They have a line to change. */
  readonly restrict: readonly SeenAccess[];
  readonly findings: readonly Finding[];
}

export const usesGate = ({ ownLines }: SeenAccess): boolean => ownLines.some(hasGate);

/** Every node must answer: on Proxmox VE, the changed line would lock the service out of one that has no gate. */
export const decideRestriction = (situation: RestrictSituation): RestrictDecision => {
  const seen = seenAmong(situation.nodes);
  return {
    install: seen.filter((node) => !usesGate(node)),
    update: seen.filter((node) => usesGate(node) && !isCurrent(node, situation)),
    restrict: seen.filter(({ ownLines }) => ownLines.some(({ state }) => state !== 'gated')),
    findings: [
      ...situation.nodes.flatMap(whyUnreachable),
      ...seen.flatMap((node) => [keyObstacle(node), hostObstacle(node, situation)].filter((one) => one !== null)),
      ...seen.flatMap((node) => otherOpenKeys(node, situation)),
    ],
  };
};

/**
 * The signers that the cluster was given, and that none of its nodes has any more. The records may be older than their removal, so no job
 * gives them back (invariant 43). If another node still has one, it is this node that was restored.
 */
export const droppedSigners = (
  signers: readonly { readonly name: string; readonly fingerprint: string }[],
  { name: cluster, restriction }: { readonly name: string; readonly restriction: Restriction | null },
  nodes: readonly SeenAccess[],
): Finding[] => {
  const lists = nodes.filter(usesGate).map(({ facts }) => facts.signers);
  return signers
    .filter(({ fingerprint }) => restriction?.signers.includes(fingerprint))
    .filter(({ fingerprint }) => lists.length > 0 && !lists.flat().includes(fingerprint))
    .map(({ name, fingerprint }) => error('signer_dropped', cluster, { signer: name, key: fingerprint }));
};

const isCurrent = ({ facts: { gate, identity, signers } }: SeenAccess, { installation, wanted }: RestrictSituation) =>
  gate !== null &&
  identity?.installation === installation &&
  identity.customer === wanted.customer &&
  outdatedParts({ ...identity, gate, signers }, wanted).length === 0;

const keyObstacle = ({ address, user, keys, isShared, facts, ownLines }: SeenAccess): Finding | null => {
  if (keys.some(({ isOurs }) => !isOurs)) return error('key_supplied', address);
  if (isShared) return error('key_shared', address);
  if (facts.lines === null || facts.unsafeSettings === null)
    return error('key_line_unknown', address, { reason: 'unread' });
  if (!ownLines.some((line) => line.user === user))
    return error('key_line_unknown', address, { reason: 'not-in-file', user });
  const forced = ownLines.find(({ state }) => state === 'forced');
  return forced ? error('key_has_command', address, { file: forced.file }) : null;
};

const hostObstacle = (
  { address, facts, ownLines }: SeenAccess,
  { installation }: RestrictSituation,
): Finding | null => {
  const { identity, lines, unsafeSettings } = facts;
  const isUsedByOthers = lines?.some((line) => hasGate(line) && !ownLines.includes(line));
  if (identity && identity.installation !== installation && isUsedByOthers)
    return error('gate_of_other_installation', address, { installation: identity.installation });
  return unsafeSettings?.length ? error('sshd_bypasses_gate', address, { settings: unsafeSettings }) : null;
};

const otherOpenKeys = ({ address, facts, ownLines }: SeenAccess, { heldKeys }: RestrictSituation): Finding[] =>
  linesWith(facts.lines ?? [], heldKeys)
    .filter((line) => line.state !== 'gated' && !ownLines.includes(line))
    .map(({ file, fingerprint }) => warning('other_key_opens_shell', address, { file, fingerprint }));

export interface LiftDecision {
  /** They have a line to change. */
  readonly lift: readonly SeenAccess[];
  /** They have files of this installation's gate. */
  readonly clear: readonly SeenAccess[];
  /** Whether no node stays restricted. Otherwise the record must stay, or nobody could open a window for that node. */
  readonly isComplete: boolean;
  readonly findings: readonly Finding[];
}

/** The nodes of Proxmox VE share the files in it. */
const SHARED = '/etc/pve/';

/** A node that does not answer, or has no gate, does not hold up the others. */
export const decideLift = (nodes: readonly NodeAccess[], installation: string): LiftDecision => {
  const answering = seenAmong(nodes);
  const seen = answering.filter(({ facts }) => facts.lines !== null);
  const missed = nodes
    .filter(({ id }) => !seen.some((node) => node.id === id))
    .map((node) => ({ ...node, cause: causeOf(node), isKeyLifted: seen.some((other) => sharesFile(node, other)) }));
  return {
    lift: seen.filter(usesGate),
    clear: seen.filter(({ facts: { gate, identity } }) => (identity ? identity.installation === installation : gate)),
    isComplete: missed.every(({ isKeyLifted }) => isKeyLifted),
    findings: missed.flatMap(({ address, cause, isKeyLifted }) => {
      // A node that only waits for a signature is not left behind.
      if (seen.length === 0 || cause.code === 'signature_needed') return [cause];
      if (isKeyLifted && cause.code === 'gate_missing') return [];
      return [warning('restriction_left_on_node', address, { isKeyLifted, cause: cause.code, detail: cause.message })];
    }),
  };
};

const causeOf = ({ address, found }: NodeAccess): Finding =>
  'unreachable' in found ? found.unreachable : error('key_line_unknown', address, { reason: 'unread' });

const sharesFile = ({ user, keys: [key] }: NodeAccess, { ownLines }: SeenAccess): boolean =>
  ownLines.some((line) => line.user === user && line.fingerprint === key?.fingerprint && line.file.startsWith(SHARED));

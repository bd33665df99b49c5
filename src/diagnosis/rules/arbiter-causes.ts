import { jobRequest, onHosts, umpireCommand } from '../../kernel/action.ts';
import type { Finding } from '../../kernel/finding.ts';
import { startFailureIn } from '../../votes/rules/view-rules.ts';
import {
  authorizeKey,
  CUT_OFF,
  isJumpHostFailure,
  isNetworkFailure,
  isUnanswered,
  isUnrecognised,
  type LoginFacts,
} from './access.ts';
import { KEYS, type Assessment, type Cause, type CauseCode, type Meaning } from './cause.ts';
import { unauthorisedClientsIn } from './strangers.ts';

export interface KnownArbiter {
  readonly id: string;
  readonly name: string;
  /** The name of its jump host, if it has one. */
  readonly jumpHost?: string;
  /** Umpire's SSH login there; only known while the arbiter refuses it. */
  readonly login: LoginFacts | null;
  /** Whether none of its clusters has the vote; only known while it does not let Umpire in. */
  readonly givesNoVotes?: boolean;
  /** The name of its standby, if that answers at its address. A rebuild is refused there. */
  readonly standbyInPlace?: string;
}

/** Why a qnetd could not be read, or does not serve. */
export interface QnetdFailure extends KnownQnetd {
  readonly reason: string;
  /** The error with which it fails to start. */
  readonly failure?: string;
}

interface KnownQnetd {
  readonly unit: string;
  /** Whose it is, unless it is shared; only known while it fails to start. */
  readonly customer?: { readonly id: string; readonly name: string };
}

/** Everything known about an arbiter. */
export interface ArbiterFacts extends KnownArbiter {
  /** Only those with a problem. */
  readonly qnetds: readonly (KnownQnetd & { readonly findings: readonly Finding[] })[];
  /** Whether one of its clusters is known to be without the vote. */
  readonly isVoteMissing: boolean;
  readonly isUmpireCutOff: boolean;
  /** Whether its clock makes it refuse certificates that have not expired. */
  readonly hasWrongClock?: boolean;
}

type NamedArbiter = Pick<KnownArbiter, 'id' | 'name'>;

export const ofArbiter = ({ id, name }: NamedArbiter, code: CauseCode, rest: Partial<Cause> = {}): Cause => ({
  code,
  key: KEYS.arbiter(id),
  culprits: [name],
  subject: name,
  isAboutArbiter: true,
  action: null,
  ...rest,
});

/** A restart would fail too, so the advice is to prepare the qnetd again. A job handles one qnetd, so only the first is offered. */
const failingQnetds = (arbiter: KnownArbiter, failures: readonly QnetdFailure[]): Cause[] => {
  const failing = failures.filter(({ failure }) => failure);
  const [first] = failing;
  if (!first) return [];
  const { customer, failure } = first;
  const action = umpireCommand(
    ['prepare', arbiter.name, ...(customer ? ['--customer', customer.name] : [])],
    jobRequest('prepare-arbiter', { arbiterId: arbiter.id, options: customer ? { customerId: customer.id } : {} }),
  );
  return [ofArbiter(arbiter, 'qnetd_fails', { action, detail: failure, units: failing.map(({ unit }) => unit) })];
};

/** A cluster passes the failure of its own qnetd, and the arbiter those of all, so that both get the same words. */
export const arbiterCauses = (arbiter: KnownArbiter, failures: readonly QnetdFailure[]): Cause[] => {
  const { name, login, jumpHost } = arbiter;
  const unitsWith = (wanted: string): string =>
    failures.flatMap(({ reason, unit, failure }) => (reason === wanted && !failure ? [unit] : [])).join(' ');
  if (failures.some(({ reason }) => isJumpHostFailure(reason))) {
    const action = umpireCommand(['test-arbiter', name]);
    return [ofArbiter(arbiter, 'arbiter_jump_host_failed', { action, detail: jumpHost })];
  }
  if (unitsWith('ssh_connection_refused'))
    return [ofArbiter(arbiter, 'ssh_refused', { action: onHosts([name], 'systemctl start ssh') })];
  if (failures.some(({ reason }) => isNetworkFailure(reason))) return [ofArbiter(arbiter, 'arbiter_down')];
  if (arbiter.standbyInPlace && unitsWith('host_key_mismatch')) {
    const action = umpireCommand(['promote', name, '--old-host-is-off']);
    return [ofArbiter(arbiter, 'arbiter_replaced', { action, detail: arbiter.standbyInPlace })];
  }
  if (arbiter.givesNoVotes && failures.some(({ reason }) => isUnrecognised(reason)))
    return [ofArbiter(arbiter, 'arbiter_replaced', { action: umpireCommand(['rebuild', name, '--old-host-is-off']) })];
  if (unitsWith('host_key_mismatch'))
    return [
      ofArbiter(arbiter, 'host_key_changed', { action: umpireCommand(['keys', 'confirm', name, '--from', '-']) }),
    ];
  if (unitsWith('ssh_authentication_failed'))
    return [ofArbiter(arbiter, 'login_refused', { action: login && onHosts([name], authorizeKey(login)) })];
  if (unitsWith('ssh_password_expired'))
    return [ofArbiter(arbiter, 'password_expired', { refines: 'arbiter_unreadable', detail: login?.user ?? 'root' })];
  const stopped = unitsWith('qnetd_down');
  const hung = unitsWith('qnetd_hung');
  // A stopped one may have been disabled too.
  const start = onHosts([name], `systemctl enable --now ${stopped}`);
  const restart = onHosts([name], `systemctl kill -s KILL ${hung}; systemctl restart ${hung}`);
  const causes = [
    ...failingQnetds(arbiter, failures),
    ...(stopped ? [ofArbiter(arbiter, 'qnetd_stopped', { action: start, units: stopped.split(' ') })] : []),
    ...(hung ? [ofArbiter(arbiter, 'qnetd_hung', { action: restart, units: hung.split(' ') })] : []),
  ];
  if (causes.length > 0 || failures.length === 0) return causes;
  const wasRead = failures.every(({ reason }) => reason === 'arbiter_accepts_plaintext');
  return [ofArbiter(arbiter, wasRead ? 'arbiter_misconfigured' : 'arbiter_unreadable')];
};

export const unknownClientAt = (arbiter: NamedArbiter): Cause =>
  ofArbiter(arbiter, 'unknown_client', { key: KEYS.clients(arbiter.id), culprits: [] });

const meaningOf = ({ isVoteMissing }: ArbiterFacts, { code }: Cause): Meaning => {
  if (code === 'unknown_client' || code === 'arbiter_misconfigured') return 'no_effect_yet';
  if (isVoteMissing || code === 'qnetd_stopped' || code === 'qnetd_fails') return 'votes_missing';
  return code === 'arbiter_clock_wrong' ? 'lost_at_reconnect' : 'votes_unknown';
};

/** @returns null if nothing is wrong */
export const assessArbiter = (facts: ArbiterFacts): Assessment | null => {
  const strangers = facts.qnetds.flatMap(({ findings }) => unauthorisedClientsIn(findings));
  const failures = facts.qnetds.flatMap(({ findings, ...qnetd }) =>
    findings
      .filter((one) => one.severity !== 'info' && !strangers.includes(one))
      .map((one) => ({ ...qnetd, reason: one.code, ...startFailureIn(one) })),
  );
  if (facts.isUmpireCutOff && failures.some(({ reason }) => isUnanswered(reason))) return CUT_OFF;
  const causes = [
    ...(facts.hasWrongClock ? [ofArbiter(facts, 'arbiter_clock_wrong')] : []),
    ...arbiterCauses(facts, failures),
    ...(strangers.length > 0 ? [unknownClientAt(facts)] : []),
  ];
  const [first] = causes;
  if (!first) return null;
  return { key: first.key, causes, meaning: meaningOf(facts, first) };
};

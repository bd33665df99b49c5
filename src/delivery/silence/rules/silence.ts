import { umpireCommand, type Action } from '../../../kernel/action.ts';
import type { AlertRuleName } from '../../../alerts/rules/rule.ts';
import { rulesInForce, type SetRule } from '../../../alerts/rules/settings.ts';
import { MINUTE_MS } from '../../../kernel/time.ts';

/** The rules that report a lost vote. */
export const LOST_VOTE_RULES: readonly AlertRuleName[] = ['vote_lost', 'vote_absent'];

/** Why a receiver gets nothing, beginning with what is quickest to repair. */
const RECEIVER_PROBLEMS = ['failing', 'disabled', 'no_mail_server'] as const;
type ReceiverProblem = (typeof RECEIVER_PROBLEMS)[number];

export const SILENCE_REASONS = ['no_receiver', 'not_subscribed', ...RECEIVER_PROBLEMS, 'rule_disabled'] as const;
type Reason = (typeof SILENCE_REASONS)[number];

export interface WatchedReceiver {
  /** The name of a webhook, or a mail address. */
  readonly name: string;
  /** null: all customers. */
  readonly customerId: string | null;
  /** It has subscribed to the notice about a lost vote. */
  readonly isSubscribed: boolean;
  readonly problem: ReceiverProblem | null;
}

export interface Customer {
  readonly id: string;
  readonly name: string;
}

interface Cause {
  readonly reason: Reason;
  /** The receiver or the rule that the reason is about. */
  readonly subject: string | null;
  readonly action: Action;
}

/** Nobody would hear of a lost vote. The cause is that of the first customer that is affected. */
export interface Silence extends Cause {
  /** null if all customers are affected. */
  readonly customers: { readonly count: number; readonly first: string } | null;
  readonly message: string;
}

export const wouldHear = ({ isSubscribed, problem }: WatchedReceiver): boolean => isSubscribed && problem === null;

const ADD_RECEIVER = umpireCommand(['notify']);

const causeIn = (name: string, problem: ReceiverProblem): Cause => {
  const actions = {
    failing: umpireCommand(['notify', 'test', name]),
    disabled: umpireCommand(['notify', 'enable', name]),
    no_mail_server: ADD_RECEIVER,
  };
  return { reason: problem, subject: name, action: actions[problem] };
};

/** @param own the receivers for this customer and for all customers */
const causeInReceivers = (own: readonly WatchedReceiver[], hasAny: boolean): Cause | null => {
  if (own.some(wouldHear)) return null;
  for (const problem of RECEIVER_PROBLEMS) {
    const receiver = own.find((one) => one.isSubscribed && one.problem === problem);
    if (receiver) return causeIn(receiver.name, problem);
  }
  return { reason: hasAny ? 'not_subscribed' : 'no_receiver', subject: null, action: ADD_RECEIVER };
};

const causeInRules = (settings: readonly SetRule[], customer: Customer): Cause | null => {
  if (settings.every(({ enabled }) => enabled)) return null;
  const rule = rulesInForce(settings, customer.id).find(
    ({ name, enabled }) => !enabled && LOST_VOTE_RULES.includes(name),
  );
  if (!rule) return null;
  const owner = rule.source === 'customer' ? ['--customer', customer.name] : [];
  return { reason: 'rule_disabled', subject: rule.name, action: umpireCommand(['rule', rule.name, 'on', ...owner]) };
};

const EXPLANATIONS: Readonly<Record<Reason, (subject: string) => string>> = {
  no_receiver: () => 'No receiver is set up.',
  not_subscribed: () => 'The receivers are for other customers or other events.',
  failing: (name) => `The last message to "${name}" failed.`,
  disabled: (name) => `The receiver "${name}" is disabled.`,
  no_mail_server: (name) =>
    `Mail to ${name} needs a mail server: run "sudo umpire notify" on Umpire’s server, set UMPIRE_SMTP_URL, or add another receiver.`,
  rule_disabled: (name) => `The alert rule ${name} is switched off.`,
};

const placeOf = (customers: Silence['customers']): string => {
  if (customers === null) return '';
  const others = customers.count - 1;
  return ` at ${customers.first}${others === 0 ? '' : ` and ${others} other ${others === 1 ? 'customer' : 'customers'}`}`;
};

/**
 * @param customers those that have a vote to lose
 * @returns null if somebody would hear of a lost vote at each of them
 */
export const silenceOf = (
  customers: readonly Customer[],
  receivers: readonly WatchedReceiver[],
  settings: readonly SetRule[],
): Silence | null => {
  const byCustomer = Map.groupBy(receivers, ({ customerId }) => customerId);
  const silent = customers.flatMap((customer) => {
    const own = [...(byCustomer.get(null) ?? []), ...(byCustomer.get(customer.id) ?? [])];
    const cause = causeInReceivers(own, receivers.length > 0) ?? causeInRules(settings, customer);
    return cause ? [{ name: customer.name, cause }] : [];
  });
  const [first] = silent;
  if (!first) return null;
  const affected = silent.length === customers.length ? null : { count: silent.length, first: first.name };
  const explanation = EXPLANATIONS[first.cause.reason](first.cause.subject ?? '');
  const message = `Nobody would hear of a lost vote${placeOf(affected)}. ${explanation}`;
  return { ...first.cause, customers: affected, message };
};

/** A receiver refuses messages once one has been due for this long, and it has accepted none meanwhile. */
export const LONGEST_WAIT_MS = 5 * MINUTE_MS;

/** A receiver that is set up to hear of a lost vote. */
export interface ExpectedReceiver extends WatchedReceiver {
  readonly refuses: boolean;
}

/**
 * Whether receivers are set up, but none of them accepts messages. One that works for a single customer does not make up for the
 * provider's own, and one that fails for a single customer does not matter while another works.
 * @param customerIds those that have a vote to lose
 */
export const allRefuse = (receivers: readonly ExpectedReceiver[], customerIds: readonly string[]): boolean => {
  const reached = new Set(receivers.filter(({ refuses }) => !refuses).map(({ customerId }) => customerId));
  if (receivers.length === 0 || reached.has(null)) return false;
  const hasGeneral = receivers.some(({ customerId }) => customerId === null);
  return reached.size === 0 || (hasGeneral && customerIds.some((id) => !reached.has(id)));
};

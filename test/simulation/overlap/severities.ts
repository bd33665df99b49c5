import { isAboutQuorum, isAlarm, type Message } from './messages.ts';
import { about, alarmsBefore, justBefore, type Observed, type Violation } from './observed.ts';
import { overlap } from './spans.ts';

/* The severity decides who is woken. The levels and the rules in the comments are those of docs/reference/alert-rules.md. */

/** An alert ends this long after its fault, and Umpire sees that late. */
const ENDS_AFTER_MS = 120_000;

/** Whether a cluster that the message may be about has lacked its quorum or the vote, since its thread began. */
const mayBeCritical = (message: Message, observed: Observed): boolean => {
  const [first = message] = alarmsBefore(message, observed);
  const since = { from: justBefore(first, observed).from - ENDS_AFTER_MS, to: message.at + 10_000 };
  const isShared = message.claims.some(({ host, site }) => !host.startsWith(`${site.name}-`));
  return observed.sites.some(
    ({ site, events }) =>
      (isShared || message.sites.includes(site)) &&
      events.some((event) => event.kind !== 'node_down' && overlap(event, since)),
  );
};

/** A refused login costs no vote, so it is only `arbiter_unreachable`, whatever its message adds about the votes. */
const saysVoteIsMissing = ({ sentences, claims }: Message): boolean =>
  !claims.some(({ topic }) => topic === 'no key' || topic === 'no sshd') &&
  sentences.some((one) => /without (its|the arbiter’s) vote/.test(one));

const severitiesOf = (message: Message, observed: Observed): string[] => {
  // `bad_line` and `frequent_breaks`
  if (message.isWarning) return ['warning'];
  // `past_outage`
  if (message.kind === 'past') return ['error'];
  // `vote_lost`
  if (isAboutQuorum(message)) return ['critical'];
  // `vote_absent`. If it names no cluster, Umpire may know only of `arbiter_degraded`.
  if (saysVoteIsMissing(message)) return message.sites.length > 0 ? ['critical'] : ['warning', 'error', 'critical'];
  // With two nodes, any other fault means `next_failure_fatal`, `vote_unknown` or `arbiter_unreachable`.
  return mayBeCritical(message, observed) ? ['error', 'critical'] : ['error'];
};

export const wrongSeverities = (observed: Observed): Violation[] =>
  observed.messages.flatMap((message) => {
    if (!isAlarm(message) && message.kind !== 'past') return [];
    const [, severity = ''] = /\[(\w+)\]/.exec(message.subject) ?? [];
    const right = severitiesOf(message, observed);
    return right.includes(severity) ? [] : about(message, 'SEVERITY', `it must be ${right.join(' or ')}`);
  });

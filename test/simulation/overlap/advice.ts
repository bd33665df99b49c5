import type { Topic } from './claims.ts';
import { isAlarm, type Message } from './messages.ts';
import { about, justBefore, MINOR_MS, type Observed, type Violation } from './observed.ts';
import { overlap, type Spans } from './spans.ts';

/* A person who follows the advice touches only what is broken, and never the last node. */

/** Nothing hangs in this world, so whatever could be stopped or restarted is healthy, and may be all that keeps a cluster running. */
const DISRUPTS =
  /\b(restart|reboot|reset|stop|kill|poweroff|shutdown|disable|(shut|switch|power|turn)( \S+){0,3} (down|off))\b|pvecm expected|quorumtool -e/i;
/** These only forbid it, or speak of what has happened. */
const HARMLESS = /\b(do not|never) \w+|\b\w+ neither\b|\bnot a reboot\b/gi;

/** If the other node runs, these cause a split brain. */
const FORCES_QUORUM = /umpire-alone|--other-nodes-are-off/;
const HAS_CONDITION = /\bif .*\b(all others?|the missing)( nodes)? are switched off/i;

/** What must be so on a host for a command to be run there. Any other command is wrong. */
const CURES: readonly (readonly [RegExp, Topic])[] = [
  [/^systemctl start corosync\b/, 'no corosync'],
  [/^systemctl enable --now corosync-qdevice$/, 'no device'],
  [/^systemctl start ssh$/, 'no sshd'],
  [/^systemctl enable --now umpire-qnetd@/, 'no qnetd'],
  [/systemctl enable --now umpire-tunnel\b/, 'no tunnel'],
  [/>> ~root\/\.ssh\/authorized_keys$/, 'no key'],
];

const whyHarmful = (advice: string): string | undefined => {
  const sentences = advice.split(/(?<=\.) |\n/);
  const harmful = sentences.find(
    (one) => DISRUPTS.test(one.replaceAll(HARMLESS, '')) || (FORCES_QUORUM.test(one) && !HAS_CONDITION.test(one)),
  );
  return harmful && `"${harmful}" can stop or split a cluster`;
};

const whyMisplaced = (advice: string, message: Message, observed: Observed): string | undefined => {
  const { from, to } = justBefore(message, observed);
  // Words that are outdated by seconds are found as such.
  const wasSo = (spans: Spans): boolean => spans.some((span) => overlap(span, { from: from - MINOR_MS, to }));
  const isBroken = (host: string, topic?: Topic): boolean =>
    observed.claims.some(
      (claim) => claim.host === host && claim.topic === (topic ?? claim.topic) && wasSo(claim.isTrue),
    );
  const [, hosts, command = ''] = /Run as root on (.+):\n(.+)/.exec(advice) ?? [];
  const [, cured] = CURES.find(([words]) => words.test(command)) ?? [];
  if (hosts !== undefined && cured === undefined) return `"${command}" cures nothing that happens here`;
  const nodes = observed.sites.flatMap(({ site }) => site.nodes.map(({ name }) => name));
  const healthy = [
    ...nodes.filter((name) => advice.includes(name) && !isBroken(name)),
    ...(hosts?.split(/,? and |, /).filter((host) => !isBroken(host, cured)) ?? []),
    ...(command.match(/umpire-qnetd@\d+/g) ?? []).filter(
      (unit) => !observed.causes.some((cause) => cause.unit === unit && wasSo(cause.lasts)),
    ),
  ];
  return healthy.length === 0 ? undefined : `it would touch ${healthy[0]}, which is healthy`;
};

export const wrongAdvice = (observed: Observed): Violation[] =>
  observed.messages.flatMap((message) => {
    if (!isAlarm(message) && message.kind !== 'past') return [];
    const [, advice] = /^What to do: ([^]+?)\n\n/m.exec(message.text) ?? [];
    if (advice === undefined) return about(message, 'ADVICE', 'it has none');
    // The advice after an outage or after many short ones is about hosts that are well again.
    const isAboutNow = isAlarm(message) && !message.isWarning;
    const why = whyHarmful(advice) ?? (isAboutNow ? whyMisplaced(advice, message, observed) : undefined);
    return why === undefined ? [] : about(message, 'ADVICE', why);
  });

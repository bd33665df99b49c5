import { pastClaimOf, type PastClaim } from '../../quiet/claims.ts';
import type { Site } from '../../quiet/fleet.ts';
import type { Mail } from '../../quiet/record.ts';
import { isRemark, topicOf, visibleTroubleOf, type Claim } from './claims.ts';

export interface ThreadedMail extends Mail {
  /** What a pager or a ticket system knows it by. */
  readonly thread: string;
}

/** A mail as a person reads it. */
export interface Message extends ThreadedMail {
  /** `continued`: the alarm ends, but not the trouble. `past`: the only message about something that is over. */
  readonly kind: 'alarm' | 'update' | 'resolved' | 'continued' | 'past';
  /** Those that it names. */
  readonly sites: readonly Site[];
  /** What it says is wrong, or for an end what was. */
  readonly claims: readonly Claim[];
  readonly past: readonly PastClaim[];
  readonly sentences: readonly string[];
  readonly isWarning: boolean;
  /** The sentences that cannot be true in this world. */
  readonly nonsense: readonly string[];
}

export const isAlarm = ({ kind }: Message): boolean => kind === 'alarm' || kind === 'update';

export const isAboutQuorum = ({ subject }: Message): boolean => topicOf(subject) === 'no quorum';

const kindOf = ({ subject, text }: Mail): Message['kind'] => {
  if (subject.includes('Resolved:')) return 'resolved';
  if (subject.includes('This is over.')) return 'past';
  if (/\[\w+\]/.test(subject)) return subject.includes('Update:') ? 'update' : 'alarm';
  return text.includes('another incident') ? 'continued' : 'alarm';
};

const sitesIn = ({ subject, text }: Mail, sites: readonly Site[]): Site[] => {
  const has = (words: string): boolean => `${subject}\n${text}`.includes(words);
  return sites.filter(
    ({ customer, cluster, nodes }) =>
      has(cluster) ||
      nodes.some(({ name }) => has(name)) ||
      (has(customer) && has(`Cluster ${cluster.split('/')[1]} had`)),
  );
};

/** With several clusters, a sentence names its own. */
const pastIn = (sentence: string): PastClaim | undefined =>
  pastClaimOf(sentence.replace(/^Cluster \w+ had/, 'The cluster had'));

export const messageOf = (mail: ThreadedMail, sites: readonly Site[], claims: readonly Claim[]): Message => {
  const [firstLine = ''] = mail.text.split('\n');
  const sentences = firstLine.replace(/^.*It was: /, '').split(/(?<=\.) /);
  const named = sitesIn(mail, sites);
  // The list has all clusters of an arbiter that Umpire cannot read, so it does not say whose qnetd is meant.
  const unreached = claims.filter(
    (claim) =>
      claim.topic === 'unreached qnetd' &&
      (mail.to === null ? mail.subject.includes(claim.site.arbiter.name) : mail.to === claim.site.customer) &&
      visibleTroubleOf(claim).some(({ from, to }) => from + 120_000 < mail.at && mail.at < to + 30_000),
  );
  const claimsIn = (sentence: string): Claim[] => {
    const isAboutArbiterAlone = sentences.every((one) => topicOf(one) !== 'no quorum');
    if (topicOf(sentence) === 'unreached qnetd' && isAboutArbiterAlone && unreached.length > 0) return unreached;
    // What is said of a whole arbiter holds for all its sites, but "a qnetd" is that of only one.
    const isOfAll = named.length === 0 && topicOf(sentence) !== 'no qnetd';
    const isMeant = (site: Site): boolean =>
      isOfAll ? sentence.startsWith(`The arbiter ${site.arbiter.name} `) : named.includes(site);
    const possible = claims.filter(({ topic, site }) => topic === topicOf(sentence) && isMeant(site));
    const ofNodes = possible.filter(
      ({ host, site }) => host !== site.name && sentence.replace(/^.* is back; /, '').includes(host),
    );
    if (ofNodes.length > 0) return ofNodes;
    const isAboutArbiter = sentence.startsWith('The arbiter');
    return possible.filter(({ host, site }) => host === (isAboutArbiter ? site.arbiter.name : site.name));
  };
  const isKnown = (sentence: string): boolean => topicOf(sentence) !== undefined || isRemark(sentence);
  return {
    ...mail,
    kind: kindOf(mail),
    sites: named,
    sentences,
    claims: sentences.flatMap(claimsIn),
    past: sentences.flatMap((sentence) => pastIn(sentence) ?? []),
    isWarning: topicOf(sentences[0] ?? '') === 'breaks',
    nonsense: sentences.filter((sentence) => !isKnown(sentence) && !pastIn(sentence)),
  };
};

import { isNetworkFailure } from '../../diagnosis/rules/access.ts';
import type { Finding } from '../../kernel/finding.ts';
import { needsJobs } from './differences.ts';

/** What a person reads before they allow jobs again. */
export interface Summary {
  readonly paragraphs: readonly string[];
  /** What they have to act on. */
  readonly findings: readonly Finding[];
  readonly recommendation: string;
}

const listOf = (heading: string, items: readonly string[]): string[] =>
  items.length === 0 ? [] : [[heading, ...new Set(items)].join('\n  ')];

const inPlainWords = ({ subject, message, params }: Finding): string[] => {
  if (params['topic'] === 'routine') return [];
  if (params['topic'] === 'certificates') return ['Certificates were renewed or revoked.'];
  return [message.includes(subject) ? message : `${subject}: ${message}`];
};

/** Every job reads its hosts first, so a node that is away is no reason to wait. */
const isAbsentNode = ({ code, params }: Finding): boolean =>
  code === 'restore_not_compared' && 'node' in params && isNetworkFailure(String(params['cause']));

const recommend = (errors: readonly Finding[]): string => {
  if (errors.length === 0) return 'Recommended answer: yes.';
  return errors.some(needsJobs)
    ? 'Recommended answer: yes. Then do what is listed above.'
    : 'Recommended answer: no. First do what is listed above; the votes continue meanwhile.';
};

export const summarize = (all: readonly Finding[]): Summary => {
  const changes = all.filter(({ code }) => code === 'restore_adopted').flatMap(inPlainWords);
  const unknown = all.filter(({ code }) => code === 'restore_cannot_know');
  const absent = all.filter(isAbsentNode);
  const findings = all.filter((one) => one.severity !== 'info' && !unknown.includes(one) && !absent.includes(one));
  const hosts = absent.length > 0 ? 'the hosts that answered' : 'the hosts';
  const paragraphs = [
    ...(changes.length + findings.length === 0 ? [`Nothing differs between the backup and ${hosts}.`] : []),
    ...listOf('This has changed since the backup, and Umpire has recorded it:', changes),
    ...listOf(
      'These nodes did not answer. You need not wait for them; "umpire status" says what to do:',
      absent.map(({ params }) => String(params['node'])),
    ),
    ...unknown.map(({ message }) => message),
  ];
  return { paragraphs, findings, recommendation: recommend(findings.filter(({ severity }) => severity === 'error')) };
};

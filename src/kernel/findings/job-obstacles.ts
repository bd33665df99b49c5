import { isForbiddenByOwner } from '../permit.ts';
import { messageByReason, type Detail } from './declaration.ts';

/** The step at which a job is stuck, and the finding that made it undo itself, if any. */
interface Stuck {
  readonly step: string;
  readonly cause: string;
  readonly reason?: string;
  readonly reasonSubject?: string;
  readonly reasonMessage?: string;
  /** Set if it only waits for a permit. */
  readonly permits?: string;
  /** Set if a node has refused an open window: why, in the words of its gate. */
  readonly refusal?: string;
  readonly detail: {
    readonly failure: { readonly subject: string; readonly message: string } | null;
    readonly isUndoing: boolean;
    readonly resumesByItself: boolean;
  };
}

export const jobFrozen = (
  subject: string,
  { step, permits, refusal, detail: { failure, isUndoing, resumesByItself } }: Stuck,
): string => {
  if (permits !== undefined) {
    const remedy = isForbiddenByOwner(refusal) ? 'that file is deleted' : 'that is signed';
    const outlook = resumesByItself ? `It continues by itself once ${remedy}.` : `Continue it once ${remedy}.`;
    return `${isUndoing ? 'The undo of the job' : 'The job'} is waiting: ${failure?.message ?? ''} ${outlook}`;
  }
  const what = isUndoing
    ? `Undoing "${step}" on ${subject} failed.`
    : `"${step}" on ${subject} failed, and the job can no longer be undone.`;
  // A step of the whole cluster fails on one of its hosts, which the message of an SSH failure does not name.
  const host =
    failure && failure.subject !== subject && !failure.message.includes(failure.subject) ? `${failure.subject}: ` : '';
  const outlook = resumesByItself
    ? 'The job is frozen, and continues by itself once all its hosts answer.'
    : 'The job is frozen until this is fixed.';
  return `${what} ${host}${failure?.message ?? ''} ${outlook}`;
};

/** `detail` says how that job can be ended. */
interface OtherJob extends Detail {
  readonly jobId: string;
}

export const changeInProgress = messageByReason({
  running: (subject, { detail }: OtherJob) => `Another job is changing ${subject}. ${detail}`,
  frozen: (subject, { detail }: OtherJob) => `Another job is frozen and blocks ${subject}. ${detail}`,
  'not-shown': (subject) => `Another job is changing ${subject} or its arbiter. Try again when it has ended.`,
  'under-way': (_subject, { jobId }: { jobId: string }) =>
    `A job is under way. Wait for it to end: "umpire watch ${jobId}".`,
});

/** What one node sees just before a step, or what a whole cluster would have without its device. */
type Votes = { readonly votes: number } & (
  | { readonly quorum: number }
  | { readonly needed: number; readonly absent: number }
);

export const votesMissing = (subject: string, params: Votes): string => {
  if ('quorum' in params)
    return `${subject} sees ${params.votes} votes of nodes, but quorum needs ${params.quorum}. Without the device's vote, quorum would be lost. Bring all nodes online.`;
  const { votes, needed, absent } = params;
  return `Without the device, the ${votes} online nodes have ${votes} votes, but ${needed} are needed throughout. Removing the device now could cost "${subject}" its quorum. Bring ${needed - votes} of the ${absent} absent nodes back first. If they are dead for good, run "umpire reconcile" with --dead.`;
};

const notConfirmed = (node: string, why: string): string => `The device's vote of ${node} is not confirmed: ${why}`;

export const voteNotConfirmed = messageByReason({
  'not-ok': (subject, { state, detail }: Detail & { state: string; codes: readonly string[] }) =>
    `The vote of "${subject}" is "${state}", not "ok": ${detail}`,
  'not-counted': (subject) => notConfirmed(subject, 'corosync there does not count it.'),
  'not-connected': (subject, { deviceState }: { deviceState: string }) =>
    notConfirmed(subject, `the device is ${deviceState}, not connected.`),
  'not-listed': (subject) => notConfirmed(subject, 'qnetd does not know the node.'),
  'not-verified': (subject) => notConfirmed(subject, 'qnetd has not verified its certificate.'),
  'not-acknowledged': (subject) => notConfirmed(subject, 'qnetd does not acknowledge it.'),
});

/** The user of an OIDC token. */
export interface Person {
  readonly issuer: string;
  readonly subject: string;
  /** Only for display. It can change, and at some providers the user chooses it, so it must never decide anything. */
  readonly userName?: string;
}

/** For records that an auditor or an approver relies on: the subject stays visible, because only it is unique. */
export const nameWithSubject = (subject: string, userName?: string | null): string =>
  userName ? `${userName} (${subject})` : subject;

/**
 * For an OIDC token, `tokenId` is the id of its subject, and `issuer` and `subject` identify the user. For the first admin token, `subject`
 * alone may name its holder.
 */
export interface TokenActor extends Partial<Person> {
  readonly kind: 'token';
  readonly tokenId: string;
  readonly requestId: string;
  readonly remoteAddress: string;
}

/**
 * Who made a change: a token over HTTP, a job on behalf of a token, or the service itself. `campaignId` is set if a campaign made the change
 * on their behalf.
 */
export type Actor = (TokenActor | { readonly kind: 'job'; readonly jobId: string } | { readonly kind: 'service' }) & {
  readonly campaignId?: string;
};

export const THE_SERVICE: Actor = { kind: 'service' };
export const theJob = (jobId: string): Actor => ({ kind: 'job', jobId });

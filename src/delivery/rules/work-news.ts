import { withCustomerFirst, type Names } from '../../alerts/rules/notice.ts';
import type { Owner } from '../../alerts/rules/symptom.ts';
import type { KnownLock } from '../../inventory/reboot-locks/rules/known-lock.ts';
import type { Finding } from '../../kernel/finding.ts';
import type { Notice, WorkEvent } from '../../kernel/notice.ts';
import { iso, isoOrNull, type Instant } from '../../kernel/time.ts';

/* These name a finding only by its code: its sentence may name other customers, or hosts of the provider. */

export interface WorkNews extends Owner {
  readonly event: WorkEvent;
  readonly data: Notice['data'];
  /** The paths in the API. */
  readonly links: Readonly<Record<string, string>>;
  readonly page: string;
  readonly sentence: string;
  readonly thread?: string;
}

interface Work {
  readonly id: string;
  readonly kind: string;
  readonly customerId: string | null;
}

type Job = Work & Owner & { readonly state: string; readonly finding: Finding | null };
type Campaign = Work & { readonly state: string; readonly stoppedBecause: Finding | null };
type Approval = Work & { readonly request: Readonly<Record<string, unknown>>; readonly expiresAt: Instant };

interface Certificate extends Owner {
  readonly id: string;
  readonly jobId: string;
  readonly purpose: 'server' | 'client';
  readonly serial: string;
  readonly notAfter: Instant | null;
}

const ownerOf = ({ customerId, clusterId, arbiterId }: Owner): Owner => ({ customerId, clusterId, arbiterId });

export const jobEnded = (job: Job): WorkNews => ({
  ...ownerOf(job),
  event: 'job.ended',
  data: { jobId: job.id, kind: job.kind, state: job.state, findingCode: job.finding?.code ?? null },
  links: { job: `/v1/jobs/${job.id}` },
  page: `/jobs/${job.id}`,
  sentence: `The ${job.kind} job is ${job.state}.`,
});

export const onboardingDone = (onboardingId: string, job: Job): WorkNews => ({
  ...ownerOf(job),
  event: 'onboarding.done',
  data: { onboardingId, jobId: job.id },
  links: { onboarding: `/v1/onboardings/${onboardingId}`, job: `/v1/jobs/${job.id}` },
  page: `/clusters/${job.clusterId}`,
  sentence: 'The onboarding is done, and the cluster has its vote.',
});

export const certificateRenewed = (certificate: Certificate): WorkNews => {
  const { id: certificateId, jobId, purpose, serial, notAfter } = certificate;
  return {
    ...ownerOf(certificate),
    event: 'certificate.renewed',
    data: { certificateId, jobId, purpose, serial, notAfter: isoOrNull(notAfter) },
    links: { job: `/v1/jobs/${jobId}` },
    page: `/jobs/${jobId}`,
    sentence: `The certificate of ${purpose === 'server' ? 'a qnetd' : 'a node'} was renewed.`,
  };
};

export const campaignEnded = (
  { id, kind, state, customerId, stoppedBecause }: Campaign,
  left: Finding | null,
): WorkNews => ({
  customerId,
  clusterId: null,
  arbiterId: null,
  event: 'campaign.ended',
  data: { campaignId: id, kind, state, findingCode: (stoppedBecause ?? left)?.code ?? null },
  links: { campaign: `/v1/campaigns/${id}` },
  page: `/campaigns/${id}`,
  sentence: `The ${kind} campaign is ${state}.${left ? ` ${left.message}` : ''}`,
});

const idOrNull = (value: unknown): string | null => (typeof value === 'string' ? value : null);

export const approvalRequested = ({ id, kind, customerId, request, expiresAt }: Approval): WorkNews => ({
  customerId,
  clusterId: idOrNull(request['clusterId']),
  arbiterId: idOrNull(request['arbiterId']),
  event: 'approval.requested',
  data: { approvalId: id, kind, expiresAt: iso(expiresAt) },
  links: { approval: `/v1/approvals/${id}` },
  page: `/approvals/${id}`,
  sentence: `A second person has to approve "${kind}": umpire approve ${id}`,
});

export const lockChanged = (lock: KnownLock): WorkNews => {
  const { id: lockId, customerId, clusterId, nodeName, state, owner, isBroken, failure } = lock;
  return {
    customerId,
    clusterId,
    arbiterId: null,
    event: 'reboot-lock.changed',
    data: { lockId, nodeName, state, owner, isBroken, findingCode: failure[0]?.code ?? null },
    links: { rebootLock: `/v1/reboot-locks/${lockId}` },
    page: `/clusters/${clusterId}`,
    sentence: `The reboot lock of ${nodeName} is ${isBroken ? 'broken' : state}.`,
    thread: `reboot-lock:${lockId}`,
  };
};

export const noticeOfWork = (news: WorkNews, names: Names, occurredAt: Instant): Notice => {
  const { event, customerId, page, sentence, data, links, thread } = news;
  const contentWith = (shown: Names) => {
    const owner = shown.arbiter?.name ?? 'Umpire';
    const subject = shown.customer ? withCustomerFirst(sentence, shown) : `${owner}: ${sentence}`;
    return { data: { ...data, ...shown, links }, subject, text: subject };
  };
  const forCustomer = contentWith({ ...names, arbiter: null });
  return { event, customerId, occurredAt, page, thread, ...contentWith(names), forCustomer };
};

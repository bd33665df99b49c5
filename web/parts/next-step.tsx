import { may } from '../service/session.ts';
import type { Finding } from '../service/umpire.ts';
import { JOB_KINDS } from '../words/terms.ts';
import { t } from '../words/translate.ts';
import { Copyable } from './command.tsx';

type Action = NonNullable<Finding['action']>;

interface JobRequest {
  readonly kind: keyof typeof JOB_KINDS;
  readonly clusterId?: string;
  readonly arbiterId?: string;
  readonly options?: { readonly customerId?: string };
}

/** The page that plans the requested job; null if there is none for its options. */
const planPageOf = ({ kind, clusterId, arbiterId, options }: JobRequest): string | null => {
  const { customerId, ...others } = options ?? {};
  if (Object.keys(others).length > 0) return null;
  if (clusterId) return `/clusters/${clusterId}/plan/${kind}`;
  return `/arbiters/${arbiterId ?? ''}/plan/${kind}${customerId ? `?customerId=${customerId}` : ''}`;
};

/** A button that opens the plan of a job. Any other action is a command to copy. */
export const NextStep = ({ action: { command, hosts, request } }: { action: Action }) => {
  const job = request?.path === '/v1/jobs' ? (request.body as object as JobRequest) : null;
  const page = job && may('operate') && planPageOf(job);
  if (job && page)
    return (
      <a class="button" href={page}>
        {JOB_KINDS[job.kind]}
      </a>
    );
  return (
    <>
      <small>{hosts.length === 0 ? t('In a terminal:') : t('As root on {hosts}:', { hosts: hosts.join(', ') })}</small>
      <Copyable text={command} />
    </>
  );
};

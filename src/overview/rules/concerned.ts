export const THING_TYPES = [
  'vote',
  'cluster',
  'customer',
  'arbiter',
  'job',
  'alert',
  'incident',
  'approval',
  'freeze',
  'reboot-lock',
] as const;

export interface Thing {
  readonly type: (typeof THING_TYPES)[number];
  readonly id: string;
}

/** By the first word of an audit event's kind: the type of the thing, and the field with its id. */
const CONCERNED: Readonly<Record<string, readonly [Thing['type'], string]>> = {
  vote: ['vote', 'clusterId'],
  cluster: ['cluster', 'clusterId'],
  node: ['cluster', 'clusterId'],
  customer: ['customer', 'customerId'],
  arbiter: ['arbiter', 'arbiterId'],
  instance: ['arbiter', 'arbiterId'],
  job: ['job', 'jobId'],
  step: ['job', 'jobId'],
  alert: ['alert', 'alertId'],
  incident: ['incident', 'incidentId'],
  approval: ['approval', 'approvalId'],
  freeze: ['freeze', 'none'],
  'reboot-lock': ['reboot-lock', 'lockId'],
};

/** What an audit event has changed, if the stream has events for it. */
export const concernedBy = (kind: string, data: Readonly<Record<string, unknown>>): Thing | null => {
  const [type, field] = CONCERNED[kind.slice(0, kind.indexOf('.'))] ?? [];
  const id = data[field ?? ''];
  return type === undefined ? null : { type, id: typeof id === 'string' ? id : '' };
};

/** A refused request changes nothing, and a reader who repeated it after each change would never stop. */
export const isChange = (kind: string): boolean => !kind.startsWith('request.');

export const isDeletion = (kind: string): boolean => /^(cluster|customer|arbiter)\.deleted$/.test(kind);

import type { Client } from '../../e2e/client.ts';
import type { Sample, Subject } from './sample.ts';

/** What people and Prometheus ask for on any day, and the filters that match all of the history or little of it. */
const pagesOf = ({ arbiterId, clusterId, customerId }: Subject, { sharedIds: [tokenId] }: Sample): string[] => [
  '/v1/clusters',
  '/v1/clusters?state=not-ok&sort=trouble',
  '/v1/search?q=42',
  '/v1/fleet/summary',
  '/metrics',
  '/v1/jobs',
  '/v1/jobs?state=done',
  `/v1/jobs?arbiterId=${arbiterId}`,
  `/v1/jobs?clusterId=${clusterId}`,
  '/v1/alerts',
  `/v1/alerts?arbiterId=${arbiterId}`,
  '/v1/incidents',
  '/v1/certificates?state=installed',
  '/v1/audit/events',
  '/v1/audit/events?kind=token.revoked',
  `/v1/audit/events?tokenId=${tokenId}`,
  `/v1/audit/events?customerId=${customerId}`,
  `/v1/clusters/${clusterId}/vote`,
  `/v1/arbiters/${arbiterId}/tests`,
];

export const openPages = async ({ url, token }: Client, subject: Subject, sample: Sample): Promise<void> => {
  for (const path of pagesOf(subject, sample)) {
    const response = await fetch(`${url}${path}`, { headers: { authorization: `Bearer ${token}` } });
    const text = await response.text();
    if (!response.ok) throw new Error(`GET ${path} answered ${response.status}: ${text}`);
  }
};

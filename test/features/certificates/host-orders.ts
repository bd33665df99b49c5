import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import type { HostOrder } from '../../../src/certificates/issue-certificate.ts';

/** A job's order for one node. Each call uses a new job and a new node. */
export const clientOrder = (instanceId: string, commonName = 'lab1'): HostOrder => ({
  purpose: 'client',
  instanceId,
  commonName,
  subject: 'node 1',
  jobId: randomUUIDv7(),
  customerId: null,
  clusterId: randomUUIDv7(),
  arbiterId: randomUUIDv7(),
  hostId: randomUUIDv7(),
});

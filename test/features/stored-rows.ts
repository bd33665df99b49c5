import type { Certificate } from '../../src/certificates/certificate.entity.ts';
import type { Job } from '../../src/changes/engine/records/job.entity.ts';
import type { Instant } from '../../src/kernel/time.ts';
import { randomUUIDv7 } from '../../src/platform/crypto/random.ts';

type With<Row, Needed extends keyof Row> = Pick<Row, Needed> & Partial<Row>;

/** A job without steps, for a test that needs only its record. */
export const jobRow = (now: Instant, job: With<Job, 'kind' | 'state' | 'clusterId' | 'arbiterId'>): Job => ({
  id: randomUUIDv7(),
  customerId: null,
  instanceId: null,
  askedBy: null,
  options: {},
  direction: 'forward',
  plan: { steps: [], findings: [], quorum: null },
  finding: null,
  cancelRequested: false,
  version: 1,
  createdAt: now,
  plannedAt: now,
  startedAt: now,
  endedAt: null,
  ...job,
});

type Holder = 'arbiterId' | 'clusterId' | 'nodeId' | 'purpose' | 'subject';

/** An installed certificate that exists only in the database. */
export const certificateRow = (
  now: Instant,
  certificate: With<Certificate, Holder | 'serial' | 'notBefore' | 'notAfter'>,
): Certificate => ({
  id: randomUUIDv7(),
  customerId: null,
  caId: randomUUIDv7(),
  state: 'installed',
  pem: null,
  sha256: null,
  keySha256: null,
  revokedAt: null,
  revocationReason: null,
  expiredAt: null,
  jobId: randomUUIDv7(),
  version: 1,
  createdAt: now,
  ...certificate,
});

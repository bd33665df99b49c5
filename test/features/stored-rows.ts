import type { Certificate } from '../../src/certificates/certificate.entity.ts';
import type { Job } from '../../src/changes/engine/records/job.entity.ts';
import type { RebootLock } from '../../src/inventory/reboot-locks/reboot-lock.entity.ts';
import { isHeld } from '../../src/inventory/reboot-locks/rules/states.ts';
import { HOUR_MS, plus, type Instant } from '../../src/kernel/time.ts';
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

/** A reboot lock that exists only in the database. It was taken by a token of the provider, and is due in an hour. */
export const lockRow = (
  now: Instant,
  lock: With<RebootLock, 'customerId' | 'clusterId' | 'nodeId' | 'nodeName' | 'state'>,
): RebootLock => {
  const actor = { kind: 'token', tokenId: randomUUIDv7(), requestId: 'a', remoteAddress: '192.0.2.1' } as const;
  return {
    id: randomUUIDv7(),
    heldClusterId: isHeld(lock.state) ? lock.clusterId : null,
    askedBy: { actor, bearer: { id: actor.tokenId, lineage: [] }, scopes: ['operate'], customerId: null },
    owner: null,
    reboots: true,
    mayStop: [],
    jobId: randomUUIDv7(),
    drain: null,
    failure: [],
    findings: [],
    isBroken: false,
    version: 1,
    createdAt: now,
    grantedAt: ['draining', 'failed'].includes(lock.state) ? null : now,
    dueAt: plus(now, HOUR_MS),
    endedAt: isHeld(lock.state) ? null : now,
    ...lock,
  };
};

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

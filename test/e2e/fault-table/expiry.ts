import { expect } from 'vitest';
import { onEach } from '../hand-edits.ts';
import type { TimeOrder } from '../moved-time.ts';
import { stepsOf } from '../world.ts';
import type { Fault } from './fault.ts';

/** The shortest that a policy allows. */
const LIFETIME_MINUTES = 60;

/** It leaves the clocks ahead, so it has to be the last row. */
export const EXPIRY: Fault = {
  name: 'the certificates of the nodes have expired',
  inject: async ({ service, client, cluster, clusterId, customerId, arbiter, qnetd }) => {
    const policy = { validityMinutes: LIFETIME_MINUTES, renewBeforeMinutes: null };
    await client.require('PUT', `/v1/renewal-policies/client?customerId=${customerId}`, policy);
    const job = await client.run({ kind: 'rotate', clusterId });
    expect(job.state, stepsOf(job)).toBe('done');
    await onEach([arbiter, ...cluster.nodes], (host) => host.setClockOffset(LIFETIME_MINUTES * 60));
    service.tell({ aheadMs: LIFETIME_MINUTES * 60_000 } satisfies TimeOrder);
    // qnetd checks a certificate only when its client connects.
    await arbiter.run(['systemctl', 'restart', qnetd.unit]);
  },
  // No job starts within a minute of that restart.
  meanwhile: ({ cluster }, onCall) =>
    expect
      .poll(() => onCall.read(`umpire rotate ${cluster.name}`), { timeout: 120_000, interval: 5_000 })
      .not.toContain('qnetd_restarting'),
  restore: ({ client, clusterId }) => client.run({ kind: 'rotate', clusterId }),
  cause: 'certificate_refused',
  culprits: ['one', 'two'],
  incidents: ['certificate'],
  findings: ['cluster_absent_at_arbiter'],
};

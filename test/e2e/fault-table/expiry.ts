import { expect } from 'vitest';
import { onEach } from '../hand-edits.ts';
import type { TimeOrder } from '../moved-time.ts';
import { stepsOf } from '../world.ts';
import type { Act, Fault } from './fault.ts';

/** The shortest that a policy allows. */
const LIFETIME_MINUTES = 60;

/** Only a qnetd that starts afterwards follows the clock, so this also rotates its certificate, which restarts qnetd. */
export const letQnetdFollowClock: Act = async ({ client, clusterId, customerId, arbiter }) => {
  await arbiter.setClockOffset(1);
  await arbiter.letDaemonsFollowClock();
  const { arbiterId } = await client.get<{ arbiterId: string }>(`/v1/clusters/${clusterId}`);
  const job = await client.run({ kind: 'rotate', arbiterId, options: { customerId } });
  expect(job.state, stepsOf(job)).toBe('done');
};

/** It needs `letQnetdFollowClock`, and leaves the clocks ahead, so it has to be the last row. */
export const EXPIRY: Fault = {
  name: 'the certificates of the nodes have expired',
  inject: async ({ service, client, cluster, clusterId, customerId, arbiter, qnetd }) => {
    const policy = { validityMinutes: LIFETIME_MINUTES, renewBeforeMinutes: null };
    await client.demand('PUT', `/v1/renewal-policies/client?customerId=${customerId}`, policy);
    const job = await client.run({ kind: 'rotate', clusterId });
    expect(job.state, stepsOf(job)).toBe('done');
    await onEach([arbiter, ...cluster.nodes], (host) => host.setClockOffset(LIFETIME_MINUTES * 60));
    service.tell({ aheadMs: LIFETIME_MINUTES * 60_000 } satisfies TimeOrder);
    // qnetd checks a certificate only when its client connects. Restarting qnetd would be a second fault, with its own incident.
    const { stdout: closed } = await arbiter.run(`ss --kill -Htn state established 'sport = :${qnetd.port}'`);
    for (const { address } of cluster.nodes) expect(closed, 'the closed connections').toContain(address);
  },
  restore: ({ client, clusterId }) => client.run({ kind: 'rotate', clusterId }),
  cause: 'certificate_refused',
  culprits: ['one', 'two'],
  incidents: ['certificate'],
  findings: ['cluster_absent_at_arbiter'],
};

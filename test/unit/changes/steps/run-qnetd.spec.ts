import { expect, it } from 'vitest';
import type { HostStepWork } from '../../../../src/changes/engine/step.ts';
import { startQnetd, type RunInput } from '../../../../src/changes/steps/qnetd/run-qnetd.ts';
import { placeOf } from '../../../../src/corosync/qnetd/instance-place.ts';
import type { Script } from '../../../../src/platform/ssh/script.ts';

it.each([
  ['a customer’s qnetd that ran before', 'c', { wasActive: true }, []],
  ['a customer’s qnetd that the job started', 'c', { wasActive: false }, ['stop-instance.sh']],
  ['a shared qnetd that ran with our settings', null, { wasActive: true, wasOurs: true }, []],
  ['Debian’s qnetd, whose settings it restores', null, { wasActive: true, wasOurs: false }, ['stop-qnetd.sh']],
])('the undo of start-qnetd for %s', async (_, customerId, before, expected) => {
  const ran: string[] = [];
  const host = () => ({ change: ({ name }: Script) => Promise.resolve(ran.push(name)) });
  const work = { host, qnetd: placeOf({ customerId, port: 5410 }), input: { wasEnabled: true, ...before } };
  await startQnetd.declaration.undo?.(work as unknown as HostStepWork<RunInput>, {});
  expect(ran).toEqual(expected);
});

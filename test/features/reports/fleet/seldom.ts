import { expect } from 'vitest';
import { QnetdInstance } from '../../../../src/inventory/arbiters/arbiter.entity.ts';
import { Certificate } from '../../../../src/certificates/certificate.entity.ts';
import type { HostAddress } from '../../../../src/kernel/names.ts';
import { Job } from '../../../../src/changes/engine/records/job.entity.ts';
import { randomUUIDv7 } from '../../../../src/platform/crypto/random.ts';
import { insertRows } from '../../../../src/platform/database/rows.ts';
import { SshFailure } from '../../../../src/platform/ssh/ssh-failure.ts';
import { SSH, type Ssh, type SshTarget } from '../../../../src/platform/ssh/ssh.ts';
import { HOUR_MS, iso, MINUTE_MS, plus } from '../../../../src/kernel/time.ts';
import { Renewal } from '../../../../src/renewal/renewal.entity.ts';
import { created, type JobsApp } from '../../changes/jobs-app.ts';
import { putInstanceState, putState } from '../../vote-rows.ts';

/** A frozen job, a qnetd certificate and an unreachable host each add their own labels. */
export const everythingThatHappensSeldom = async (
  { database, umpire, ssh, arbiterId }: JobsApp,
  instanceId: string,
) => {
  const { manager } = database.read;
  const [job] = await manager.find(Job);
  const [certificate] = await manager.find(Certificate);
  if (!job || !certificate) throw new Error('nothing was onboarded');
  await database.write(async (tx) => {
    await insertRows(tx, Job, { ...job, id: randomUUIDv7(), arbiterId, state: 'frozen' });
    await tx.manager.update(QnetdInstance, { id: instanceId }, { serverCertificateId: certificate.id });
  });
  ssh.answer = () => Promise.reject(new SshFailure('ssh_unreachable', 'h' as HostAddress));
  await expect(umpire.app.get<Ssh>(SSH).connect({} as SshTarget, { deadlineMs: 1_000 })).rejects.toThrow(SshFailure);
};

/** The arbiter reboots as announced, so the customer's own qnetd is away and its cluster at risk. */
export const announcedReboot = async (app: JobsApp, instanceId: string): Promise<string> => {
  const { arbiterId, customerId, clock } = app;
  await app.database.write((tx) => tx.manager.update(QnetdInstance, { id: instanceId }, { customerId }));
  const period = { from: iso(clock.now()), to: iso(plus(clock.now(), HOUR_MS)) };
  const id = await created(app.admin, '/v1/maintenance-windows', { arbiterId, ...period, reason: 'Reboot' });
  await putState(app, app, 'at-risk', { presence: 'absent', lossesWithArbiter: 0 });
  await putInstanceState(app, { instanceId, arbiterId }, 'unreachable');
  return id;
};

/** Incidents and failing renewals have series only while there are any. */
export const incidentAndFailingRenewals = async (app: JobsApp, instanceId: string): Promise<void> => {
  await app.tick('watch-renewals');
  await app.database.write(async ({ manager }) => {
    const cluster = await manager.findOneByOrFail(Renewal, { id: app.clusterId });
    await manager.upsert(
      Renewal,
      [
        { ...cluster, failures: 3 },
        { ...cluster, id: instanceId, kind: 'instance', failures: 3 },
      ],
      ['id'],
    );
  });
  await putState(app, app, 'lost', { freshUntil: plus(app.clock.now(), HOUR_MS), evaluateAt: app.clock.now() });
  for (const minutes of [1, 5]) {
    app.clock.advance(minutes * MINUTE_MS);
    await app.tick('evaluate-alerts', 'update-incidents');
  }
};

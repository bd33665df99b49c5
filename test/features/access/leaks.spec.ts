import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { QnetdInstance } from '../../../src/inventory/arbiters/arbiter.entity.ts';
import { AuditEventRow } from '../../../src/audit/audit-event.entity.ts';
import { CampaignsStore } from '../../../src/campaigns/campaigns.store.ts';
import { RecordSightings } from '../../../src/certificates/record-sightings.ts';
import { describeCertificate } from '../../../src/certificates/x509/describe-certificate.ts';
import { instant } from '../../../src/kernel/time.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { onEachDatabase } from '../each-database.ts';
import { startWorld, type Things, type World } from './world.ts';

const PEM = readFileSync(new URL('../../fixtures/certificates/client-rsa2048-by-p256.pem', import.meta.url), 'utf8');

onEachDatabase('indirect leaks between customers', (start) => {
  const world = forAllTests(() => startWorld(start));

  it('the id of a blocking arbiter job is shown to the MSP but not to the customer', async () => {
    const jobId = world.theirs.jobId;
    const { arbiterId, clusterId } = world.ours;
    await world.database.write((tx) => tx.manager.update(QnetdInstance, { arbiterId }, { jobId }));
    const ask = (agent: World['admin']) => agent.post('/v1/jobs').send({ kind: 'rotate', clusterId });
    const ours = await ask(world.customers.operate).expect(409);
    expect(ours.body).toMatchObject({ code: 'change_in_progress' });
    expect(ours.text).not.toContain(jobId);
    expect((await ask(world.msp.operate).expect(409)).text).toContain(jobId);
    await world.database.write((tx) => tx.manager.update(QnetdInstance, { arbiterId }, { jobId: null }));
  });

  it('another customer’s lost vote is reported to a campaign without a name', async () => {
    const { arbiterId, customerId } = world.ours;
    const changes = (whose: string | null) =>
      world.umpire.app
        .get(CampaignsStore, { strict: false })
        .voteChanges(world.database.read, whose, [arbiterId], instant(0));
    const foreign = (await changes(customerId)).filter(({ isForeign }) => isForeign);
    expect(foreign.map(({ clusterId }) => clusterId)).toEqual([world.theirs.clusterId]);
    expect((await changes(null)).some(({ isForeign }) => isForeign)).toBe(false);
  });

  it('a certificate that moved from another customer’s host is shown without that host', async () => {
    const { raw } = new X509Certificate(PEM);
    const seen = [{ nickname: 'Cluster Cert', trust: 'u,u,u', der: raw, description: describeCertificate(raw) }];
    const note = world.umpire.app.get(RecordSightings, { strict: false });
    const on = ({ nodeId, clusterId, customerId, arbiterId }: Things, address: string) =>
      note.run({ host: { id: nodeId, address } as never, customerId, arbiterId, clusterId, nodeId }, seen);
    await on(world.theirs, 'borealis-1.example');
    await on(world.ours, 'aurora-1.example');
    const events = await world.database.read.manager.find(AuditEventRow, {
      where: { kind: 'certificate.seen', customerId: world.ours.customerId },
      order: { id: 'DESC' },
    });
    expect(events[0]?.data).toMatchObject({ host: 'aurora-1.example', movedFrom: ['a host of another customer'] });
  });
});

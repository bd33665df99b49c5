import { expect, it } from 'vitest';
import { forAllTests } from '../../runner/set-up.ts';
import { startWorld } from '../access/world.ts';
import { takeOwnForPrepared } from '../changes/own-instance.ts';
import { onEachDatabase } from '../each-database.ts';
import { remove } from '../records/requests.ts';

onEachDatabase('the refusal to delete a customer', (start) => {
  const world = forAllTests(() => startWorld(start));

  it('names everything that is in the way, with its id', async () => {
    const { ours } = world;
    const { body, text } = await remove(world.admin, `/v1/customers/${ours.customerId}`).expect(409);
    const left = (subject: string, id: string) => ({ subject, params: { ids: expect.arrayContaining([id]) } });
    expect(body).toMatchObject({
      code: 'customer_in_use',
      detail: expect.stringContaining('Its clusters: aurora-cluster. Its jump hosts: aurora-bastion.'),
      findings: [
        left('clusters', ours.clusterId),
        left('jump hosts', ours.jumpHostId),
        left('SSH credentials', ours.credentialId),
        left('tokens', ours.tokenId),
        left('webhooks', ours.webhookId),
        left('mail recipients', ours.recipientId),
        left('report schedules', ours.reportScheduleId),
      ],
    });
    expect(text).not.toMatch(/borealis/i);
  });

  it('names only the qnetd, if all else goes with the customer', async () => {
    const customerId = await world.customer('Leaving');
    await takeOwnForPrepared(world, world.ours.arbiterId, customerId);
    await world.admin.post('/v1/ssh-credentials/default').send({ customerId }).expect(200);
    const { body } = await remove(world.admin, `/v1/customers/${customerId}`).expect(409);
    expect(body.detail).toBe('This customer cannot be deleted yet. Its qnetds: on north.');
  });

  it('names nothing of the provider to a customer’s token (invariant 51)', async () => {
    await takeOwnForPrepared(world, world.ours.arbiterId, world.ours.customerId);
    const { body, text } = await remove(world.customers.admin, `/v1/customers/${world.ours.customerId}`).expect(409);
    expect(body).toMatchObject({ code: 'customer_in_use', detail: expect.stringContaining('Ask the provider') });
    expect(text).not.toContain('north');
  });
});

import { expect, it } from 'vitest';
import { forEachTest } from '../../runner/set-up.ts';
import { created, FINGERPRINT } from '../changes/jobs-app.ts';
import { PATH, requestsOf, startUnregistered } from './onboardings-app.ts';

const app = forEachTest(() => startUnregistered());
const remove = (path: string) => app.admin.delete(path).set('If-Match', '*');

it('an onboarding says that its invitation is revoked, until it has new commands', async () => {
  const { create, get, invite } = requestsOf(app.admin);
  const first = await create({ customerId: app.customerId, invitation: {} });
  const second = await create({ customerId: app.customerId, invitation: {} });
  await remove(`/v1/invitations/${first.invitationIds[0]}`).expect(204);
  expect([(await get(first)).invitationState, (await get(second)).invitationState]).toEqual(['revoked', 'open']);
  expect(await invite(first)).toMatchObject({ invitationState: 'open' });
});

it('an arbiter is deleted only after its invitations', async () => {
  const host = { address: '192.0.2.8', credentialId: app.credentialId, hostKeyFingerprint: FINGERPRINT };
  const arbiterId = await created(app.admin, '/v1/arbiters', { name: 'south', ...host });
  const id = await created(app.admin, PATH, { customerId: app.customerId, arbiterId, invitation: {} });
  const { body } = await remove(`/v1/arbiters/${arbiterId}`).expect(409);
  expect(body.findings).toMatchObject([{ code: 'arbiter_has_invitations' }]);
  await remove(`${PATH}/${id}`).expect(204);
  await remove(`/v1/arbiters/${arbiterId}`).expect(204);
});

it('an operator who misspells a customer is told so at that field', async () => {
  const { agent } = await app.tokenFor({ scopes: ['operate'] });
  const { body } = await agent.post(PATH).send({ customer: 'Dentl', invitation: {} }).expect(403);
  expect(body).toMatchObject({ code: 'missing_scope', findings: [{ params: { field: 'customer' } }] });
});

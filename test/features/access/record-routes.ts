import { randomUUID } from 'node:crypto';
import { admin, operate, read, type Row } from './route-row.ts';
import type { Things } from './world.ts';

const nodePath = ({ clusterId, nodeId }: Things) => `/v1/clusters/${clusterId}/nodes/${nodeId}`;
const credentialPath = ({ credentialId }: Things) => `/v1/ssh-credentials/${credentialId}`;
const arbiterPath = ({ arbiterId }: Things) => `/v1/arbiters/${arbiterId}`;
const jumpHostPath = ({ jumpHostId }: Things) => `/v1/jump-hosts/${jumpHostId}`;
const dryRun = () => ({ dryRun: true });

/** The rows of `route-table.ts` for correcting and removing records. */
export const RECORD_ROUTES: Readonly<Record<string, Row>> = {
  'post /v1/ssh-credentials/default': operate('/v1/ssh-credentials/default', {
    body: ({ customerId }) => ({ customerId }),
    naming: (_, { customerId }) => [{ customerId }],
  }),
  'patch /v1/ssh-credentials/{id}': admin(credentialPath, { body: () => ({ name: 'renamed' }) }),
  'delete /v1/ssh-credentials/{id}': admin(credentialPath, { own: 409 }),
  'post /v1/ssh-credentials/separation': admin('/v1/ssh-credentials/separation', { own: 403, msp: 202 }),
  'post /v1/ssh-credentials/{id}/rotation': admin((things) => `${credentialPath(things)}/rotation`, { own: 202 }),
  'delete /v1/ssh-credentials/{id}/rotation': admin((things) => `${credentialPath(things)}/rotation`, { own: 202 }),
  'get /v1/waiting-clusters': read('/v1/waiting-clusters'),
  'post /v1/waiting-clusters/check': operate('/v1/waiting-clusters/check'),
  // The tunnel server is off.
  'get /v1/tunnel-keys': admin('/v1/tunnel-keys', { own: 403, msp: 409 }),
  'post /v1/tunnel-keys/replacement': admin('/v1/tunnel-keys/replacement', { own: 403, msp: 409 }),
  'post /v1/tunnel-keys/retry': admin('/v1/tunnel-keys/retry', { own: 403, msp: 409 }),
  'post /v1/tunnel-keys/switch': admin('/v1/tunnel-keys/switch', { own: 403, msp: 409, body: () => ({ without: [] }) }),
  'get /v1/tunnel-address': admin('/v1/tunnel-address', { own: 403, msp: 409 }),
  'post /v1/tunnel-address/move': admin('/v1/tunnel-address/move', { own: 403, msp: 409, body: () => ({}) }),
  'post /v1/jump-hosts': admin('/v1/jump-hosts', {
    own: 201,
    body: ({ customerId, credentialId }) => ({ name: randomUUID(), customerId, address: 'jump.example', credentialId }),
    naming: (own, { customerId, credentialId }) => [
      { name: 'other', customerId, address: 'jump.example', credentialId: own.credentialId },
      { name: 'other', customerId: own.customerId, address: 'jump.example', credentialId },
    ],
  }),
  'get /v1/jump-hosts': read('/v1/jump-hosts'),
  'get /v1/jump-hosts/{id}': read(jumpHostPath),
  'patch /v1/jump-hosts/{id}': admin(jumpHostPath, {
    body: () => ({ sshPort: 2222 }),
    naming: (_, { credentialId }) => [{ credentialId }],
  }),
  'delete /v1/jump-hosts/{id}': admin(jumpHostPath, { own: 204 }),
  'patch /v1/arbiters/{id}': admin(arbiterPath, { own: 404, msp: 200, body: () => ({ name: 'north' }) }),
  'delete /v1/arbiters/{id}': admin(arbiterPath, { own: 404, msp: 409 }),
  'post /v1/arbiters/{id}/forget': admin((things) => `${arbiterPath(things)}/forget`, { own: 404, body: dryRun }),
  'post /v1/clusters/{id}/forget': operate(({ clusterId }) => `/v1/clusters/${clusterId}/forget`, { body: dryRun }),
  'post /v1/clusters/{id}/removal': operate(({ clusterId }) => `/v1/clusters/${clusterId}/removal`, {
    own: 409,
    body: dryRun,
  }),
  'post /v1/clusters/discovery': operate('/v1/clusters/discovery', {
    own: 409,
    body: ({ customerId, credentialId }) => ({ customerId, credentialId, address: 'away.example' }),
    naming: (own, { customerId, credentialId, jumpHostId }) => [
      { customerId: own.customerId, address: 'away.example', via: jumpHostId },
      { customerId, address: 'away.example' },
      { customerId: own.customerId, credentialId, address: 'away.example' },
    ],
  }),
  'post /v1/clusters/{id}/nodes': operate(({ clusterId }) => `/v1/clusters/${clusterId}/nodes`, {
    own: 201,
    body: () => ({ address: 'third.example' }),
    naming: (_, { credentialId, jumpHostId }) => [
      { address: 'third.example', credentialId },
      { address: 'third.example', via: jumpHostId },
    ],
  }),
  'patch /v1/clusters/{id}/nodes/{nodeId}': operate(nodePath, {
    body: () => ({ sshPort: 2222 }),
    naming: (_, { credentialId, jumpHostId }) => [{ credentialId }, { via: jumpHostId }],
  }),
  'delete /v1/clusters/{id}/nodes/{nodeId}': operate(nodePath),
};

import { operate, read, type Row } from './route-row.ts';

export const LOCK_ROUTES: Readonly<Record<string, Row>> = {
  'post /v1/reboot-locks': operate('/v1/reboot-locks', {
    body: ({ clusterId }) => ({ clusterId, node: '1', dryRun: true }),
    naming: (_, { clusterId }) => [{ clusterId, node: '1', dryRun: true }],
  }),
  'get /v1/reboot-locks': read('/v1/reboot-locks'),
  'get /v1/reboot-locks/{id}': read(({ lockId }) => `/v1/reboot-locks/${lockId}`),
  // Another token of the provider has taken it.
  'post /v1/reboot-locks/{id}/release': operate(({ lockId }) => `/v1/reboot-locks/${lockId}/release`, { own: 409 }),
  'post /v1/reboot-locks/{id}/break': operate(({ lockId }) => `/v1/reboot-locks/${lockId}/break`, {
    own: 403,
    msp: 200,
  }),
};

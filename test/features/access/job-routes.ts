import { operate, read, type Row } from './route-row.ts';
import type { Things } from './world.ts';

const rotation = (selector: object) => ({
  kind: 'rotation',
  reason: 'a test',
  pace: { canaries: 1 },
  dryRun: true,
  selector,
});
const rollover = ({ arbiterId }: Things) => ({ kind: 'ca-rollover', reason: 'a test', dryRun: true, arbiterId });
const verify = (subject: object) => ({ kind: 'verify', dryRun: true, ...subject });

/** Jobs, campaigns and their approvals. */
export const JOB_ROUTES: Readonly<Record<string, Row>> = {
  'post /v1/jobs': operate('/v1/jobs', {
    body: ({ clusterId }) => verify({ clusterId }),
    naming: ({ clusterId: mine }, { clusterId, arbiterId, certificateId }) => [
      verify({ clusterId }),
      { ...verify({ clusterId }), dryRun: false },
      verify({ arbiterId }),
      ...['onboard', 'offboard', 'rotate', 'install-agent', 'remove-agent'].map((kind) => ({ kind, clusterId })),
      ...['prepare-arbiter', 'rotate'].map((kind) => ({ kind, arbiterId, dryRun: true })),
      { kind: 'revoke', clusterId: mine, dryRun: true, options: { certificateId, reason: 'superseded' } },
      ...['trust-ca', 'distrust-ca'].map((kind) => ({
        kind,
        clusterId: mine,
        dryRun: true,
        options: { caId: certificateId },
      })),
    ],
  }),
  'get /v1/jobs': read('/v1/jobs'),
  'get /v1/jobs/{id}': read(({ jobId }) => `/v1/jobs/${jobId}`),
  'get /v1/jobs/{id}/events': read(({ jobId }) => `/v1/jobs/${jobId}/events`),
  'get /v1/jobs/{id}/transcript': read(({ jobId }) => `/v1/jobs/${jobId}/transcript`),
  'get /v1/jobs/{id}/evidence': read(({ jobId }) => `/v1/jobs/${jobId}/evidence`),
  'post /v1/jobs/{id}/cancel': operate(({ jobId }) => `/v1/jobs/${jobId}/cancel`, { own: 409 }),
  'post /v1/jobs/{id}/retry': operate(({ jobId }) => `/v1/jobs/${jobId}/retry`, { own: 409 }),
  'post /v1/jobs/{id}/abandon': operate(({ jobId }) => `/v1/jobs/${jobId}/abandon`, { own: 409 }),
  'post /v1/jobs/{id}/undo': operate(({ jobId }) => `/v1/jobs/${jobId}/undo`, { own: 409 }),

  'post /v1/campaigns': operate('/v1/campaigns', {
    body: ({ clusterId }) => rotation({ clusterIds: [clusterId] }),
    naming: ({ clusterId: mine }, named) => [
      rotation({ clusterIds: [named.clusterId] }),
      rotation({ clusterIds: [mine, named.clusterId] }),
      rotation({ customerId: named.customerId }),
      rollover(named),
    ],
  }),
  'get /v1/campaigns': read('/v1/campaigns'),
  'get /v1/campaigns/{id}': read(({ campaignId }) => `/v1/campaigns/${campaignId}`),
  'get /v1/campaigns/{id}/members': read(({ campaignId }) => `/v1/campaigns/${campaignId}/members`),
  'post /v1/campaigns/{id}/pause': operate(({ campaignId }) => `/v1/campaigns/${campaignId}/pause`),
  'post /v1/campaigns/{id}/resume': operate(({ campaignId }) => `/v1/campaigns/${campaignId}/resume`),
  'post /v1/campaigns/{id}/abort': operate(({ campaignId }) => `/v1/campaigns/${campaignId}/abort`),

  'get /v1/approvals': read('/v1/approvals'),
  'get /v1/approvals/{id}': read(({ approvalId }) => `/v1/approvals/${approvalId}`),
  // Its requester no longer has access.
  'post /v1/approvals/{id}/approve': operate(({ approvalId }) => `/v1/approvals/${approvalId}/approve`, { own: 409 }),
  'post /v1/approvals/{id}/reject': operate(({ approvalId }) => `/v1/approvals/${approvalId}/reject`, {
    body: () => ({ reason: 'not now' }),
  }),
};

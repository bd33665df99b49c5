import type { AuditEvent, AuditKind } from './event.ts';

/** Which customers an event of the provider concerns: all, or those that use the thing whose id is in this field of its data. */
export type Audience = keyof typeof CONCERNING;

/**
 * The events without a customer that are part of customers' reports and exports. A customer's own token can read those, so no other
 * kind is (invariant 51): not the provider's receivers, own reports, backups and blocked people, nor the jobs on an arbiter and its
 * redirects, whose options have the addresses of other customers. `withheld.ts` removes the provider's words.
 */
const CONCERNING = {
  everybody: [
    ...(['token.created', 'token.rotated', 'token.revoked', 'signer.added', 'signer.removed'] as const),
    ...(['routine-scripts.signed', 'access-window.opened', 'access-window.closed'] as const),
    ...(['alert-rule.set', 'alert-rule.reset', 'renewal-policy.set', 'renewal-policy.reset'] as const),
    ...(['freeze.set', 'freeze.released', 'restore.noticed'] as const),
  ],
  withTunnels: ['tunnel-keys.replacement-begun', 'tunnel-keys.retried', 'tunnel-keys.switched'],
  arbiterId: [
    ...(['arbiter.registered', 'arbiter.changed', 'arbiter.stop-ordered', 'arbiter.deleted'] as const),
    ...(['maintenance.planned', 'maintenance.ended', 'maintenance.cancelled'] as const),
    ...(['rotation-schedule.created', 'rotation-schedule.deleted'] as const),
  ],
  jumpHostId: ['jump-host.changed'],
  credentialId: [
    ...(['ssh-credential.changed', 'ssh-credential.rotation-begun', 'ssh-credential.rotation-cancelled'] as const),
    ...(['ssh-credential.key-switched', 'ssh-credential.rotation-ended'] as const),
  ],
  hostKeyId: ['host-key.confirmed'],
  instanceId: [
    ...(['instance.prepared', 'instance.unprepared', 'instance.firewalled', 'instance.opened'] as const),
    ...(['ca.created', 'ca.found', 'ca.issuing', 'ca.issuing-withdrawn', 'ca.distrusted', 'ca.key-shredded'] as const),
  ],
  certificateId: ['certificate.issued', 'certificate.installed', 'certificate.superseded', 'certificate.revoked'],
  campaignId: [
    ...(['campaign.started', 'campaign.paused', 'campaign.resumed'] as const),
    ...(['campaign.stopped', 'campaign.aborted', 'campaign.done'] as const),
  ],
} satisfies Record<string, readonly AuditKind[]>;

const AUDIENCES = new Map<AuditKind, Audience>(
  Object.entries(CONCERNING).flatMap(([audience, kinds]) => kinds.map((kind) => [kind, audience as Audience] as const)),
);

/** @returns null if the event is only the provider's */
export const audienceOf = ({ kind, data }: AuditEvent): { audience: Audience; id: string } | null => {
  if ('forEachCustomer' in data && data.forEachCustomer) return { audience: 'everybody', id: '' };
  const audience = AUDIENCES.get(kind);
  if (audience === undefined) return null;
  const id = (data as Readonly<Record<string, string | null | undefined>>)[audience];
  // A rotation schedule without an arbiter is for the whole fleet.
  return id === null && audience === 'arbiterId' ? { audience: 'everybody', id: '' } : { audience, id: id ?? '' };
};

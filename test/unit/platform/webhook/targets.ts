import type { Network } from '../../../../src/platform/outgoing/network.ts';
import { OutgoingGuard } from '../../../../src/platform/outgoing/outgoing-guard.ts';
import { WebhookTargets } from '../../../../src/platform/webhook/webhook-target.ts';

export const targetsWith = (webhookAllow: readonly string[], resolve: Network['resolve']): WebhookTargets => {
  const settings = { webhookAllow, customerRanges: { allow: [], deny: [] }, publicUrl: null, tunnels: null };
  return new WebhookTargets(
    new OutgoingGuard(settings, { resolve, interfaces: () => [], ttlOf: () => Promise.resolve(null) }),
    webhookAllow,
  );
};

import { events } from './event-of.ts';

type Tunnel = { tunnelId: string; name: string; fingerprint: string };

/** Events about invitations, tunnels and the keys of the tunnel server. */
export const TUNNEL_EVENTS = [
  events('invitation.created').with<{ invitationId: string; lines: number; expiresAt: string; hosts?: number }>(),
  events('invitation.revoked').with<{ invitationId: string; reason: string }>(),
  events('tunnel.enrolled').with<Tunnel & { invitationId: string; remoteAddress: string }>(),
  events('tunnel.process-logged-in').with<{ remoteAddress: string }>(),
  events('tunnel.removal-begun').with<Tunnel>(),
  events('tunnel.deleted').with<Tunnel & { reason: string }>(),
  events('tunnel.key-change-begun', 'tunnel.keys-changed').with<Tunnel & { trustedKeys: readonly string[] }>(),
  events('tunnel.move-requested', 'tunnel.moved').with<Tunnel & { address: string }>(),
  events('tunnel-keys.replacement-begun').with<{ fingerprints: readonly string[] }>(),
  events('tunnel-keys.retried').with<Record<string, never>>(),
  events('tunnel-keys.switched').with<{ fingerprints: readonly string[]; lockedOut: readonly string[] }>(),
];

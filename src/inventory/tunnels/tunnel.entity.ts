import type { Finding } from '../../kernel/finding.ts';
import type { Instant } from '../../kernel/time.ts';
import { endpointText, type Endpoint } from '../../platform/config/tunnel-config.ts';
import { count, flag, id, instant, json, table, text, word, type Row } from '../../platform/database/table.ts';
import type { HostReading } from './rules/enrolment.ts';

export type TrustedKeys = 'former' | 'former-and-current' | 'current-and-next';

export interface NodeFailure {
  readonly finding: Finding;
  readonly at: Instant;
}

/** A host that may open a tunnel. Whether it is connected is not stored. */
export const Tunnel = table('tunnels', {
  id: id().primary(),
  customerId: id().indexed(),
  invitationId: id().indexed(),
  /** The host itself has reported its name, address and port. */
  hostname: word(),
  address: word(),
  sshPort: count(),
  /** Of its SSH host key, which it has proven. */
  fingerprint: word().indexed({ unique: true }),
  /** Whose key the host was given to authorise. */
  credentialId: id(),
  /** A node has had it as its route. */
  wasUsed: flag(),
  /** Which keys of the tunnel server the host trusts; null for just the current ones. */
  trustedKeys: word<TrustedKeys>().nullable().optional(),
  /** Why the last attempt to change that has failed. */
  keyFailure: json<NodeFailure>().nullable().optional(),
  /** Where the host calls the tunnel server, as `endpointText`. Earlier versions did not store it, so their hosts are asked. */
  calledAddress: text().nullable().optional(),
  /** The port of that address, but never from the host's word: the server listens there. */
  calledPort: count().nullable().optional(),
  /** The address to which a person has told it to move. */
  wantedAddress: text().nullable().optional(),
  /** Why the last attempt to read or change its address has failed. */
  addressFailure: json<NodeFailure>().nullable().optional(),
  /** Where it called from when it enrolled. */
  outsideAddress: word().nullable().optional(),
  /** Set from its enrolment with a reusable invitation until its cluster has the vote. It is dropped at this time. */
  waitsUntil: instant().nullable().optional(),
  /** Only of a host that waits. */
  reading: json<HostReading>().nullable().optional(),
  /** By a restore, which may have undone its deletion. The host is refused until a person keeps it. */
  isSuspended: flag().default(false).optional(),
  version: count(),
  enrolledAt: instant(),
}).index(['waitsUntil'], { name: 'tunnels_waiting', where: 'waits_until IS NOT NULL' });
export type Tunnel = Row<typeof Tunnel>;

/** For a host that has just been given this address of the tunnel server. */
export const calling = (server: Endpoint) => ({
  calledAddress: endpointText(server),
  calledPort: server.port,
  wantedAddress: null,
  addressFailure: null,
});

/** The token in one invitation command. A reusable invitation has only one. */
export const InvitationLine = table('invitation_lines', {
  tokenHash: word().primary(),
  invitationId: id().indexed(),
  customerId: id(),
  /** The API token, or the user of the identity provider, that has made the invitation. null in old rows. */
  tokenId: id().nullable(),
  /** The tunnel that it was spent on. Always null if it is reusable. */
  tunnelId: id().nullable(),
  /** How many hosts may use it; null unless it is reusable. */
  hostLimit: count().nullable(),
  /** How many have. A host that is deleted still counts. */
  hostCount: count().default(0),
  /** The address of the tunnel server that it has. null in old rows. */
  server: json<Endpoint>().nullable(),
  /** The registered cluster whose new node it is meant for. */
  clusterId: id().nullable(),
  /** Chosen for the clusters that connect with a reusable one. */
  arbiterId: id().nullable(),
  isRevoked: flag().default(false),
  /** By a restore, which may have undone its revocation. It is refused until a person keeps it. */
  isSuspended: flag().default(false).optional(),
  expiresAt: instant(),
});
export type InvitationLine = Row<typeof InvitationLine>;

/** What a line downloads. The line has its SHA-256, so it must stay as it is, even after an upgrade. It has no secret. */
export const SetupScript = table('setup_scripts', {
  /** The beginning of that SHA-256. */
  id: word().primary(),
  text: text(),
  /** When the last line that needs it expires. */
  expiresAt: instant(),
});
export type SetupScript = Row<typeof SetupScript>;

/** A host key of the tunnel server. The next ones exist only while nodes are being given them. */
export const TunnelKey = table('tunnel_keys', {
  name: word<'first' | 'second' | 'next-first' | 'next-second'>().primary(),
  sealedPrivateKey: text(),
  /** The fingerprints of the keys that had this name before, oldest first. */
  formerKeys: json<readonly string[]>().nullable(),
  replacedAt: instant().nullable(),
});
export type TunnelKey = Row<typeof TunnelKey>;

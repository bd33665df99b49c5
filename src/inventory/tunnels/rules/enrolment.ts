import { hostAddress } from '../../../kernel/names.ts';
import { DAY_MS, HOUR_MS, type Instant } from '../../../kernel/time.ts';
import type { Finding } from '../../../kernel/finding.ts';
import type { ListedCluster, ListedNode } from '../../clusters/rules/discovery.ts';

export const INVITATION_MS = HOUR_MS;
/** For a reusable one. */
export const MAX_INVITATION_MS = 365 * DAY_MS;
/** How long a tunnel that no node uses, and an invitation that has expired, stay on record. */
export const UNUSED_MS = 7 * DAY_MS;

/** What a host says about itself. */
export interface HostReport {
  readonly hostname: string;
  readonly address: string;
  readonly sshPort: number;
  /** The tunnel that it was set up for before, or `none`. */
  readonly formerTunnelId: string;
  /** The fingerprints of its SSH host keys. It has proven only the one with which it calls. */
  readonly hostKeys: readonly string[];
}

const REPORT = /^enrol (\w[\w.-]{0,252}) (\S{1,253}) ([1-9]\d{0,4}) ([\w-]{1,36})((?: SHA256:[A-Za-z\d+/]{43}){0,16})$/;

/** Reads `enrol HOSTNAME ADDRESS PORT FORMER [FINGERPRINT…]`. @returns null for anything else */
export const parseReport = (command: string): HostReport | null => {
  const [, hostname, written = '', port, formerTunnelId, keys = ''] = REPORT.exec(command) ?? [];
  const address = hostAddress(written);
  if (!hostname || !formerTunnelId || !address.ok || Number(port) > 65_535) return null;
  return {
    hostname,
    address: address.value,
    sshPort: Number(port),
    formerTunnelId,
    hostKeys: keys.split(' ').slice(1),
  };
};

interface Line {
  readonly invitationId: string;
  readonly customerId: string;
  readonly tunnelId: string | null;
  /** null unless it is reusable. */
  readonly hostLimit: number | null;
  readonly hostCount: number;
  readonly isRevoked: boolean;
  readonly isSuspended?: boolean | undefined;
  readonly expiresAt: Instant;
}

interface Enrolled {
  readonly id: string;
  readonly customerId: string;
  readonly hostname: string;
  readonly invitationId: string | null;
  /** Whether a registered node uses its tunnel, or did. */
  readonly wasUsed: boolean;
  readonly waitsUntil?: Instant | null | undefined;
  readonly isSuspended?: boolean | undefined;
}

export const isReusable = ({ hostLimit }: Pick<Line, 'hostLimit'>): boolean => hostLimit !== null;

/** Whether a person has made it a node. A reusable command never makes such a host wait again. */
export const isApproved = (enrolled: Enrolled | null): boolean => enrolled?.wasUsed === true && !enrolled.waitsUntil;

/** Whether it counts towards the limit of a reusable command. */
export const isFurtherHost = (line: Line, enrolled: Enrolled | null): boolean =>
  enrolled?.invitationId !== line.invitationId && !isApproved(enrolled);

/** Clones share their host keys, so it also has to have been set up with this tunnel. */
export const isSameHost = (line: Line, enrolled: Enrolled, { hostname, formerTunnelId }: HostReport): boolean =>
  enrolled.customerId === line.customerId &&
  enrolled.hostname === hostname &&
  [line.tunnelId, formerTunnelId].includes(enrolled.id);

/**
 * The host that has spent a line may repeat it, because its set-up may have failed afterwards.
 * @param enrolled the tunnel that has the caller's host key
 * @returns why the line cannot be used, for the person at the node; null if it can
 */
export const flawOfLine = (line: Line, enrolled: Enrolled | null, now: Instant): string | null => {
  if (line.isRevoked) return 'This command has been revoked. Ask for a new invitation.';
  if (now >= line.expiresAt) return 'This command has expired. Ask for a new invitation.';
  if (line.isSuspended || (line.tunnelId === enrolled?.id && enrolled.isSuspended))
    return 'This command is suspended, because Umpire was restored from a backup. Ask your provider to keep it.';
  if (line.hostLimit !== null && line.hostCount >= line.hostLimit && isFurtherHost(line, enrolled))
    return 'As many hosts as this invitation allows have connected. Ask for a new one.';
  if (line.tunnelId === null || line.tunnelId === enrolled?.id) return null;
  return 'This command has been used. Each node needs a command of its own.';
};

/**
 * A line puts its customer's key on the host, so the host must be nobody else's. The text names neither a customer nor a host.
 * It offers no command for new keys, because on the original that would lock Umpire out (invariant 40).
 * @param owners for each registered host with one of the caller's keys, its customer; null for the provider
 */
export const flawOfOwners = ({ customerId }: Line, owners: readonly (string | null)[]): string | null => {
  if (owners.every((owner) => owner === customerId)) return null;
  const whose = owners.includes(null) ? "an arbiter, or to an arbiter's jump host" : 'a host of another customer';
  return [
    `This host's SSH host key belongs to ${whose}. Is this the node that you meant? Nothing was changed.`,
    'If it is a clone of that host, it needs SSH host keys of its own.',
  ].join('\n');
};

/**
 * A known key is accepted only from the host that was set up with it. A reusable command does not record who has used it, so it takes a
 * host of the same name for one whose set-up has failed, as long as no other holds the tunnel.
 */
export const flawOfKey = (
  line: Line,
  enrolled: Enrolled | null,
  report: HostReport,
  isConnected: boolean,
): string | null => {
  if (enrolled === null || isSameHost(line, enrolled, report)) return null;
  const isSameCustomer = enrolled.customerId === line.customerId;
  const isUnfinished = isReusable(line) && !isConnected && !enrolled.wasUsed;
  if (isSameCustomer && isUnfinished && enrolled.hostname === report.hostname) return null;
  return [
    isSameCustomer
      ? `A host with the same SSH host key has connected before: ${enrolled.hostname}.`
      : `A host with the same SSH host key has connected for another customer. Is ${report.hostname} the node that you meant? Nothing was changed.`,
    'If this host is a clone, give it keys of its own, then run the command again:',
    '  rm /etc/ssh/ssh_host_* && ssh-keygen -A && systemctl restart sshd',
    'If it is the same host, its old tunnel must be deleted first, with "umpire tunnels delete".',
  ].join('\n');
};

/** While a cluster connects, a second command is easily pasted into the same node. It stays valid for the node that it was meant for. */
export const spendsLine = (line: Line, enrolled: Enrolled | null): boolean =>
  enrolled === null || (enrolled.wasUsed && enrolled.invitationId !== line.invitationId);

export const INVITATION_STATES = ['open', 'used', 'expired', 'revoked'] as const;
export type InvitationState = (typeof INVITATION_STATES)[number];

const usesLeft = ({ tunnelId, hostLimit, hostCount }: Line): number =>
  hostLimit === null ? Number(tunnelId === null) : hostLimit - hostCount;

/** How many further hosts could enrol with these lines. */
export const countUnused = (lines: readonly Line[], now: Instant): number =>
  lines
    .filter(({ isRevoked, expiresAt }) => !isRevoked && now < expiresAt)
    .reduce((sum, line) => sum + usesLeft(line), 0);

export const stateOfInvitation = (lines: readonly Line[], now: Instant): InvitationState => {
  if (lines.some(({ isRevoked }) => isRevoked)) return 'revoked';
  if (lines.every((line) => usesLeft(line) === 0)) return 'used';
  return countUnused(lines, now) > 0 ? 'open' : 'expired';
};

/** What a host says about its cluster. Nobody has vouched for it. */
export interface ClaimedCluster extends Pick<ListedCluster, 'name' | 'self'> {
  readonly nodes: readonly Pick<ListedNode, 'nodeId' | 'name' | 'isMember' | 'hostKeys'>[];
}

export interface HostReading {
  readonly at: Instant;
  /** null if it could not be read; `findings` then says why. */
  readonly cluster: ClaimedCluster | null;
  readonly findings: readonly Finding[];
}

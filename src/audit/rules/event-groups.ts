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

type Instance = { instanceId: string; arbiterId: string };
type Proofs = { arbiterId: string; jobKind: string };
type Ca = { caId: string; instanceId: string; generation: number; sha256: string };

/** Events about arbiters, their qnetd instances and CAs. */
export const ARBITER_EVENTS = [
  events('arbiter.registered', 'arbiter.changed', 'arbiter.stop-ordered', 'arbiter.deleted').with<{
    arbiterId: string;
    name: string;
    address: string;
    voteAddress?: string;
    credentialId: string;
  }>(),
  events('standby-copy.requested').with<{ arbiterId: string; address: string; copiesKey: boolean }>(),
  events('instance.prepared').with<Instance & { port: number; serverCertificateId: string }>(),
  events('instance.created', 'instance.deleted').with<Instance & { port: number }>(),
  events('instance.unprepared').with<Instance>(),
  events('instance.firewalled', 'instance.opened').with<Instance & { port: number }>(),
  events('instance.redirected').with<Instance & { port: number; votePort: number; sources: readonly string[] }>(),
  /** Scheduled proofs, or tests of the standby, that run one after the other without jobs. */
  events('proofs.started').with<Proofs>(),
  events('proofs.ended').with<Proofs & { total: number; passed: number; commands: number; serialsSha256: string }>(),
  /** `keyUri` is the key's place in a token; null if the key is sealed in the database. */
  events('ca.created').with<Ca & { subject: string; notAfter: string; keyUri: string | null }>(),
  events('ca.found', 'ca.issuing', 'ca.issuing-withdrawn', 'ca.distrusted', 'ca.key-shredded').with<Ca>(),
  /** The CA is no longer trusted. Somebody has to delete its key from the token, because the service cannot. */
  events('ca.key-left-in-token').with<Ca & { keyUri: string }>(),
];

type Certificate = { certificateId: string; serial: string; sha256: string | null; keySha256: string | null };

/** Events about certificates and revocation lists. */
export const CERTIFICATE_EVENTS = [
  events('certificate.reserved').with<{
    certificateId: string;
    caId: string;
    serial: string;
    subject: string;
    purpose: string;
    keySha256?: string | null;
  }>(),
  events('certificate.issued').with<Certificate & { sha256: string; keySha256: string; notAfter: string }>(),
  events(
    'certificate.installed',
    'certificate.superseded',
    'certificate.discarded',
    'certificate.revoked',
  ).with<Certificate>(),
  events('certificate.revocation-ordered', 'certificate.revocation-withdrawn').with<
    Omit<Certificate, 'keySha256'> & { reason: string }
  >(),
  events('certificate.revocation-found').with<{
    certificateId: string | null;
    caId: string;
    serial: string;
    reason: string;
    arbiterId: string;
    listNumber: number;
  }>(),
  events('certificate.expired').with<Certificate & { state: string; notAfter: string }>(),
  events('certificate.seen').with<SeenCertificate>(),
  events('revocation-list.outdated').with<{ arbiterId: string; port: number; serials: readonly string[] }>(),
  events('revocation-list.signed').with<{
    caId: string;
    number: number;
    entries: number;
    sha256: string;
    nextUpdate: string;
  }>(),
];

/** A certificate that appeared in an NSS database since the last scan. `movedFrom` lists other places where it was seen. */
interface SeenCertificate {
  readonly sightingId: string;
  readonly certificateId: string | null;
  readonly origin: string;
  readonly host: string;
  readonly nickname: string;
  readonly subject: string;
  readonly serial: string;
  readonly sha256: string;
  readonly keySha256: string | null;
  readonly movedFrom: readonly string[];
}

/** One for each state of a reboot lock, and one for a lock that a person has ended. */
export const LOCK_EVENTS = events(
  'reboot-lock.draining',
  'reboot-lock.granted',
  'reboot-lock.returning',
  'reboot-lock.released',
  'reboot-lock.failed',
  'reboot-lock.broken',
).with<{ lockId: string; clusterId: string; node: string; owner: string | null }>();

type Campaign = { campaignId: string; campaignKind: string };

/** Events about campaigns, renewal policies, rotation schedules and automatic rotations. */
export const ROTATION_EVENTS = [
  events('campaign.started').with<Campaign & { reason: string; clusters: number }>(),
  events('campaign.member-begun').with<{
    campaignId: string;
    /** null if the target is the arbiter itself. */
    clusterId: string | null;
    arbiterId: string;
    jobId: string;
    phase: string;
    wave: number;
  }>(),
  events('campaign.phase-begun').with<{ campaignId: string; phase: string; targets: number }>(),
  events('campaign.stopped').with<Campaign & { finding: string }>(),
  events('campaign.paused', 'campaign.resumed', 'campaign.aborted', 'campaign.done').with<Campaign>(),
  events('renewal-policy.set').with<{
    certificates: string;
    validityMinutes: number;
    renewBeforeMinutes: number | null;
  }>(),
  events('renewal-policy.reset').with<{ certificates: string }>(),
  events('rotation-schedule.created', 'rotation-schedule.deleted').with<{
    scheduleId: string;
    clusterId: string | null;
    arbiterId: string | null;
    cron: string;
    timeZone: string;
    durationMinutes: number;
  }>(),
  events('rotation.asked').with<{
    jobId: string;
    subjectKind: string;
    subjectId: string;
    reason: string;
    because: string;
    serials: readonly string[];
  }>(),
];

/** Events about reports and their schedules. */
export const REPORT_EVENTS = [
  events('report.requested', 'report.deleted').with<{
    reportId: string;
    reportKind: string;
    from: string;
    to: string;
    format: string;
    scheduleId: string | null;
  }>(),
  events('report-schedule.created', 'report-schedule.changed', 'report-schedule.deleted').with<{
    scheduleId: string;
    reportKind: string;
    format: string;
    cron: string;
    timeZone: string;
    forEachCustomer?: boolean;
  }>(),
];

import {
  ARBITER_EVENTS,
  TUNNEL_EVENTS,
  CERTIFICATE_EVENTS,
  LOCK_EVENTS,
  ROTATION_EVENTS,
  REPORT_EVENTS,
} from './event-groups.ts';
import { events, type EventOf } from './event-of.ts';
import type { ChangedValues } from './values.ts';

type Token = { tokenId: string; name: string };
/** Of what is deleted; missing if it was never used, and in old events. */
type LastUse = { lastUsedAt?: string };
type Refused = { code: string; route: string; address: string; tokenId: string | null; name: string | null };
type Cluster = { clusterId: string; name: string };
type Node = { clusterId: string; nodeId: string; address: string };
type Credential = { credentialId: string; name: string; user: string; fingerprint: string };
type Job = { jobId: string; jobKind: string };
/** Marks a reason that a customer's token has written: see `withheld.ts`. */
type Author = { byCustomer?: true };
type Maintenance = Author & { windowId: string; clusterId: string | null; arbiterId: string | null; reason: string };
type Customer = { customerId: string; name: string };

/**
 * Everything that the audit log records. Code cannot record an event that is missing here. Events contain ids,
 * names and fingerprints, but never secrets.
 */
const EVENTS = [
  events('customer.created', 'customer.changed', 'customer.deleted').with<Customer & { requiresApproval?: boolean }>(),
  events('customer.removal-begun').with<Customer>(),
  events('customer.erasure-begun', 'status-page.shared', 'status-page.withdrawn').with<Customer>(),
  events('customer.erased').with<
    Customer & {
      /** How many rows of each table this run deleted. */
      erased: Readonly<Record<string, number>>;
      /** How many other runs there were, whose rows are not counted here. */
      otherRuns: number;
    }
  >(),
  events('token.created').with<Token & { scopes: readonly string[]; expiresAt: string | null }>(),
  events('token.revoked').with<Token & LastUse>(),
  events('token.rotated').with<Token & { oldUntil: string }>(),
  /** `link` is the same in the two events of one link, and does not open it. */
  events('sign-in-link.created', 'sign-in-link.used').with<{ link: string }>(),
  /** `route` is the pattern, without ids. `name` is that of the token or person, if Umpire knows it. */
  events('request.refused').with<Refused>(),
  events('request.refusals-counted').with<{ count: number }>(),
  events('subject.refused', 'subject.admitted').with<{
    tokenId: string;
    issuer: string;
    subject: string;
    reason: string;
  }>(),
  events('approval.asked', 'approval.approved', 'approval.rejected', 'approval.refused').with<
    Author & {
      approvalId: string;
      approvalKind: string;
      subject: string;
      digest: string;
      /** Why it was rejected, or the code of the error. */
      note?: string;
    }
  >(),
  events('agent-token.created', 'agent-token.revoked').with<
    LastUse & { tokenId: string; clusterId: string; nodeId: string }
  >(),
  events('ssh-credential.created').with<Credential & { isShared: boolean; generated: boolean }>(),
  events(
    'ssh-credential.changed',
    'ssh-credential.deleted',
    'ssh-credential.rotation-begun',
    'ssh-credential.rotation-cancelled',
    'ssh-credential.key-switched',
    'ssh-credential.rotation-ended',
  ).with<Credential & { isShared?: boolean; otherFingerprint: string | null }>(),
  events('ssh-credential.host-change-begun').with<{
    credentialId: string;
    hostId: string;
    address: string;
    action: string;
    fingerprint: string;
  }>(),
  events('node.added', 'node.changed', 'node.deleted').with<
    Node & { sshPort: number; via?: string; credentialId: string }
  >(),
  events('node.key-removed').with<Node>(),
  events('node.access-left').with<{ clusterId: string; address: string; code: string; command: string }>(),
  events('jump-host.registered', 'jump-host.changed', 'jump-host.deleted').with<{
    jumpHostId: string;
    name: string;
    address: string;
    sshPort: number;
    credentialId: string;
  }>(),
  events('host-key.seen', 'host-key.confirmed').with<{
    hostKeyId: string;
    address: string;
    port: number;
    via?: string;
    fingerprint: string;
    byCustomer?: true;
  }>(),
  ...TUNNEL_EVENTS,
  events('signer.added', 'signer.removed').with<{ signerId: string; name: string; fingerprint: string }>(),
  events('routine-scripts.signed', 'access-window.opened', 'access-window.closed').with<{
    permitId: string;
    signer: string;
    fingerprint: string;
    until: string | null;
  }>(),
  ...ARBITER_EVENTS,
  events('sealing.rekey-begun').with<{ keyId: string; left: number }>(),
  events('sealing.rekeyed').with<{
    keyId: string;
    resealed: Readonly<Record<string, number>>;
    unreadable: number;
    left: number;
  }>(),
  events('sealing.key-lost').with<{
    keyId: string;
    /** How many rows of each table had a secret that could not be opened. */
    lost: Readonly<Record<string, number>>;
    /** The verifier keys of this log, if its key was among them. */
    formerKey?: string;
    key?: string;
  }>(),
  events('cluster.registered').with<{ clusterId: string; arbiterId: string; name: string; nodes: readonly string[] }>(),
  events('cluster.changed', 'cluster.deleted', 'cluster.forgotten').with<Cluster>(),
  events('cluster.guest-not-needed', 'cluster.guest-needed').with<Cluster & { guestId: number }>(),
  events('cluster.guest-confirmed', 'cluster.guest-unconfirmed').with<Cluster & { guestId: number }>(),
  events('cluster.moved').with<Cluster & { fromInstanceId: string; toInstanceId: string }>(),
  events('cluster.followed').with<Cluster & { nodes: readonly string[]; nodesBefore: readonly string[] }>(),
  events('cluster.onboarded', 'cluster.reconciled').with<Cluster & { algorithm: string }>(),
  events('cluster.device-removed', 'cluster.offboarded', 'cluster.device-restored').with<Cluster>(),
  events('cluster.restricted').with<Cluster & { signers: readonly string[]; gate: string }>(),
  events('cluster.restriction-lifted').with<Cluster>(),
  events('node.leftovers-cleared').with<Node>(),
  ...CERTIFICATE_EVENTS,
  events('job.requested').with<Job & { subjectId: string; options: Readonly<Record<string, unknown>> }>(),
  events('job.ended').with<
    Job & {
      state: string;
      finding: string | null;
      /** How many commands it ran on hosts, and the SHA-256 of `evidenceText`; missing in old events. */
      evidence?: { commands: number; sha256: string };
    }
  >(),
  events('job.cancelled', 'job.retried', 'job.undo-requested', 'job.abandoned').with<Job>(),
  events('job.taken-over').with<Job & { fence: number }>(),
  events('step.started', 'step.undo-started').with<{ jobId: string; step: string; subject: string; attempt: number }>(),
  events('onboarding.created', 'onboarding.changed', 'onboarding.deleted').with<{
    onboardingId: string;
    nodes: readonly string[];
    fingerprints: readonly string[];
  }>(),
  events('maintenance.planned').with<
    Maintenance & { from: string; to: string; stopsCluster?: boolean; allowsRenewals?: boolean }
  >(),
  events('maintenance.ended', 'maintenance.cancelled').with<Maintenance>(),
  LOCK_EVENTS,
  events('freeze.set', 'freeze.released').with<{ reason: string }>(),
  events('backup.requested').with<Record<string, never>>(),
  events('restore.noticed').with<{ restoreId: string; cause: string }>(),
  events('restore.compared').with<{ restoreId: string; adopted: number; unresolved: number }>(),
  events('restore.access-kept').with<{ ids: readonly string[] }>(),
  events(
    'webhook.created',
    'webhook.changed',
    'webhook.deleted',
    'webhook.secret-rotated',
    'webhook.test-requested',
  ).with<{ webhookId: string; name: string; host: string }>(),
  events('webhook.disabled').with<{ webhookId: string; name: string; finding: string }>(),
  events(
    'mail-recipient.created',
    'mail-recipient.changed',
    'mail-recipient.deleted',
    'mail-recipient.test-requested',
  ).with<{
    recipientId: string;
    address: string;
  }>(),
  events('delivery.requested-again').with<{ deliveryId: string; targetId: string; event: string }>(),
  events('alert.opened', 'alert.updated', 'alert.resolved').with<{
    alertId: string;
    rule: string;
    severity: string;
    dedupKey: string;
    resolution: string | null;
  }>(),
  events('alert.ticket-changed').with<{ alertId: string; ticket: string | null }>(),
  events('alert.taken', 'alert.given-back', 'alert.note-changed', 'alert.guests-checked').with<{ alertId: string }>(),
  events('alert.muted').with<{ alertId: string; until: string | null }>(),
  events('incident.opened', 'incident.updated', 'incident.resolved').with<{
    incidentId: string;
    dedupKey: string;
    cause: string;
    severity: string;
    resolution: string | null;
    /** Whether its first notice has been sent. */
    notified: boolean;
  }>(),
  events('incident.ticket-changed').with<{ incidentId: string; ticket: string | null }>(),
  events('incident.taken', 'incident.given-back', 'incident.note-changed').with<{ incidentId: string }>(),
  events('incident.muted').with<{ incidentId: string; until: string | null }>(),
  events('alert-rule.set').with<{
    rule: string;
    enabled: boolean;
    severity: string;
    afterSeconds: number;
    resolveAfterSeconds: number;
  }>(),
  events('alert-rule.reset').with<{ rule: string }>(),
  ...ROTATION_EVENTS,
  ...REPORT_EVENTS,
  /** The result of a conformance rule has changed. */
  events('conformance.changed').with<{
    clusterId: string | null;
    arbiterId: string;
    from: string | null;
    to: string;
    changes: readonly { code: string; subject: string; from: string | null; to: string }[];
  }>(),
  events('vote.changed').with<{ clusterId: string; from: string | null; to: string; findings: readonly string[] }>(),
];

/** `values` is stored as a field of `data`. */
export type AuditEvent = EventOf<(typeof EVENTS)[number]> & { readonly values?: ChangedValues };
export type AuditKind = AuditEvent['kind'];

/** For filters and documentation. */
export const AUDIT_KINDS: readonly AuditKind[] = EVENTS.flatMap(({ kinds }) => kinds);

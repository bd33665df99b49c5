import { AgentToken } from './access/agent-token.entity.ts';
import { Alert, AlertRuleRow, PendingAlert } from './alerts/alert.entity.ts';
import { IdempotentAnswer } from './access/idempotency.entity.ts';
import { RefusedSubject } from './access/refused-subject.entity.ts';
import { BrowserSession } from './access/sessions/session.entity.ts';
import { RevokedToken, Token } from './access/token.entity.ts';
import { Approval } from './access/approvals/approval.entity.ts';
import { Arbiter, QnetdInstance } from './inventory/arbiters/arbiter.entity.ts';
import { AuditEventRow, SharedEventRow } from './audit/audit-event.entity.ts';
import { AuditNodeRow, AuditTreeRow } from './audit/audit-tree.entity.ts';
import { AuditCheckpointRow, AuditLogKeyRow } from './audit/audit-checkpoint.entity.ts';
import { Campaign, CampaignMember, Rollover } from './campaigns/campaign.entity.ts';
import { Certificate, CertificateAuthority } from './certificates/certificate.entity.ts';
import { FoundRevocation } from './certificates/found-revocation.entity.ts';
import { RevocationListRow } from './certificates/revocation-list.entity.ts';
import { CertificateScan, SightedCertificate } from './certificates/sighted-certificate.entity.ts';
import { Cluster, Node } from './inventory/clusters/cluster.entity.ts';
import { ConformanceRow } from './conformance/conformance.store.ts';
import { Customer, CustomerRef } from './customers/customer.entity.ts';
import { Freeze } from './changes/freeze/freeze.entity.ts';
import { Proof } from './changes/engine/proofs/proof.entity.ts';
import { JumpHost } from './inventory/jump-hosts/jump-host.entity.ts';
import { HostKey } from './inventory/hosts/host-key.entity.ts';
import { InstallationRow } from './inventory/hosts/installation.entity.ts';
import { SshCredential } from './inventory/hosts/ssh-credential.entity.ts';
import { InvitationLine, SetupScript, Tunnel, TunnelKey } from './inventory/tunnels/tunnel.entity.ts';
import { PermitRow, Signer } from './inventory/permits/permit.entity.ts';
import { JobArchive } from './changes/engine/archive/job-archive.entity.ts';
import { Job, JobEvent, JobStep, Lease, TranscriptEntry } from './changes/engine/records/job.entity.ts';
import { MaintenanceWindowRow } from './inventory/maintenance/maintenance-window.entity.ts';
import { Renewal } from './renewal/renewal.entity.ts';
import { RenewalPolicyRow } from './renewal/renewal-policies.store.ts';
import { RotationSchedule } from './renewal/rotation-schedules.store.ts';
import { Report, ReportPart, ReportSchedule } from './reports/report.entity.ts';
import { Worker } from './health/worker.entity.ts';
import { SealingProcess } from './access/sealing/sealing-process.entity.ts';
import { CheckRequest, WatchLease } from './votes/store/watchers/watchers.entity.ts';
import { ClusterEventRow } from './votes/store/events/cluster-event.entity.ts';
import { JournalCursor } from './votes/store/events/journal-cursor.entity.ts';
import { InstanceStateRow, Reading, VoteStateRow, VoteTransition } from './votes/store/vote.entity.ts';
import { Delivery, DeliveryAttempt, NoticeRow } from './delivery/delivery.entity.ts';
import { MailRecipient } from './delivery/mail-recipient.entity.ts';
import { MailUsage } from './delivery/mail-usage.entity.ts';
import { PaceRow } from './delivery/pace.entity.ts';
import { SentLabels } from './delivery/sent-labels.entity.ts';
import { ClearWebhookUrl, Webhook } from './delivery/webhook.entity.ts';
import { ArbiterTest } from './failover/arbiter-tests.store.ts';
import { StandbyCopy } from './failover/standby-copies.store.ts';
import { Restore } from './backups/restores.store.ts';
import { Incident, SightingRow } from './incidents/incident.entity.ts';
import { TicketRow } from './delivery/tickets/ticket.entity.ts';
import { CustomerRemoval } from './customer-removal/customer-removal.entity.ts';
import { RebootLock } from './inventory/reboot-locks/reboot-lock.entity.ts';
import { Onboarding } from './onboardings/onboarding.entity.ts';
import { GuestEvidenceRow, GuestState } from './guests/guests.entity.ts';
import { StatusPageRow } from './overview/status/status-page.entity.ts';
import { SharedTimeRow } from './votes/store/shared-times/shared-time.entity.ts';

/** Every table. */
export const ENTITIES = [
  Customer,
  CustomerRef,
  Token,
  RevokedToken,
  AgentToken,
  RefusedSubject,
  BrowserSession,
  IdempotentAnswer,
  Approval,
  AuditEventRow,
  SharedEventRow,
  AuditTreeRow,
  AuditNodeRow,
  AuditLogKeyRow,
  AuditCheckpointRow,
  InstallationRow,
  SshCredential,
  HostKey,
  JumpHost,
  Arbiter,
  QnetdInstance,
  Cluster,
  Node,
  CertificateAuthority,
  Certificate,
  Job,
  JobStep,
  JobEvent,
  TranscriptEntry,
  JobArchive,
  Lease,
  Freeze,
  Reading,
  VoteStateRow,
  InstanceStateRow,
  VoteTransition,
  ClusterEventRow,
  JournalCursor,
  MaintenanceWindowRow,
  WatchLease,
  CheckRequest,
  SharedTimeRow,
  Webhook,
  ClearWebhookUrl,
  MailRecipient,
  MailUsage,
  NoticeRow,
  Delivery,
  DeliveryAttempt,
  TicketRow,
  PaceRow,
  SentLabels,
  Tunnel,
  InvitationLine,
  SetupScript,
  TunnelKey,
  Signer,
  PermitRow,
  Alert,
  PendingAlert,
  AlertRuleRow,
  Incident,
  SightingRow,
  Onboarding,
  CustomerRemoval,
  RebootLock,
  Campaign,
  CampaignMember,
  Rollover,
  RenewalPolicyRow,
  RotationSchedule,
  Renewal,
  RevocationListRow,
  FoundRevocation,
  SightedCertificate,
  CertificateScan,
  ConformanceRow,
  GuestEvidenceRow,
  GuestState,
  Report,
  ReportPart,
  ReportSchedule,
  StatusPageRow,
  SealingProcess,
  Worker,
  ArbiterTest,
  StandbyCopy,
  Proof,
  Restore,
];

/*
 * The foreign keys. History (jobs, certificates, readings, the audit log) outlives its subjects and so has none. They are listed here
 * because an entity knows only its own room.
 */
CustomerRef.references('customerId', Customer);
Token.references('customerId', Customer);
AgentToken.references('customerId', Customer);
AgentToken.references('clusterId', Cluster);
AgentToken.references('nodeId', Node);
SshCredential.references('customerId', Customer);
JumpHost.references('customerId', Customer);
JumpHost.references('credentialId', SshCredential);
JumpHost.references('hostKeyId', HostKey);
Cluster.references('customerId', Customer);
Node.references('customerId', Customer);
Node.references('clusterId', Cluster);
Node.references('credentialId', SshCredential);
Node.references('hostKeyId', HostKey);
Cluster.references('arbiterId', Arbiter);
Cluster.references('instanceId', QnetdInstance);
QnetdInstance.references('arbiterId', Arbiter);
QnetdInstance.references('customerId', Customer);
Arbiter.references('credentialId', SshCredential);
Arbiter.references('hostKeyId', HostKey);
Onboarding.references('customerId', Customer);
Webhook.references('customerId', Customer);
MailRecipient.references('customerId', Customer);
ReportSchedule.references('customerId', Customer);

import type { Type } from '@nestjs/common';
import { CancelTimer } from './engine/config/cancel-timer.ts';
import type { JobKind } from './engine/job-kind.ts';
import type { JobKindName } from './engine/records/job-requests.schema.ts';
import { DistrustCa } from './kinds/distrust-ca/distrust-ca.ts';
import { DeleteAuthority, DistrustAuthority } from './kinds/distrust-ca/remove-authority.ts';
import { Firewall } from './kinds/firewall/firewall.ts';
import { InstallAgent, StartAgent } from './kinds/install-agent/agent-steps.ts';
import { InstallAgentKind } from './kinds/install-agent/install-agent.ts';
import { Move } from './kinds/move/move.ts';
import { ClearLeftovers } from './kinds/offboard/clear-leftovers.ts';
import { Offboard } from './kinds/offboard/offboard.ts';
import { RecordOffboarding } from './kinds/offboard/record-offboarding.ts';
import { SetAsideDatabase } from './kinds/offboard/set-aside-database.ts';
import { Onboard } from './kinds/onboard/onboard.ts';
import { PrepareArbiter } from './kinds/prepare-arbiter/prepare-arbiter.ts';
import { RecordPreparation } from './kinds/prepare-arbiter/record-preparation.ts';
import { ProveArbiter, RenewSettings } from './kinds/prove-arbiter/prove-arbiter.ts';
import { ProveVotePath } from './kinds/prove-arbiter/prove-vote-path.ts';
import { Reconcile } from './kinds/reconcile/reconcile.ts';
import { RecordReconciliation } from './kinds/reconcile/record-reconciliation.ts';
import { RejoinNode } from './kinds/reconcile/rejoin-step.ts';
import { RetireStockQnetd } from './kinds/reconcile/retire-stock-qnetd.ts';
import { RecordRedirect } from './kinds/redirect/record-redirect.ts';
import { RedirectKind } from './kinds/redirect/redirect.ts';
import { RemoveAgent } from './kinds/remove-agent/remove-agent-step.ts';
import { RemoveAgentKind } from './kinds/remove-agent/remove-agent.ts';
import { DeleteInstance, RecordRetirement, StopInstance } from './kinds/retire-instance/instance-retirement.ts';
import { RetireInstance } from './kinds/retire-instance/retire-instance.ts';
import { EndConnection } from './kinds/revoke/end-connection.ts';
import { ProveRevocation } from './kinds/revoke/prove-revocation.ts';
import { RecordRevocation } from './kinds/revoke/record-revocation.ts';
import { Revoke } from './kinds/revoke/revoke.ts';
import { AdoptCertificate } from './kinds/rotate/adopt-certificate.ts';
import { ConfirmClients, NoteClients } from './kinds/rotate/confirm-clients.ts';
import { ProveCertificate } from './kinds/rotate/prove-certificate.ts';
import { ReplaceServerCertificate } from './kinds/rotate/replace-server-certificate.ts';
import { Rotate } from './kinds/rotate/rotate.ts';
import { ParkInstance, ReachStandby, RecordStandby, TryInstance } from './kinds/sync-standby/standby-steps.ts';
import { SyncStandby } from './kinds/sync-standby/sync-standby.ts';
import { TrustCa } from './kinds/trust-ca/trust-ca.ts';
import { Verify } from './kinds/verify/verify.ts';
import { RemoveKeyStep, RemoveTunnelStep } from './steps/access/remove-access-steps.ts';
import { DeleteOldDatabases } from './steps/certificates/delete-old-databases.ts';
import { DistrustCertificates } from './steps/certificates/distrust-certificates.ts';
import {
  BuildDatabase,
  InstallCertificate,
  IssueHostCertificate,
  RequestKey,
} from './steps/certificates/host-certificate.ts';
import { ProveHandshake } from './steps/certificates/prove-handshake.ts';
import { PublishRevocations } from './steps/certificates/publish-revocations.ts';
import { RecordRotation } from './steps/certificates/record-rotation.ts';
import { TrustAuthority } from './steps/certificates/trust-authority.ts';
import { ProveAcceptance, ProveRefusal } from './steps/certificates/try-certificate.ts';
import { AwaitConfig, GuardConfig, WriteConfig } from './steps/config/corosync-config.ts';
import { KeepConfig } from './steps/config/keep-config.ts';
import { ReloadConfig } from './steps/config/reload-config.ts';
import { ConfirmVote } from './steps/device/confirm-vote.ts';
import { StartQdevice, HoldQdevice, StopQdevice } from './steps/device/qdevice.ts';
import { RecordMove } from './steps/device/record-move.ts';
import { RecordNodes } from './steps/device/record-nodes.ts';
import { RecordOnboarding } from './steps/device/record-onboarding.ts';
import { EnableQdevice, EnableQnetd } from './steps/enable-at-boot.ts';
import { RecordArrival } from './steps/former-hosts/record-arrival.ts';
import { RefuseFormerHosts, RefuseNewHost } from './steps/former-hosts/refuse-other-host.ts';
import { StopOldHost } from './steps/former-hosts/stop-old-host.ts';
import { HandOverDevices } from './steps/hand-over/hand-over-devices.ts';
import { ClearHandOver, FinishDevice, PrepareDevice } from './steps/hand-over/prepare-device.ts';
import { ForgetPackages, InstallPackages } from './steps/install-packages.ts';
import { AdmitNodes, DropFirewall, PutFirewall, RecordFirewall } from './steps/port/firewall.ts';
import { SetRedirect } from './steps/port/set-redirect.ts';
import { ProbeQnetd } from './steps/qnetd/probe-qnetd.ts';
import { ProveVote } from './steps/qnetd/prove-vote.ts';
import { StartQnetd } from './steps/qnetd/run-qnetd.ts';
import { EarlierHandOver } from './steps/retired/earlier-hand-over.ts';
import { GuardDevices } from './steps/retired/guard-devices.ts';
import { JoinInstance } from './steps/retired/join-instance.ts';
import { RevokeAgents } from './steps/revoke-agents.ts';
import { WATCHDOG_STEPS } from './steps/watchdogs/watchdogs.ts';

/** A new kind of job gets a folder in `kinds` and a line here. */
export const KINDS: Readonly<Record<JobKindName, Type<JobKind>>> = {
  'prepare-arbiter': PrepareArbiter,
  'retire-instance': RetireInstance,
  firewall: Firewall,
  redirect: RedirectKind,
  'prove-arbiter': ProveArbiter,
  'sync-standby': SyncStandby,
  onboard: Onboard,
  reconcile: Reconcile,
  offboard: Offboard,
  move: Move,
  rotate: Rotate,
  verify: Verify,
  'install-agent': InstallAgentKind,
  'remove-agent': RemoveAgentKind,
  revoke: Revoke,
  'trust-ca': TrustCa,
  'distrust-ca': DistrustCa,
};

export const STEP_PROVIDERS = [
  InstallPackages,
  ForgetPackages,
  RequestKey,
  IssueHostCertificate,
  InstallCertificate,
  GuardConfig,
  WriteConfig,
  ReloadConfig,
  AwaitConfig,
  StartQdevice,
  KeepConfig,
  CancelTimer,
  RejoinNode,
  StartQnetd,
  EnableQnetd,
  EnableQdevice,
  ProbeQnetd,
  ConfirmVote,
  RecordOnboarding,
  RecordPreparation,
  HoldQdevice,
  StopQdevice,
  ProveAcceptance,
  DistrustCertificates,
  ProveRefusal,
  SetAsideDatabase,
  RecordOffboarding,
  ClearLeftovers,
  RemoveKeyStep,
  RemoveTunnelStep,
  InstallAgent,
  StartAgent,
  RevokeAgents,
  RemoveAgent,
  BuildDatabase,
  AdoptCertificate,
  ProveCertificate,
  NoteClients,
  ReplaceServerCertificate,
  ConfirmClients,
  RecordRotation,
  DeleteOldDatabases,
  PublishRevocations,
  ProveRevocation,
  EndConnection,
  RecordRevocation,
  TrustAuthority,
  DistrustAuthority,
  DeleteAuthority,
  ProveHandshake,
  GuardDevices,
  JoinInstance,
  RecordMove,
  PrepareDevice,
  HandOverDevices,
  FinishDevice,
  ClearHandOver,
  EarlierHandOver,
  RecordNodes,
  RecordReconciliation,
  RetireStockQnetd,
  StopInstance,
  RecordRetirement,
  DeleteInstance,
  PutFirewall,
  DropFirewall,
  AdmitNodes,
  RecordFirewall,
  SetRedirect,
  RecordRedirect,
  ...[RenewSettings, ProveVote, ProveVotePath, ParkInstance, TryInstance, ReachStandby, RecordStandby],
  ...[RefuseFormerHosts, RefuseNewHost, RecordArrival, StopOldHost],
  ...WATCHDOG_STEPS,
] as const;

import { Injectable } from '@nestjs/common';
import type { AnyStep, Step } from './step.ts';
import type { StepWatch } from './run/step-watch.ts';
import { AdoptCertificate } from '../kinds/rotate/adopt-certificate.ts';
import { ClearLeftovers } from '../kinds/offboard/clear-leftovers.ts';
import { ConfirmClients, NoteClients } from '../kinds/rotate/confirm-clients.ts';
import { ConfirmVote } from '../steps/device/confirm-vote.ts';
import { AwaitConfig, GuardConfig, WriteConfig } from '../steps/config/corosync-config.ts';
import { ReloadConfig } from '../steps/config/reload-config.ts';
import { DeleteAuthority, DistrustAuthority } from '../kinds/distrust-ca/remove-authority.ts';
import { DeleteOldDatabases } from '../steps/certificates/delete-old-databases.ts';
import { DistrustCertificates } from '../steps/certificates/distrust-certificates.ts';
import { AdmitNodes, DropFirewall, PutFirewall, RecordFirewall } from '../steps/port/firewall.ts';
import { BuildDatabase, InstallCertificate, IssueHostCertificate, RequestKey } from '../steps/certificates/host-certificate.ts';
import { InstallAgent, RemoveAgent, StartAgent } from '../kinds/install-agent/agent-steps.ts';
import { ForgetPackages, InstallPackages } from '../steps/install-packages.ts';
import { KeepConfig } from './config/restore-timer.ts';
import { RejoinNode } from '../kinds/reconcile/rejoin-step.ts';
import { EndConnection } from '../kinds/revoke/end-connection.ts';
import { ProveHandshake } from '../steps/certificates/prove-handshake.ts';
import { ProveAcceptance, ProveRefusal } from '../steps/certificates/try-certificate.ts';
import { ProveRevocation } from '../kinds/revoke/prove-revocation.ts';
import { PublishRevocations } from '../steps/certificates/publish-revocations.ts';
import { ProbeQnetd } from '../steps/qnetd/probe-qnetd.ts';
import { ProveCertificate } from '../kinds/rotate/prove-certificate.ts';
import { RecordMove } from '../steps/device/record-move.ts';
import { RemoveKeyStep, RemoveTunnelStep } from '../steps/access/remove-access-steps.ts';
import { RecordOffboarding } from '../kinds/offboard/record-offboarding.ts';
import { RecordOnboarding } from '../steps/device/record-onboarding.ts';
import { RecordPreparation } from '../kinds/prepare-arbiter/record-preparation.ts';
import { RecordRotation } from '../steps/certificates/record-rotation.ts';
import { RecordRevocation } from '../kinds/revoke/record-revocation.ts';
import { ReplaceServerCertificate } from '../kinds/rotate/replace-server-certificate.ts';
import { DeleteInstance, RecordRetirement, StopInstance } from '../kinds/retire-instance/instance-retirement.ts';
import { CancelTimer } from './config/cancel-timer.ts';
import { RevokeAgents } from '../steps/revoke-agents.ts';
import { SetAsideDatabase } from '../kinds/offboard/set-aside-database.ts';
import { EnableQdevice, EnableQnetd } from '../steps/enable-at-boot.ts';
import { StartQnetd } from '../steps/qnetd/run-qnetd.ts';
import { StartQdevice, HoldQdevice, StopQdevice } from '../steps/device/qdevice.ts';
import { GuardDevices } from '../steps/retired/guard-devices.ts';
import { JoinInstance } from '../steps/retired/join-instance.ts';
import { TrustAuthority } from '../steps/certificates/trust-authority.ts';
import { RecordNodes } from '../steps/device/record-nodes.ts';
import { RecordReconciliation } from '../kinds/reconcile/record-reconciliation.ts';
import { RetireStockQnetd } from '../kinds/reconcile/retire-stock-qnetd.ts';
import { EarlierHandOver } from '../steps/retired/earlier-hand-over.ts';
import { HandOverDevices } from '../steps/hand-over/hand-over-devices.ts';
import { ClearHandOver, FinishDevice, PrepareDevice } from '../steps/hand-over/prepare-device.ts';
import { WATCHDOG_STEPS } from '../steps/watchdogs/watchdogs.ts';
import { RenewSettings } from '../kinds/prove-arbiter/prove-arbiter.ts';
import { ProveVotePath } from '../kinds/prove-arbiter/prove-vote-path.ts';
import { ProveVote } from '../steps/qnetd/prove-vote.ts';
import { ParkInstance, ReachStandby, RecordStandby, TryInstance } from '../kinds/sync-standby/standby-steps.ts';
import { RecordArrival } from '../steps/former-hosts/record-arrival.ts';
import { RefuseFormerHosts, RefuseNewHost } from '../steps/former-hosts/refuse-other-host.ts';
import { StopOldHost } from '../steps/former-hosts/stop-old-host.ts';
import { RecordRedirect, SetRedirect } from '../kinds/redirect/record-redirect.ts';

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

/** The steps by the names that plans and the journal use for them. */
@Injectable()
export class Steps {
  private readonly byName: ReadonlyMap<string, AnyStep>;

  readonly watch: StepWatch;

  constructor(steps: readonly Step[], watch: StepWatch) {
    this.watch = watch;
    this.byName = new Map(steps.map((step) => [step.name, step as AnyStep]));
  }

  /** The same steps, with this one in place of that of its name. */
  with(step: Step): Steps {
    return new Steps([...this.byName.values(), step], this.watch);
  }

  named(name: string): AnyStep {
    const step = this.byName.get(name);
    if (!step) throw new Error(`no step is named "${name}"`);
    return step;
  }
}

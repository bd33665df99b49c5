import { Injectable } from '@nestjs/common';
import type { AnyStep, Step } from './step.ts';
import type { StepWatch } from './step-watch.ts';
import { AdoptCertificate } from './rotate/adopt-certificate.ts';
import { ClearLeftovers } from './steps/clear-leftovers.ts';
import { ConfirmClients, NoteClients } from './rotate/confirm-clients.ts';
import { ConfirmVote } from './steps/confirm-vote.ts';
import { AwaitConfig, GuardConfig, WriteConfig } from './steps/corosync-config.ts';
import { ReloadConfig } from './steps/reload-config.ts';
import { DeleteAuthority, DistrustAuthority } from './ca-trust/remove-authority.ts';
import { DeleteOldDatabases } from './steps/delete-old-databases.ts';
import { DistrustCertificates } from './steps/distrust-certificates.ts';
import { AdmitNodes, DropFirewall, PutFirewall, RecordFirewall } from './steps/firewall.ts';
import { BuildDatabase, InstallCertificate, IssueHostCertificate, RequestKey } from './steps/host-certificate.ts';
import { InstallAgent, RemoveAgent, StartAgent } from './agent/agent-steps.ts';
import { ForgetPackages, InstallPackages } from './steps/install-packages.ts';
import { KeepConfig } from './steps/restore-timer.ts';
import { RejoinNode } from './rejoin/rejoin-step.ts';
import { EndConnection } from './revoke/end-connection.ts';
import { ProveHandshake } from './steps/prove-handshake.ts';
import { ProveAcceptance, ProveRefusal } from './steps/try-certificate.ts';
import { ProveRevocation } from './revoke/prove-revocation.ts';
import { PublishRevocations } from './steps/publish-revocations.ts';
import { ProbeQnetd } from './steps/probe-qnetd.ts';
import { ProveCertificate } from './rotate/prove-certificate.ts';
import { RecordMove } from './move/record-move.ts';
import { RemoveKeyStep, RemoveTunnelStep } from './offboard/remove-access-steps.ts';
import { RecordOffboarding } from './offboard/record-offboarding.ts';
import { RecordOnboarding } from './onboard/record-onboarding.ts';
import { RecordPreparation } from './prepare-arbiter/record-preparation.ts';
import { RecordRotation } from './steps/record-rotation.ts';
import { RecordRevocation } from './revoke/record-revocation.ts';
import { ReplaceServerCertificate } from './rotate/replace-server-certificate.ts';
import { DeleteInstance, RecordRetirement, StopInstance } from './retire-instance/instance-retirement.ts';
import { CancelTimer } from './give-up/cancel-timer.ts';
import { RevokeAgents } from './steps/revoke-agents.ts';
import { SetAsideDatabase } from './offboard/set-aside-database.ts';
import { EnableQdevice, EnableQnetd } from './steps/enable-at-boot.ts';
import { StartQnetd } from './steps/run-qnetd.ts';
import { StartQdevice, HoldQdevice, StopQdevice } from './steps/qdevice.ts';
import { GuardDevices } from './move/guard-devices.ts';
import { JoinInstance } from './move/join-instance.ts';
import { TrustAuthority } from './steps/trust-authority.ts';
import { RecordNodes } from './reconcile/record-nodes.ts';
import { RecordReconciliation } from './reconcile/record-reconciliation.ts';
import { RetireStockQnetd } from './reconcile/retire-stock-qnetd.ts';
import { EarlierHandOver } from './hand-over/earlier-hand-over.ts';
import { HandOverDevices } from './hand-over/hand-over-devices.ts';
import { ClearHandOver, FinishDevice, PrepareDevice } from './hand-over/prepare-device.ts';
import { WATCHDOG_STEPS } from './watchdogs/watchdogs.ts';
import { RenewSettings } from './prove-arbiter/prove-arbiter.ts';
import { ProveVotePath } from './prove-arbiter/prove-vote-path.ts';
import { ProveVote } from './prove-arbiter/prove-vote.ts';
import { ParkInstance, ReachStandby, RecordStandby, TryInstance } from './standby/standby-steps.ts';
import { RecordArrival } from './former-hosts/record-arrival.ts';
import { RefuseFormerHosts, RefuseNewHost } from './former-hosts/refuse-other-host.ts';
import { StopOldHost } from './former-hosts/stop-old-host.ts';
import { RecordRedirect, SetRedirect } from './redirect/redirect-steps.ts';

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

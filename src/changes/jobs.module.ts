import { Module } from '@nestjs/common';
import { AccessModule } from '../access/access.module.ts';
import { ApprovalsModule } from '../access/approvals/approvals.module.ts';
import { CertificatesModule } from '../certificates/certificates.module.ts';
import { AdviceModule } from './advice/advice.module.ts';
import { JobsController } from './api/jobs.controller.ts';
import { RevokeCertificateController } from './api/revoke-certificate.controller.ts';
import { KINDS, STEPS } from './catalogue.ts';
import { JobArchivesStore } from './engine/archive/job-archives.store.ts';
import { ConnectionShelf } from './engine/hosts/connection-shelf.ts';
import { HostWork } from './engine/hosts/host-work.ts';
import { JobSessions } from './engine/hosts/job-sessions.ts';
import { Leases } from './engine/hosts/leases.ts';
import type { JobKind } from './engine/job-kind.ts';
import { JobKinds } from './engine/job-kinds.ts';
import { JobTools } from './engine/job-tools.ts';
import { InstanceOfJob } from './engine/plan/instance-of-job.ts';
import { JobContext } from './engine/plan/job-context.ts';
import { LastChange } from './engine/plan/last-change.ts';
import { RequestJob } from './engine/plan/request-job.ts';
import { SubmitJob } from './engine/plan/submit-job.ts';
import { ProofsStore } from './engine/proofs/proofs.store.ts';
import { JobBell, JobStream } from './engine/records/job-stream.ts';
import { JobEnds } from './engine/records/job-ends.ts';
import { JobRecords } from './engine/records/job-records.ts';
import { JobsStore } from './engine/records/jobs.store.ts';
import { Transcriber } from './engine/records/transcriber.ts';
import { AbandonJob } from './engine/run/abandon-job.ts';
import { JobControl } from './engine/run/job-control.ts';
import { JobLeftovers } from './engine/run/job-leftovers.ts';
import { ResumeJobs } from './engine/run/resume-jobs.ts';
import { RunJob } from './engine/run/run-job.ts';
import { StepWatch } from './engine/run/step-watch.ts';
import { SweepJobs } from './engine/run/sweep-jobs.ts';
import { provideSteps } from './engine/steps.ts';
import { FreezeModule } from './freeze/freeze.module.ts';
import { FindNodes } from './kinds/reconcile/find-nodes.ts';
import { InspectCluster } from './kinds/reconcile/inspect-cluster.ts';
import { RestrictKey } from './kinds/restrict/key-steps.ts';
import { ProveWithoutJob } from './proofs/prove-without-job.ts';
import { RoutineVoteProof } from './proofs/routine-vote-proof.ts';
import { AuthorizedKeys } from './steps/access/authorized-keys.ts';
import { Departure } from './steps/access/departure.ts';
import { KeyUsersStore } from './steps/access/key-users.store.ts';
import { RemoveGate, RemoveKey } from './steps/access/remove-access.ts';
import { RemoveTunnel } from './steps/access/remove-tunnel.ts';
import { CaTrust } from './steps/certificates/ca-trust.ts';
import { ServerCertificates } from './steps/former-hosts/server-certificates.ts';
import { CheckArbiterPort } from './steps/port/check-arbiter-port.ts';
import { DecideAdmitted } from './steps/port/decide-admitted.ts';
import { LeaveFirewall } from './steps/port/leave-firewall.ts';
import { FirewallRules } from './steps/port/firewall.ts';
import { MissingVotes } from './engine/run/missing-votes.ts';
import { ConnectedClients } from './steps/qnetd/connected-clients.ts';
import { InstanceContents } from './steps/qnetd/instance-contents.ts';
import { LockWork, ReadNodes } from './steps/reboot-lock/lock-work.ts';
import { GuestsModule } from '../guests/guests.module.ts';
import { CustomersModule } from '../customers/customers.module.ts';
import { ArbitersModule } from '../inventory/arbiters/arbiters.module.ts';
import { ClustersModule } from '../inventory/clusters/clusters.module.ts';
import { FollowCluster } from '../inventory/clusters/follow-cluster.ts';
import { HostsModule } from '../inventory/hosts/hosts.module.ts';
import { NamesModule } from '../names/names.module.ts';
import { TunnelsModule } from '../inventory/tunnels/tunnels.module.ts';
import { RebootLocksModule } from '../inventory/reboot-locks/reboot-locks.module.ts';
import { VotesModule } from '../votes/votes.module.ts';
import { JobPermits } from './engine/hosts/job-permits.ts';
import { RestrictionsModule } from '../inventory/permits/restrictions.module.ts';

const NODE_ACCESS = [AuthorizedKeys, KeyUsersStore, RemoveKey, RemoveGate, RemoveTunnel, Departure];

@Module({
  imports: [
    NamesModule,
    AdviceModule,
    AccessModule,
    ApprovalsModule,
    CustomersModule,
    HostsModule,
    ArbitersModule,
    ClustersModule,
    CertificatesModule,
    VotesModule,
    GuestsModule,
    FreezeModule,
    TunnelsModule,
    RestrictionsModule,
    RebootLocksModule,
  ],
  controllers: [JobsController, RevokeCertificateController],
  providers: [
    JobsStore,
    Leases,
    JobEnds,
    JobBell,
    ConnectionShelf,
    JobSessions,
    JobPermits,
    InstanceOfJob,
    JobContext,
    LastChange,
    JobTools,
    Transcriber,
    RequestJob,
    SubmitJob,
    JobControl,
    JobLeftovers,
    MissingVotes,
    JobRecords,
    JobStream,
    JobArchivesStore,
    ...Object.values(KINDS),
    CaTrust,
    ConnectedClients,
    InspectCluster,
    FindNodes,
    FollowCluster,
    InstanceContents,
    AbandonJob,
    HostWork,
    CheckArbiterPort,
    ServerCertificates,
    RestrictKey,
    ...NODE_ACCESS,
    { provide: JobKinds, useFactory: (...kinds: JobKind[]) => new JobKinds(kinds), inject: Object.values(KINDS) },
    DecideAdmitted,
    LeaveFirewall,
    FirewallRules,
    ReadNodes,
    LockWork,
    ProofsStore,
    ProveWithoutJob,
    RoutineVoteProof,
    provideSteps(STEPS),
    StepWatch,
    RunJob,
    SweepJobs,
    ResumeJobs,
  ],
  exports: [
    JobEnds,
    JobControl,
    SubmitJob,
    JobsStore,
    Leases,
    RequestJob,
    ProofsStore,
    ProveWithoutJob,
    InstanceContents,
    AbandonJob,
    HostWork,
    ...NODE_ACCESS,
    ServerCertificates,
  ],
})
export class JobsModule {}

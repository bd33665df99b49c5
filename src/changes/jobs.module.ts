import { Module } from '@nestjs/common';
import { ApprovalsModule } from '../access/approvals/approvals.module.ts';
import { AccessModule } from '../access/access.module.ts';
import { ArbitersModule } from '../inventory/arbiters/arbiters.module.ts';
import { CertificatesModule } from '../certificates/certificates.module.ts';
import { ClustersModule } from '../inventory/clusters/clusters.module.ts';
import { CustomersModule } from '../customers/customers.module.ts';
import { AdviceModule } from './advice/advice.module.ts';
import { FreezeModule } from './freeze/freeze.module.ts';
import { HostsModule } from '../inventory/hosts/hosts.module.ts';
import { VotesModule } from '../votes/votes.module.ts';
import { CheckArbiterPort } from './arbiter-port/check-arbiter-port.ts';
import { SubmitJob } from './submit-job.ts';
import { ConnectedClients } from './connected-clients.ts';
import { ConnectionShelf } from './connection-shelf.ts';
import { JobBell } from './job-bell.ts';
import { JobEnds } from './job-ends.ts';
import { JobLeftovers } from './give-up/job-leftovers.ts';
import { JobControl } from './job-control.ts';
import { JobRecords } from './job-records.ts';
import { JobKinds, KIND_PROVIDERS } from './job-kinds.ts';
import { JobStream } from './job-stream.ts';
import { InstanceOfJob } from './instance-of-job.ts';
import { JobContext } from './job-context.ts';
import { JobSessions } from './job-sessions.ts';
import { JobTools } from './job-tools.ts';
import { JobsController } from './jobs.controller.ts';
import { JobsStore } from './jobs.store.ts';
import { CaTrust } from './ca-trust/ca-trust.ts';
import { PlanClusterRotation } from './rotate/rotate-cluster.ts';
import { PlanServerRotation } from './rotate/rotate-server.ts';
import { Leases } from './leases.ts';
import { ProofsStore } from './prove-arbiter/proofs.store.ts';
import { ProveWithoutJob } from './prove-arbiter/prove-without-job.ts';
import { RequestJob } from './request-job.ts';
import { RevokeCertificateController } from './revoke-certificate.controller.ts';
import { ResumeJobs } from './resume-jobs.ts';
import { RunJob } from './run-job.ts';
import type { Step } from './step.ts';
import { StepWatch } from './step-watch.ts';
import { FirewallRules } from './steps/firewall-rules.ts';
import { STEP_PROVIDERS, Steps } from './steps.ts';
import { SweepJobs } from './sweep-jobs.ts';
import { Transcriber } from './transcriber.ts';
import { FollowCluster } from '../inventory/clusters/follow-cluster.ts';
import { FindNodes } from './reconcile/find-nodes.ts';
import { InspectCluster } from './reconcile/inspect-cluster.ts';
import { ArchiveJobs } from './archive/archive-jobs.ts';
import { JobArchivesStore } from './archive/job-archives.store.ts';
import { AbandonJob } from './abandon-job.ts';
import { HostWork } from './host-work.ts';
import { InstanceContents } from './prepare-arbiter/instance-contents.ts';
import { CheckDeparture } from './former-hosts/check-departure.ts';
import { PlanNewHost } from './former-hosts/plan-new-host.ts';
import { RecordUnfinishedMove } from './former-hosts/record-unfinished-move.ts';
import { ServerCertificates } from './former-hosts/server-certificates.ts';
import { NamesModule } from '../inventory/names/names.module.ts';
import { TunnelsModule } from '../inventory/tunnels/tunnels.module.ts';
import { Departure } from './offboard/departure.ts';
import { RemoveTunnel } from './offboard/remove-tunnel.ts';
import { AuthorizedKeys } from './ssh-keys/authorized-keys.ts';
import { KeyUsersStore } from './ssh-keys/key-users.store.ts';
import { RemoveKey } from './ssh-keys/remove-key.ts';

const NODE_ACCESS = [AuthorizedKeys, KeyUsersStore, RemoveKey, RemoveTunnel, Departure];

@Module({
  imports: [
    NamesModule,
    AdviceModule,
    ...[AccessModule, ApprovalsModule, CustomersModule, HostsModule, ArbitersModule, ClustersModule],
    ...[CertificatesModule, VotesModule, FreezeModule, TunnelsModule],
  ],
  controllers: [JobsController, RevokeCertificateController],
  providers: [
    JobsStore,
    Leases,
    JobEnds,
    JobBell,
    ConnectionShelf,
    JobSessions,
    InstanceOfJob,
    JobContext,
    JobTools,
    Transcriber,
    RequestJob,
    SubmitJob,
    JobControl,
    JobLeftovers,
    JobRecords,
    JobStream,
    ...[JobArchivesStore, ArchiveJobs],
    ...KIND_PROVIDERS,
    ...[CaTrust, PlanClusterRotation, PlanServerRotation, ConnectedClients, InspectCluster, FindNodes, FollowCluster],
    ...[InstanceContents, AbandonJob, HostWork, CheckArbiterPort],
    ...[ServerCertificates, CheckDeparture, PlanNewHost, RecordUnfinishedMove],
    ...NODE_ACCESS,
    JobKinds,
    FirewallRules,
    ProofsStore,
    ProveWithoutJob,
    ...STEP_PROVIDERS,
    {
      provide: Steps,
      useFactory: (watch: StepWatch, ...steps: Step[]) => new Steps(steps, watch),
      inject: [StepWatch, ...STEP_PROVIDERS],
    },
    StepWatch,
    RunJob,
    SweepJobs,
    ResumeJobs,
  ],
  exports: [
    JobEnds,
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

import { Injectable } from '@nestjs/common';
import { z } from 'zod';
import type { CertificateAuthority } from '../../../certificates/certificate.entity.ts';
import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import type { CaStanding } from '../../../certificates/rules/rollover-authority.ts';
import { probeCaTrust, probeArbiter, probeCluster } from '../../engine/hosts/probe-hosts.ts';
import { clusterOf, type PlanRequest } from '../../engine/job-kind.ts';
import { customerOption } from '../../engine/plan/instance-of-job.ts';
import { qnetdFindings, databaseFindings, forecastOf, votesWithoutDevices } from '../../rules/gates/database-gates.ts';
import { seenNodes } from '../../rules/gates/situation.ts';
import type { QuorumForecast } from '../../rules/jobs/plan.ts';
import { instancePlace, nodePlace } from './host-certificate.ts';
import { placeOf } from '../../../corosync/qnetd/instance-place.ts';
import type { Finding } from '../../../kernel/finding.ts';
import { Clock } from '../../../kernel/time.ts';
import { Database } from '../../../platform/database/database.ts';

export const caOptions = z.strictObject({
  caId: z.uuid().toLowerCase().describe('The id of the CA generation, from GET /v1/authorities.'),
  ...customerOption,
});
export type CaOptions = z.output<typeof caOptions>;

/** A host whose trust in a CA will change: its live database, how it trusts the CA now, and the flags that it should get. */
export interface TrustingHost extends CaStanding {
  readonly database: string;
  readonly flags: string;
  /** See `TrustPlace`. */
  readonly stage: string | null;
  /** Whether the host has the tools for a test handshake with qnetd. */
  readonly canTry: boolean;
}

export interface TrustSituation {
  readonly ca: CertificateAuthority | null;
  readonly hosts: readonly TrustingHost[];
  readonly findings: readonly Finding[];
  readonly quorum: QuorumForecast | null;
  /** See `votesWithoutDevices`. null for an arbiter. */
  readonly votes: number | null;
}

/** Checks the hosts whose trust in a CA a job will change: the nodes of a cluster, or an arbiter. */
@Injectable()
export class CaTrust {
  constructor(
    private readonly database: Database,
    private readonly certificates: CertificatesStore,
    private readonly clock: Clock,
  ) {}

  async inspect(request: PlanRequest<CaOptions>): Promise<TrustSituation> {
    const ca = await this.certificates.findAuthority(this.database.read, request.options.caId);
    return request.target.cluster ? this.probeNodes(request, ca) : this.probeArbiter(request, ca);
  }

  private async probeNodes(
    { jobId, target, openHost }: PlanRequest<CaOptions>,
    ca: CertificateAuthority | null,
  ): Promise<TrustSituation> {
    const cluster = clusterOf(target);
    const { stage, live: database, caTrust: flags } = nodePlace(jobId, cluster.name);
    const asked = cluster.nodes.map(({ id, address }) => ({ id, subject: address, database }));
    const [situation, { standing, findings }] = await Promise.all([
      probeCluster({ target, openHost }, cluster, this.clock),
      probeCaTrust(asked, ca, openHost, this.clock),
    ]);
    const canTry = new Map(seenNodes(situation.nodes).map(({ id, facts }) => [id, facts.canTry]));
    const place = { database, flags, stage };
    const forecast = forecastOf(situation);
    return {
      ca,
      hosts: standing.map((host) => ({ ...host, ...place, canTry: canTry.get(host.id) ?? false })),
      findings: once([...databaseFindings(situation), ...findings]),
      // A change of trust brings no vote back.
      quorum: forecast && { ...forecast, after: forecast.now },
      votes: votesWithoutDevices(situation),
    };
  }

  private async probeArbiter(
    { jobId, target: { arbiter, instance }, openHost }: PlanRequest<CaOptions>,
    ca: CertificateAuthority | null,
  ): Promise<TrustSituation> {
    const host = { id: arbiter.id, subject: arbiter.name, database: placeOf(instance).database };
    const [seen, { standing, findings }] = await Promise.all([
      probeArbiter(arbiter, instance, openHost, this.clock),
      probeCaTrust([host], ca, openHost, this.clock),
    ]);
    const { live: database, caTrust: flags } = instancePlace(jobId, placeOf(instance));
    const place = { database, flags, stage: null, canTry: false };
    return {
      ca,
      hosts: standing.map((host) => ({ ...host, ...place })),
      findings: once([...qnetdFindings(seen), ...findings]),
      quorum: null,
      votes: null,
    };
  }
}

/** Each host is checked twice. If it is unreachable, both checks report it. */
const once = (findings: readonly Finding[]): Finding[] => [
  ...new Map(findings.map((finding) => [`${finding.code} ${finding.subject}`, finding])).values(),
];

import { Inject, Injectable } from '@nestjs/common';
import { In } from 'typeorm';
import { Job } from '../../changes/engine/records/job.entity.ts';
import type { JobState } from '../../changes/rules/jobs/progress.ts';
import { Arbiter, QnetdInstance } from '../../inventory/arbiters/arbiter.entity.ts';
import { customerOf, ownedBy, type Scope } from '../../kernel/scope.ts';
import { instant, isoOrNull, type Instant } from '../../kernel/time.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import { endpointText } from '../../platform/config/tunnel-config.ts';
import type { Session } from '../../platform/database/database.ts';
import { plainRows, type PlainRow } from '../../platform/database/rows.ts';
import { limitsOf } from '../../votes/rules/cadence.ts';
import { countsSince } from '../../votes/rules/state-now.ts';
import { isFresh } from '../../votes/rules/views.ts';
import type { Presence, State } from '../../votes/rules/vote-state.ts';
import { freshUntilOf, lastAtOf } from '../../votes/store/shared-times/shared-time.entity.ts';
import { InstanceStateRow, VoteStateRow } from '../../votes/store/vote.entity.ts';

export interface VoteCount {
  readonly state: State;
  readonly presence: Presence;
  readonly clusters: number;
}

export interface FleetVotes {
  readonly counts: readonly VoteCount[];
  readonly worst: readonly ReturnType<typeof presentWorst>[];
  /** Clusters that were never onboarded, or were off-boarded. `counts` leaves them out. */
  readonly withoutVote: number;
}

export interface InstanceHealth {
  readonly instanceId: string;
  readonly instance: string;
  readonly arbiterId: string;
  readonly arbiter: string;
  /** null before the first check. */
  readonly readAt: Instant | null;
  /** The latest result; null if it is too old to count (invariant 21). */
  readonly row: InstanceStateRow | null;
}

export interface JobCount {
  readonly kind: string;
  readonly state: JobState;
  readonly jobs: number;
}

/** A state without recent reports counts as unknown (invariant 21), as in `stateNow`. */
const current = (what: 'state' | 'presence'): string =>
  `CASE WHEN ${freshUntilOf('v')} >= ? THEN v.${what} ELSE 'unknown' END`;

const OF_SCOPE = '(CAST(? AS varchar) IS NULL OR c.customer_id = ?)';
const ONBOARDED = `clusters c WHERE c.state = 'onboarded' AND ${OF_SCOPE}`;

/** Nearly all clusters are healthy, so this begins with their states. SQLite keeps the order of tables in a CROSS JOIN. */
const UNHEALTHY = `FROM vote_states v CROSS JOIN ${ONBOARDED} AND c.id = v.cluster_id
    AND (v.state <> 'ok' OR COALESCE(${freshUntilOf('v')}, 0) < ?)`;

/** Leaves out states of clusters that have just been off-boarded. */
const JUDGED = `(SELECT COUNT(*) FROM vote_states c WHERE ${OF_SCOPE})
  - (SELECT COUNT(*) FROM clusters c CROSS JOIN vote_states v WHERE v.cluster_id = c.id AND c.state <> 'onboarded' AND ${OF_SCOPE})`;

/** One statement, so that the counts are consistent. */
const COUNTS = `SELECT ${current('state')} AS state_now, ${current('presence')} AS presence_now, COUNT(*) AS clusters ${UNHEALTHY} GROUP BY 1, 2
  UNION ALL SELECT 'all', 'judged', ${JUDGED}
  UNION ALL SELECT 'all', 'onboarded', COUNT(*) FROM ${ONBOARDED}
  UNION ALL SELECT 'all', 'registered', COUNT(*) FROM clusters c WHERE c.state = 'registered' AND ${OF_SCOPE}`;

const NEVER_JUDGED = `SELECT c.id, c.name, c.customer_id, 'unknown', 'unknown', NULL, 0 FROM ${ONBOARDED}
  AND NOT EXISTS (SELECT 1 FROM vote_states v WHERE v.cluster_id = c.id)`;

/** Lost clusters first, then absent votes, unknown states and the rest; within each group, the longest problem first. */
const worstOf = (neverJudged: '' | `UNION ALL ${string}`): string => `SELECT * FROM (
    SELECT c.id, c.name, c.customer_id, ${current('state')} AS state_now, ${current('presence')} AS presence_now, v.presence, v.since AS begun
      ${UNHEALTHY} ${neverJudged}
  ) AS judged
  ORDER BY CASE state_now WHEN 'lost' THEN 0 WHEN 'unknown' THEN 2 ELSE CASE presence WHEN 'absent' THEN 1 ELSE 3 END END, begun, id
  LIMIT ?`;
type WorstRow = Record<'id' | 'name' | 'customer_id', string> & { state_now: State; presence_now: Presence };
const WORST_JUDGED = worstOf('');
const WORST = worstOf(`UNION ALL ${NEVER_JUDGED}`);

/** From the readings, because states are updated less often. Reads only the newest row of each instance. */
const LAST_READINGS = `SELECT i.id, (SELECT ${lastAtOf('r')} FROM readings r
    WHERE r.instance_id = i.id ORDER BY r.at DESC, r.id DESC LIMIT 1) AS at
  FROM qnetd_instances i WHERE i.state = 'prepared'`;

/** Except after an upgrade, few clusters have checks that are due, and an index lists them. */
const SUPPORT_DUE = `SELECT COUNT(*) AS clusters FROM conformance_results c
  WHERE due > 0 AND kind = 'cluster' AND ${OF_SCOPE}`;

const UNMOVED_TUNNELS = `SELECT c.called_address AS address, o.name AS customer, COALESCE(k.name, c.hostname) AS name
  FROM tunnels c JOIN customers o ON o.id = c.customer_id
  LEFT JOIN nodes n ON n.via = c.id LEFT JOIN clusters k ON k.id = n.cluster_id
  WHERE c.called_address IS NULL OR c.called_address <> ?`;

/** A tunnel that is not known to call the address of the tunnel server. */
export type UnmovedTunnel = {
  /** null until a node of an earlier version has been asked. */
  readonly address: string | null;
  readonly customer: string;
  /** Of its cluster, or else of its host. */
  readonly name: string;
};

@Injectable()
export class FleetStore {
  constructor(@Inject(CONFIG) private readonly config: Config) {}

  /**
   * Counts onboarded clusters by state and presence, and lists the most urgent ones.
   * @param limit the length of the list
   */
  async votes(session: Session, scope: Scope, now: Instant, limit: number): Promise<FleetVotes> {
    const since = countsSince(now);
    const own = [customerOf(scope), customerOf(scope)];
    const unhealthy = [since, since, ...own, since];
    const rows = await plainRows(session, COUNTS, [...unhealthy, ...own, ...own, ...own, ...own]);
    const counts = rows.filter(({ state_now }) => state_now !== 'all').map(voteCount);
    const all = new Map(rows.map(({ presence_now, clusters }) => [presence_now, Number(clusters)]));
    const judged = all.get('judged') ?? 0;
    const onboarded = all.get('onboarded') ?? 0;
    const worst =
      onboarded > judged
        ? await plainRows<WorstRow>(session, WORST, [...unhealthy, ...own, limit])
        : await plainRows<WorstRow>(session, WORST_JUDGED, [...unhealthy, limit]);
    return {
      counts: [
        ...counts,
        { state: 'ok', presence: 'present', clusters: counts.reduce((left, { clusters }) => left - clusters, judged) },
        { state: 'unknown', presence: 'unknown', clusters: onboarded - judged },
      ],
      worst: await this.withFindings(session, worst),
      withoutVote: all.get('registered') ?? 0,
    };
  }

  private async withFindings(session: Session, rows: readonly WorstRow[]): Promise<FleetVotes['worst']> {
    const votes = await session.manager.findBy(VoteStateRow, { clusterId: In(rows.map(({ id }) => id)) });
    return rows.map((row) =>
      presentWorst(
        row,
        votes.find(({ clusterId }) => clusterId === row.id),
      ),
    );
  }

  async instances(session: Session, now: Instant): Promise<InstanceHealth[]> {
    const instances = await session.manager.find(QnetdInstance, { where: { state: 'prepared' }, order: { id: 'ASC' } });
    const arbiters = new Map((await session.manager.find(Arbiter)).map(({ id, name }) => [id, name]));
    const states = new Map((await session.manager.find(InstanceStateRow)).map((row) => [row.instanceId, row]));
    const readings = new Map((await plainRows(session, LAST_READINGS, [])).map(({ id, at }) => [id, at]));
    const { arbiterFreshMs } = limitsOf(this.config.cadence);
    return instances.map(({ id: instanceId, name: instance, arbiterId }) => {
      const at = readings.get(instanceId) ?? null;
      const readAt = at === null ? null : instant(Number(at));
      const counts = readAt !== null && isFresh({ at: readAt }, now, arbiterFreshMs);
      const row = counts ? (states.get(instanceId) ?? null) : null;
      return { instanceId, instance, arbiterId, arbiter: arbiters.get(arbiterId) ?? '', readAt, row };
    });
  }

  /** The number of clusters whose support files are due, as of their last conformance check. */
  async supportDue(session: Session, scope: Scope): Promise<number> {
    const [row] = await plainRows(session, SUPPORT_DUE, [customerOf(scope), customerOf(scope)]);
    return Number(row?.['clusters']);
  }

  async unmovedTunnels(session: Session): Promise<UnmovedTunnel[]> {
    const { tunnels } = this.config;
    return tunnels ? plainRows<UnmovedTunnel>(session, UNMOVED_TUNNELS, [endpointText(tunnels.address)]) : [];
  }

  /** Includes frozen jobs. */
  async openJobs(session: Session, scope: Scope): Promise<JobCount[]> {
    const query = session.manager
      .createQueryBuilder(Job, 'j')
      .select('j.kind', 'kind')
      .addSelect('j.state', 'state')
      .addSelect('COUNT(*)', 'jobs')
      .where({ state: In(['queued', 'running', 'frozen']), ...ownedBy(scope) });
    const rows = await query.groupBy('j.kind').addGroupBy('j.state').getRawMany<JobCount>();
    // PostgreSQL returns counts as text.
    return rows.map((row) => ({ ...row, jobs: Number(row.jobs) }));
  }
}

const voteCount = (row: PlainRow): VoteCount => ({
  state: row['state_now'] as State,
  presence: row['presence_now'] as Presence,
  clusters: Number(row['clusters']),
});

const presentWorst = (row: WorstRow, stored: VoteStateRow | undefined) => {
  const vote = stored?.state === row.state_now ? stored : undefined;
  return {
    clusterId: row.id,
    name: row.name,
    customerId: row.customer_id,
    state: row.state_now,
    presence: row.presence_now,
    since: isoOrNull(vote?.since ?? stored?.freshUntil ?? null),
    findings: vote?.findings ?? [],
    lossesSurvived: {
      withArbiter: vote?.lossesWithArbiter ?? null,
      withoutArbiter: vote?.lossesWithoutArbiter ?? null,
    },
  };
};

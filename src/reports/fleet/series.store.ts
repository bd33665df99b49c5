import { Injectable } from '@nestjs/common';
import { In, IsNull, Not } from 'typeorm';
import { soonFrom } from '../../alerts/rules/certificate-symptoms.ts';
import { Certificate, CertificateAuthority } from '../../certificates/certificate.entity.ts';
import { Freeze } from '../../changes/freeze/freeze.entity.ts';
import { ConformanceRow } from '../../conformance/conformance.store.ts';
import type { ConformanceState } from '../../conformance/rules/judge.ts';
import { Customer } from '../../customers/customer.entity.ts';
import { Arbiter, QnetdInstance } from '../../inventory/arbiters/arbiter.entity.ts';
import { customerOf, type Scope } from '../../kernel/scope.ts';
import { instant, type Instant } from '../../kernel/time.ts';
import type { Session } from '../../platform/database/database.ts';
import { plainRows } from '../../platform/database/rows.ts';
import { Renewal } from '../../renewal/renewal.entity.ts';
import type { Presence, State } from '../../votes/rules/vote-state.ts';
import { linesFrom } from '../../votes/store/lines.store.ts';
import { freshUntilOf, lastAtOf } from '../../votes/store/shared-times/shared-time.entity.ts';
import type { VoteStateRow } from '../../votes/store/vote.entity.ts';

export interface ClusterFigures {
  readonly clusterId: string;
  readonly customerId: string;
  readonly arbiterId: string;
  readonly cluster: string;
  readonly customer: string;
  readonly arbiter: string;
  readonly vote: Pick<
    VoteStateRow,
    'state' | 'presence' | 'since' | 'freshUntil' | 'lossesWithArbiter' | 'lossesWithoutArbiter' | 'lines'
  > | null;
  /** null before the first check. */
  readonly conformance: ConformanceFigures | null;
  /** The first of its certificates to expire. */
  readonly certificate: CertificateTimes | null;
  readonly renewalFailures: number;
  /** The newest report by source. */
  readonly readings: readonly { readonly source: string; readonly at: Instant }[];
}

export type ConformanceFigures = Pick<ConformanceRow, 'state' | 'failed' | 'unseen' | 'due'>;

export interface CheckedArbiter extends ConformanceFigures {
  readonly arbiter: string;
}

/** PostgreSQL returns 64-bit numbers as text. */
type Figure = number | string | null;

export interface CertificateTimes {
  readonly notAfter: Instant;
  /** From then on, Umpire warns that it has not been renewed. */
  readonly overdueAt: Instant;
}

export interface QnetdFigures {
  readonly instanceId: string;
  readonly arbiterId: string;
  readonly arbiter: string;
  readonly instance: string;
  /** Empty for the shared one. */
  readonly customer: string;
  readonly certificates: readonly (CertificateTimes & { readonly purpose: 'server' | 'ca' })[];
  readonly renewalFailures: number;
}

type FiguresRow = Readonly<
  Record<'id' | 'customer_id' | 'arbiter_id' | 'cluster' | 'customer', string> &
    Record<'arbiter' | 'lines', string | null> &
    Record<'since' | 'fresh_until' | 'with_arbiter' | 'without_arbiter' | 'node_read_at' | 'push_read_at', Figure> &
    Record<'begins' | 'ends' | 'window_ms' | 'failures' | 'failed' | 'unseen' | 'due', Figure> & {
      state: State | null;
      presence: Presence | null;
      conformance: ConformanceState | null;
    }
>;

/** The newest reading of a cluster. Reads only the newest row of each node. */
const NODE_READ_AT = `(SELECT MAX(
    (SELECT ${lastAtOf('r')} FROM readings r WHERE r.node_id = n.id AND r.source = 'node' ORDER BY r.at DESC LIMIT 1)
  ) FROM nodes n WHERE n.cluster_id = c.id)`;

const INSTALLED = `FROM certificates k WHERE k.cluster_id = c.id AND k.state = 'installed' AND k.purpose = 'client'`;

/** Each scrape reads up to ten thousand clusters, so this leaves out their findings, which take the most space. */
const FIGURES = `SELECT c.id, c.customer_id, c.arbiter_id, c.name AS cluster, u.name AS customer, a.name AS arbiter,
    v.state, v.presence, v.since, ${freshUntilOf('v')} AS fresh_until, v.lines,
    h.state AS conformance, h.failed, h.unseen, h.due,
    v.losses_with_arbiter AS with_arbiter, v.losses_without_arbiter AS without_arbiter,
    (SELECT MIN(k.not_after) ${INSTALLED}) AS ends, w.window_ms, w.failures,
    CASE WHEN w.id IS NULL THEN (SELECT MIN(k.not_before) ${INSTALLED}) END AS begins,
    ${NODE_READ_AT} AS node_read_at,
    (SELECT MAX(t.reported_at) FROM agent_tokens t WHERE t.cluster_id = c.id) AS push_read_at
  FROM clusters c
    LEFT JOIN customers u ON u.id = c.customer_id
    LEFT JOIN arbiters a ON a.id = c.arbiter_id AND CAST(? AS varchar) IS NULL
    LEFT JOIN vote_states v ON v.cluster_id = c.id
    LEFT JOIN conformance_results h ON h.subject_id = c.id
    LEFT JOIN renewals w ON w.id = c.id AND w.ends_at IS NOT NULL
  WHERE c.state = 'onboarded' AND (CAST(? AS varchar) IS NULL OR c.customer_id = ?) AND c.id > ? ORDER BY c.id LIMIT ?`;

const figuresOf = (row: FiguresRow): ClusterFigures => {
  const readings = [['node', numberOf(row.node_read_at)] as const, ['push', numberOf(row.push_read_at)] as const];
  return {
    clusterId: row.id,
    customerId: row.customer_id,
    arbiterId: row.arbiter_id,
    cluster: row.cluster,
    customer: row.customer,
    arbiter: row.arbiter ?? '',
    vote: row.state && row.presence && voteOf(row, row.state, row.presence),
    conformance: row.conformance && {
      state: row.conformance,
      failed: Number(row.failed),
      unseen: Number(row.unseen),
      due: Number(row.due),
    },
    certificate: timesOf({ notBefore: instantOf(row.begins), notAfter: instantOf(row.ends) }, numberOf(row.window_ms)),
    renewalFailures: Number(row.failures),
    readings: readings.flatMap(([source, at]) => (at === null ? [] : [{ source, at: instant(at) }])),
  };
};

/** @param windowMs null until its renewal is planned, and for a CA. Only then does its beginning matter */
const timesOf = (
  { notBefore, notAfter }: Pick<Certificate, 'notBefore' | 'notAfter'>,
  windowMs: number | null,
): CertificateTimes | null => {
  if (notAfter === null) return null;
  return { notAfter, overdueAt: soonFrom({ notBefore: notBefore ?? notAfter, notAfter }, windowMs ?? undefined) };
};

const voteOf = (row: FiguresRow, state: State, presence: Presence): ClusterFigures['vote'] => ({
  state,
  presence,
  since: instantOf(row.since) ?? instant(0),
  freshUntil: instantOf(row.fresh_until),
  lossesWithArbiter: numberOf(row.with_arbiter),
  lossesWithoutArbiter: numberOf(row.without_arbiter),
  lines: linesFrom(row.lines),
});

const numberOf = (figure: Figure): number | null => (figure === null ? null : Number(figure));
const instantOf = (figure: Figure): Instant | null => (figure === null ? null : instant(Number(figure)));

@Injectable()
export class SeriesStore {
  /** Onboarded clusters in the order of their ids. Leaves out the arbiters' names for customers. */
  async clusters(session: Session, scope: Scope, after: string, limit: number): Promise<ClusterFigures[]> {
    const customerId = customerOf(scope);
    const values = [customerId, customerId, customerId, after, limit];
    return (await plainRows<FiguresRow>(session, FIGURES, values)).map(figuresOf);
  }

  async qnetds(session: Session): Promise<QnetdFigures[]> {
    const arbiters = await this.arbiters(session);
    const instances = await session.manager.find(QnetdInstance, { where: { state: 'prepared' } });
    const servers = await session.manager.find(Certificate, {
      select: { id: true, notBefore: true, notAfter: true },
      where: { id: In(instances.flatMap(({ serverCertificateId }) => serverCertificateId ?? [])) },
    });
    const authorities = await session.manager.find(CertificateAuthority, {
      select: { id: true, notBefore: true, notAfter: true },
      where: { id: In(instances.flatMap(({ caId }) => caId ?? [])) },
    });
    const validities = new Map([...servers, ...authorities].map((one) => [one.id, one]));
    const owners = await session.manager.find(Customer, { select: { id: true, name: true } });
    const customers = new Map(owners.map(({ id, name }) => [id, name]));
    const planned = await session.manager.find(Renewal, {
      select: { id: true, windowMs: true, failures: true },
      where: { kind: 'instance', endsAt: Not(IsNull()) },
    });
    const renewals = new Map(planned.map((one) => [one.id, one]));
    return instances.map(({ id, name, arbiterId, customerId, serverCertificateId, caId }) => {
      const renewal = renewals.get(id);
      const certificate = (purpose: 'server' | 'ca', certificateId: string | null, windowMs: number | null) => {
        const validity = validities.get(certificateId ?? '');
        const times = validity && timesOf(validity, windowMs);
        return times ? [{ purpose, ...times }] : [];
      };
      return {
        instanceId: id,
        arbiterId,
        arbiter: arbiters.get(arbiterId) ?? '',
        instance: name,
        customer: customers.get(customerId ?? '') ?? '',
        certificates: [
          ...certificate('server', serverCertificateId, renewal?.windowMs ?? null),
          ...certificate('ca', caId, null),
        ],
        renewalFailures: renewal?.failures ?? 0,
      };
    });
  }

  async checkedArbiters(session: Session): Promise<CheckedArbiter[]> {
    const arbiters = await this.arbiters(session);
    const rows = await session.manager.find(ConformanceRow, {
      select: { subjectId: true, state: true, failed: true, unseen: true, due: true },
      where: { kind: 'arbiter' },
    });
    return rows.flatMap(({ subjectId, ...figures }) => {
      const arbiter = arbiters.get(subjectId);
      return arbiter === undefined ? [] : [{ arbiter, ...figures }];
    });
  }

  async isFrozen(session: Session): Promise<boolean> {
    return (await session.manager.countBy(Freeze, { frozen: true })) > 0;
  }

  private async arbiters(session: Session): Promise<ReadonlyMap<string, string>> {
    const rows = await session.manager.find(Arbiter, { select: { id: true, name: true } });
    return new Map(rows.map(({ id, name }) => [id, name]));
  }
}

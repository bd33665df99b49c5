import { Injectable } from '@nestjs/common';
import { In } from 'typeorm';
import { Arbiter, QnetdInstance } from '../../inventory/arbiters/arbiter.entity.ts';
import { Certificate, CertificateAuthority } from '../../certificates/certificate.entity.ts';
import { ConformanceRow } from '../../conformance/conformance.store.ts';
import type { ConformanceState } from '../../conformance/rules/judge.ts';
import { linesFrom } from '../../votes/store/lines.store.ts';
import type { Presence, State } from '../../votes/rules/vote-state.ts';
import { instant, type Instant } from '../../kernel/time.ts';
import { Freeze } from '../../changes/freeze/freeze.entity.ts';
import type { Session } from '../../platform/database/database.ts';
import { plainRows, type PlainRow } from '../../platform/database/rows.ts';
import { customerOf, type Scope } from '../../kernel/scope.ts';
import type { VoteStateRow } from '../../votes/store/vote.entity.ts';
import { freshUntilOf, lastAtOf } from '../../votes/store/shared-times/shared-time.entity.ts';

export interface ClusterFigures {
  readonly clusterId: string;
  readonly cluster: string;
  readonly customer: string;
  readonly arbiter: string;
  readonly vote: Pick<
    VoteStateRow,
    'state' | 'presence' | 'since' | 'freshUntil' | 'lossesWithArbiter' | 'lossesWithoutArbiter' | 'lines'
  > | null;
  /** null before the first check. */
  readonly conformance: ConformanceFigures | null;
  /** When the first of its certificates expires. */
  readonly certificateEnds: Instant | null;
  /** The newest report by source. */
  readonly readings: readonly { readonly source: string; readonly at: Instant }[];
}

export type ConformanceFigures = Pick<ConformanceRow, 'state' | 'failed' | 'unseen' | 'due'>;

export interface CheckedArbiter extends ConformanceFigures {
  readonly arbiter: string;
}

/** PostgreSQL returns 64-bit numbers as text. */
type Figure = number | string | null;

export interface OwnCertificate {
  readonly purpose: 'server' | 'ca';
  readonly arbiter: string;
  readonly instance: string;
  readonly notAfter: Instant;
}

interface FiguresRow extends PlainRow {
  readonly id: string;
  readonly cluster: string;
  readonly customer: string;
  readonly arbiter: string | null;
  readonly state: State | null;
  readonly presence: Presence | null;
  readonly since: Figure;
  readonly fresh_until: Figure;
  readonly with_arbiter: Figure;
  readonly without_arbiter: Figure;
  readonly lines: string | null;
  readonly ends: Figure;
  readonly node_read_at: Figure;
  readonly push_read_at: Figure;
  readonly conformance: ConformanceState | null;
  readonly failed: Figure;
  readonly unseen: Figure;
  readonly due: Figure;
}

/** The newest reading of a cluster. Reads only the newest row of each node. */
const NODE_READ_AT = `(SELECT MAX(
    (SELECT ${lastAtOf('r')} FROM readings r WHERE r.node_id = n.id AND r.source = 'node' ORDER BY r.at DESC LIMIT 1)
  ) FROM nodes n WHERE n.cluster_id = c.id)`;

/** Each scrape reads up to ten thousand clusters, so this leaves out their findings, which take the most space. */
const FIGURES = `SELECT c.id, c.name AS cluster, u.name AS customer, a.name AS arbiter,
    v.state, v.presence, v.since, ${freshUntilOf('v')} AS fresh_until, v.lines,
    h.state AS conformance, h.failed, h.unseen, h.due,
    v.losses_with_arbiter AS with_arbiter, v.losses_without_arbiter AS without_arbiter,
    (SELECT MIN(k.not_after) FROM certificates k
      WHERE k.cluster_id = c.id AND k.state = 'installed' AND k.purpose = 'client') AS ends,
    ${NODE_READ_AT} AS node_read_at,
    (SELECT MAX(t.reported_at) FROM agent_tokens t WHERE t.cluster_id = c.id) AS push_read_at
  FROM clusters c
    LEFT JOIN customers u ON u.id = c.customer_id
    LEFT JOIN arbiters a ON a.id = c.arbiter_id AND CAST(? AS varchar) IS NULL
    LEFT JOIN vote_states v ON v.cluster_id = c.id
    LEFT JOIN conformance_results h ON h.subject_id = c.id
  WHERE c.state = 'onboarded' AND (CAST(? AS varchar) IS NULL OR c.customer_id = ?) AND c.id > ? ORDER BY c.id LIMIT ?`;

const figuresOf = (row: FiguresRow): ClusterFigures => {
  const readings = [['node', numberOf(row.node_read_at)] as const, ['push', numberOf(row.push_read_at)] as const];
  return {
    clusterId: row.id,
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
    certificateEnds: instantOf(row.ends),
    readings: readings.flatMap(([source, at]) => (at === null ? [] : [{ source, at: instant(at) }])),
  };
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

  /** The certificates of the qnetd instances and their CAs. */
  async ownCertificates(session: Session): Promise<OwnCertificate[]> {
    const arbiters = await this.arbiters(session);
    const instances = await session.manager.find(QnetdInstance, { where: { state: 'prepared' } });
    const servers = await session.manager.find(Certificate, {
      select: { id: true, notAfter: true },
      where: { id: In(instances.flatMap(({ serverCertificateId }) => serverCertificateId ?? [])) },
    });
    const authorities = await session.manager.find(CertificateAuthority, {
      select: { id: true, notAfter: true },
      where: { id: In(instances.flatMap(({ caId }) => caId ?? [])) },
    });
    const ends = new Map([...servers, ...authorities].map(({ id, notAfter }) => [id, notAfter]));
    return instances.flatMap(({ name: instance, arbiterId, serverCertificateId, caId }) =>
      [['server', serverCertificateId] as const, ['ca', caId] as const].flatMap(([purpose, id]) => {
        const notAfter = ends.get(id ?? '') ?? null;
        return notAfter === null ? [] : [{ purpose, arbiter: arbiters.get(arbiterId) ?? '', instance, notAfter }];
      }),
    );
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

import { Injectable } from '@nestjs/common';
import { In, IsNull } from 'typeorm';
import { AgentToken } from '../access/agent-token.entity.ts';
import { Token } from '../access/token.entity.ts';
import { AuditEventRow } from '../audit/audit-event.entity.ts';
import type { AuditEvent, AuditKind } from '../audit/rules/event.ts';
import { Certificate, CertificateAuthority } from '../certificates/certificate.entity.ts';
import { Job } from '../changes/engine/records/job.entity.ts';
import { QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ownedBy } from '../kernel/scope.ts';
import type { Period } from '../kernel/time.ts';
import { indexed } from '../platform/database/index-choice.ts';
import { plainRows } from '../platform/database/rows.ts';
import type { ReportQuestion } from './report-source.ts';
import { walkByKey, walkByTime } from './walk-rows.store.ts';

type StoredAs<Kind> = Omit<AuditEventRow, 'kind' | 'data'> & Extract<AuditEvent, { kind: Kind }>;

const CREDENTIALS_IN_USE = `SELECT n.credential_id AS id FROM clusters c JOIN nodes n ON n.cluster_id = c.id WHERE c.customer_id = ?
  UNION SELECT credential_id FROM jump_hosts WHERE customer_id = ?
  UNION SELECT credential_id FROM tunnels WHERE customer_id = ?
  UNION SELECT a.credential_id FROM clusters c JOIN arbiters a ON c.arbiter_id IN (a.id, a.standby_for) WHERE c.customer_id = ?`;

const RELIED_ON = `SELECT id FROM qnetd_instances WHERE customer_id = ?
  UNION SELECT instance_id FROM clusters WHERE customer_id = ? AND state = 'onboarded' AND created_at < ?
  UNION SELECT a.instance_id FROM certificates c JOIN certificate_authorities a ON a.id = c.ca_id
    WHERE c.customer_id = ? AND c.state || '' <> 'discarded' AND c.created_at < ? AND COALESCE(c.revoked_at, c.not_after) > ?`;

export type AuthorityOfQnetd = CertificateAuthority & { readonly qnetd: QnetdInstance | undefined };

/** What gives access to a customer, and the qnetds that its votes rely on, may belong to the provider. So these queries read more than the scope of the report. */
@Injectable()
export class ProviderSourcesStore {
  /** Events in the scope, and those of no customer. */
  events<Kind extends AuditKind>({ session, scope, pace }: ReportQuestion, kind: Kind, period: Period) {
    const query = session.manager.createQueryBuilder(AuditEventRow, 'row').where({ kind: indexed<string>(kind) });
    if (scope.kind === 'customer') query.andWhere('COALESCE(row.customerId, :customerId) = :customerId', scope);
    return walkByTime(pace, 'at', period, query) as AsyncGenerator<unknown> as AsyncGenerator<StoredAs<Kind>>;
  }

  async providersTokenIds({ session }: ReportQuestion): Promise<string[]> {
    const query = session.manager.createQueryBuilder(Token, 'row').select('row.id').where('row.customerId IS NULL');
    return (await query.getMany()).map(({ id }) => id);
  }

  agents({ session, scope, pace }: ReportQuestion): AsyncGenerator<AgentToken> {
    return walkByKey(pace, 'id', session.manager.createQueryBuilder(AgentToken, 'row').where(ownedBy(scope)));
  }

  /** Those of the customer's hosts, and of the arbiters that serve it. */
  async credentialsInUse({ session }: ReportQuestion, id: string): Promise<ReadonlySet<string>> {
    const rows = await plainRows<{ id: string }>(session, CREDENTIALS_IN_USE, [id, id, id, id]);
    return new Set(rows.map((row) => row.id));
  }

  /** For a customer, the CAs of its own qnetds, and of the shared ones that served it in this period. */
  async authorities({ session, scope, pace }: ReportQuestion, { from, to }: Period): Promise<AuthorityOfQnetd[]> {
    const query = session.manager.createQueryBuilder(CertificateAuthority, 'row');
    const instances = session.manager.createQueryBuilder(QnetdInstance, 'row');
    if (scope.kind === 'customer') {
      const id = scope.customerId;
      const rows = await plainRows<{ id: string }>(session, RELIED_ON, [id, id, to, id, to, from]);
      const ids = rows.map((row) => row.id);
      query.where({ instanceId: In(ids) });
      instances.where({ id: In(ids) });
    }
    const qnetds = new Map(await Array.fromAsync(walkByKey(pace, 'id', instances), (one) => [one.id, one] as const));
    return Array.fromAsync(walkByKey(pace, 'id', query), (ca) => ({ ...ca, qnetd: qnetds.get(ca.instanceId) }));
  }

  /** Only for a customer's report: that of all customers has them anyway. */
  async serverCertificates(
    { session, scope }: ReportQuestion,
    cas: readonly AuthorityOfQnetd[],
  ): Promise<Certificate[]> {
    if (scope.kind === 'all') return [];
    const where = { caId: In(cas.map(({ id }) => id)), purpose: 'server', customerId: IsNull() } as const;
    const all = await session.manager.findBy(Certificate, where);
    return all.filter(({ state }) => state !== 'reserved' && state !== 'discarded');
  }

  /** Only for a customer's report, like `serverCertificates`. */
  async *jobs(
    question: ReportQuestion,
    cas: readonly AuthorityOfQnetd[],
    kinds: readonly string[],
  ): AsyncGenerator<Job> {
    if (question.scope.kind === 'all') return;
    const query = question.session.manager
      .createQueryBuilder(Job, 'row')
      .select(['row.id', 'row.createdAt'])
      .where({ instanceId: In(cas.map(({ instanceId }) => instanceId)), kind: In(kinds) })
      .andWhere({ customerId: IsNull(), clusterId: IsNull() });
    yield* walkByTime(question.pace, 'createdAt', question.frame.period, query);
  }
}

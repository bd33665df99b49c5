import { Injectable } from '@nestjs/common';
import { In, IsNull } from 'typeorm';
import { Certificate, CertificateAuthority } from '../certificates/certificate.entity.ts';
import { Job } from '../changes/engine/records/job.entity.ts';
import { QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import type { Period } from '../kernel/time.ts';
import { plainRows } from '../platform/database/rows.ts';
import type { ReportQuestion } from './report-source.ts';
import { walkByKey, walkByTime } from './walk-rows.store.ts';

const RELIED_ON = `SELECT id FROM qnetd_instances WHERE customer_id = ?
  UNION SELECT instance_id FROM clusters WHERE customer_id = ? AND state = 'onboarded' AND created_at < ?
  UNION SELECT a.instance_id FROM certificates c JOIN certificate_authorities a ON a.id = c.ca_id
    WHERE c.customer_id = ? AND c.state || '' <> 'discarded' AND c.created_at < ? AND COALESCE(c.revoked_at, c.not_after) > ?`;

export type AuthorityOfQnetd = CertificateAuthority & { readonly qnetd: QnetdInstance | undefined };

/** The CAs, certificates and jobs of qnetds. They belong to the provider, but a customer's votes rely on them. */
@Injectable()
export class QnetdSourcesStore {
  /** For a customer, the CAs of its own qnetds, and of the shared ones that served it in this period. */
  async authorities({ session, scope, pace }: ReportQuestion, { from, to }: Period): Promise<AuthorityOfQnetd[]> {
    const query = session.manager.createQueryBuilder(CertificateAuthority, 'row');
    const instances = session.manager.createQueryBuilder(QnetdInstance, 'row');
    if (scope.kind === 'customer') {
      const id = scope.customerId;
      const ids = (await plainRows<{ id: string }>(session, RELIED_ON, [id, id, to, id, to, from])).map(
        (row) => row.id,
      );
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

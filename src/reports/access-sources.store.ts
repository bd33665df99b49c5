import { Injectable } from '@nestjs/common';
import { AgentToken } from '../access/agent-token.entity.ts';
import { Token } from '../access/token.entity.ts';
import { AuditEventRow } from '../audit/audit-event.entity.ts';
import type { AuditEvent, AuditKind } from '../audit/rules/event.ts';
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

/** What gives access to a customer may belong to the provider, so these queries read more than the scope of the report. */
@Injectable()
export class AccessSourcesStore {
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
    return new Set(
      (await plainRows<{ id: string }>(session, CREDENTIALS_IN_USE, [id, id, id, id])).map((row) => row.id),
    );
  }
}

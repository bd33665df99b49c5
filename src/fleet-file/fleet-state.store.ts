import { Injectable } from '@nestjs/common';
import type { EntityTarget, ObjectLiteral } from 'typeorm';
import { AlertRuleRow } from '../alerts/alert.entity.ts';
import { Customer, CustomerRef } from '../customers/customer.entity.ts';
import { Arbiter } from '../inventory/arbiters/arbiter.entity.ts';
import { Cluster, Node } from '../inventory/clusters/cluster.entity.ts';
import { HostKey } from '../inventory/hosts/host-key.entity.ts';
import { SshCredential } from '../inventory/hosts/ssh-credential.entity.ts';
import { JumpHost } from '../inventory/jump-hosts/jump-host.entity.ts';
import { MaintenanceWindowRow } from '../inventory/maintenance/maintenance-window.entity.ts';
import { covers, type Scope } from '../kernel/scope.ts';
import type { Instant } from '../kernel/time.ts';
import { EventLoopYielder } from '../platform/clock/event-loop-yielder.ts';
import type { Session } from '../platform/database/database.ts';
import { entityRows } from '../platform/database/rows.ts';
import { RenewalPolicyRow } from '../renewal/renewal-policies.store.ts';
import { RotationSchedule } from '../renewal/rotation-schedules.store.ts';
import { ReportSchedule } from '../reports/report.entity.ts';

export type FleetRows = Awaited<ReturnType<FleetStateStore['read']>>;

const byId = <Row extends { id: string }>(rows: Row[]): Row[] => rows.sort((a, b) => (a.id < b.id ? -1 : 1));

@Injectable()
export class FleetStateStore {
  /** One query for each table, oldest rows first. A row is read before those that it refers to, which therefore exist. */
  async read(session: Session, scope: Scope, now: Instant) {
    const yielder = new EventLoopYielder();
    const all = async <Row extends ObjectLiteral>(table: EntityTarget<Row>, owner = 'customer_id'): Promise<Row[]> => {
      await yielder.yieldIfDue();
      return scope.kind === 'all'
        ? entityRows(session, table, '', [])
        : entityRows(session, table, `WHERE ${owner} = ?`, [scope.customerId]);
    };
    const current = await entityRows(session, MaintenanceWindowRow, 'WHERE to_at > ?', [now]);
    const settings = {
      windows: byId(current.filter(({ customerId, haNode }) => covers(scope, customerId) && haNode === null)),
      renewalPolicies: await all(RenewalPolicyRow),
      rotationSchedules: byId(await all(RotationSchedule)),
      reportSchedules: byId(await all(ReportSchedule)),
      alertRules: await all(AlertRuleRow),
    };
    const clusters = byId(await all(Cluster));
    const nodes = Map.groupBy(
      (await all(Node)).sort((a, b) => a.position - b.position),
      ({ clusterId }) => clusterId,
    );
    const hosts = {
      clusters: clusters.map((cluster) => ({ ...cluster, nodes: nodes.get(cluster.id) ?? [] })),
      arbiters: scope.kind === 'all' ? byId(await all(Arbiter)) : [],
      jumpHosts: byId(await all(JumpHost)),
      hostKeys: await all(HostKey),
      credentials: byId(await all(SshCredential)),
    };
    const refs = Map.groupBy(byId(await all(CustomerRef)), ({ customerId }) => customerId);
    const customers = byId(await all(Customer, 'id')).map(({ id, name, requiresApproval, version }) => ({
      id,
      name,
      requiresApproval,
      version,
      refs: (refs.get(id) ?? []).map(({ system, ref }) => `${system}:${ref}`),
    }));
    return { ...settings, ...hosts, customers };
  }
}

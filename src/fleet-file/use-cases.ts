import { Injectable } from '@nestjs/common';
import { AlertRules } from '../alerts/alert-rules.ts';
import { Customers } from '../customers/customers.ts';
import { Webhooks } from '../delivery/webhooks.ts';
import { Arbiters } from '../inventory/arbiters/arbiters.ts';
import { Clusters } from '../inventory/clusters/clusters.ts';
import { Nodes } from '../inventory/clusters/nodes.ts';
import { SshCredentials } from '../inventory/hosts/ssh-credentials.ts';
import { JumpHosts } from '../inventory/jump-hosts/jump-hosts.ts';
import { MaintenanceWindows } from '../inventory/maintenance/maintenance-windows.ts';
import { RenewalPolicies } from '../renewal/renewal-policies.ts';
import { RotationSchedules } from '../renewal/rotation-schedules.ts';
import { ReportSchedules } from '../reports/report-schedules.ts';

/** Those of the single requests. A fleet file changes nothing in any other way, so their checks and audit events apply to it. */
@Injectable()
export class UseCases {
  constructor(
    readonly customers: Customers,
    readonly credentials: SshCredentials,
    readonly jumpHosts: JumpHosts,
    readonly arbiters: Arbiters,
    readonly clusters: Clusters,
    readonly nodes: Nodes,
    readonly windows: MaintenanceWindows,
    readonly webhooks: Webhooks,
    readonly renewalPolicies: RenewalPolicies,
    readonly rotationSchedules: RotationSchedules,
    readonly reportSchedules: ReportSchedules,
    readonly alertRules: AlertRules,
  ) {}
}

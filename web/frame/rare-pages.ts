/* Loaded when one of them is first opened, which keeps the first page small. */
export { ApprovalPage, ApprovalsPage } from '../pages/approvals.tsx';
export { ArbiterPage } from '../pages/arbiters/arbiter.tsx';
export { ArbitersPage } from '../pages/arbiters/arbiters.tsx';
export { NewArbiterPage } from '../pages/arbiters/new-arbiter.tsx';
export { AuditPage } from '../pages/audit.tsx';
export { CertificatesPage } from '../pages/certificates/certificates.tsx';
export { chooseClusterChange } from '../pages/cluster/cluster-changes.tsx';
export { CustomerPage, CustomersPage } from '../pages/customers.tsx';
export { IncidentsPage } from '../pages/incidents/incidents.tsx';
export { CampaignPage, planCampaign } from '../pages/jobs/campaign.tsx';
export { JobPage } from '../pages/jobs/job.tsx';
export { JobsPage } from '../pages/jobs/jobs.tsx';
export { ArbiterPlanPage, ClusterPlanPage } from '../pages/jobs/plan-pages.tsx';
export { InvitePage } from '../pages/onboarding/invite.tsx';
export { OnboardPage } from '../pages/onboarding/onboard.tsx';
export { ReportsPage } from '../pages/reports.tsx';
export { SettingsPage } from '../pages/settings/settings.tsx';
export { showHelp } from './help.tsx';

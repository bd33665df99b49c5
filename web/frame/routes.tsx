import type { ComponentType } from 'preact';
import { AlertPage, AlertsPage } from '../pages/alerts/alerts.tsx';
import { ApprovalPage, ApprovalsPage } from '../pages/approvals.tsx';
import { ArbiterPage } from '../pages/arbiters/arbiter.tsx';
import { ArbitersPage } from '../pages/arbiters/arbiters.tsx';
import { NewArbiterPage } from '../pages/arbiters/new-arbiter.tsx';
import { AuditPage } from '../pages/audit.tsx';
import { CertificatesPage } from '../pages/certificates/certificates.tsx';
import { ClusterPage } from '../pages/cluster/cluster.tsx';
import { ClustersPage } from '../pages/fleet/clusters.tsx';
import { NowPage } from '../pages/fleet/now.tsx';
import { CustomerPage, CustomersPage } from '../pages/customers.tsx';
import { CampaignPage } from '../pages/jobs/campaign.tsx';
import { JobPage } from '../pages/jobs/job.tsx';
import { JobsPage } from '../pages/jobs/jobs.tsx';
import { ArbiterPlanPage, ClusterPlanPage } from '../pages/jobs/plan-pages.tsx';
import { OnboardPage } from '../pages/onboarding/onboard.tsx';
import { ReportsPage } from '../pages/reports.tsx';
import { SettingsPage } from '../pages/settings/settings.tsx';
import { Heading } from '../parts/heading.tsx';
import { may } from '../service/session.ts';
import { t } from '../words/translate.ts';
import { address } from './address.ts';
import { GoPage } from './search.tsx';

/** A page gets the first `*` of its route as `id`, and the second as `kind`. */
const ROUTES: Readonly<Record<string, ComponentType<{ id: string; kind: string }>>> = {
  '/': NowPage,
  '/clusters': ClustersPage,
  '/clusters/*': ClusterPage,
  '/clusters/*/plan/*': ClusterPlanPage,
  '/onboard': OnboardPage,
  '/arbiters': ArbitersPage,
  '/arbiters/new': NewArbiterPage,
  '/arbiters/*': ArbiterPage,
  '/arbiters/*/plan/*': ArbiterPlanPage,
  '/customers': CustomersPage,
  '/customers/*': CustomerPage,
  '/alerts': AlertsPage,
  '/alerts/*': AlertPage,
  '/jobs': JobsPage,
  '/jobs/*': JobPage,
  '/campaigns/*': CampaignPage,
  '/approvals': ApprovalsPage,
  '/approvals/*': ApprovalPage,
  '/certificates': CertificatesPage,
  '/reports': ReportsPage,
  '/audit': AuditPage,
  '/settings': SettingsPage,
  '/settings/*': SettingsPage,
  '/go/*': GoPage,
};

const decoded = (part: string): string =>
  new URLSearchParams(`_=${part.replace(/[+&]/g, encodeURIComponent)}`).get('_') ?? '';

export const CurrentPage = () => {
  const path = may('read') ? address.value.pathname : '/reports';
  for (const [route, Page] of Object.entries(ROUTES)) {
    const [match, id = '', kind = ''] = new RegExp(`^${route.replaceAll('*', '([^/]+)')}/?$`).exec(path) ?? [];
    if (match) return <Page key={path} id={decoded(id)} kind={kind} />;
  }
  return <Heading title={t('There is no such page')} />;
};

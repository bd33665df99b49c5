import type { ComponentType } from 'preact';
import { ClusterPage } from '../pages/cluster/cluster.tsx';
import { ClustersPage } from '../pages/fleet/clusters.tsx';
import { NowPage } from '../pages/fleet/now.tsx';
import { IncidentPage } from '../pages/incidents/incident.tsx';
import { Waiting } from '../parts/findings.tsx';
import { Heading } from '../parts/heading.tsx';
import { useOnce } from '../service/live.ts';
import { may } from '../service/session.ts';
import { t } from '../words/translate.ts';
import { address } from './address.ts';
import { loadRarePages } from './load-rare-pages.ts';
import type * as RarePages from './rare-pages.ts';
import { GoPage } from './search.tsx';

const rare = (name: Extract<keyof typeof RarePages, `${string}Page`>) => (props: { id: string; kind: string }) => {
  // The file is gone after an upgrade, or the service is down.
  const { value: pages, error } = useOnce(loadRarePages, []);
  if (error !== undefined) return <Heading title={t('This page could not be loaded. Reload it.')} />;
  const Page = pages?.[name];
  return Page ? <Page {...props} /> : <Waiting error={error} />;
};

/** A page gets the first `*` of its route as `id`, and the second as `kind`. */
const ROUTES: Readonly<Record<string, ComponentType<{ id: string; kind: string }>>> = {
  '/': NowPage,
  '/clusters': ClustersPage,
  '/clusters/*': ClusterPage,
  '/clusters/*/plan/*': rare('ClusterPlanPage'),
  '/onboard': rare('OnboardPage'),
  '/invite': rare('InvitePage'),
  '/arbiters': rare('ArbitersPage'),
  '/arbiters/new': rare('NewArbiterPage'),
  '/arbiters/*': rare('ArbiterPage'),
  '/arbiters/*/plan/*': rare('ArbiterPlanPage'),
  '/customers': rare('CustomersPage'),
  '/customers/*': rare('CustomerPage'),
  '/incidents': rare('IncidentsPage'),
  '/incidents/*': IncidentPage,
  '/alerts/*': rare('AlertPage'),
  '/jobs': rare('JobsPage'),
  '/jobs/*': rare('JobPage'),
  '/campaigns/*': rare('CampaignPage'),
  '/approvals': rare('ApprovalsPage'),
  '/approvals/*': rare('ApprovalPage'),
  '/certificates': rare('CertificatesPage'),
  '/reports': rare('ReportsPage'),
  '/audit': rare('AuditPage'),
  '/settings': rare('SettingsPage'),
  '/settings/*': rare('SettingsPage'),
  '/go/…': GoPage,
};

const decoded = (part: string): string =>
  new URLSearchParams(`_=${part.replace(/[+&]/g, encodeURIComponent)}`).get('_') ?? '';

export const CurrentPage = () => {
  const path = may('read') ? address.value.pathname : '/reports';
  for (const [route, Page] of Object.entries(ROUTES)) {
    const [match, id = '', kind = ''] =
      new RegExp(`^${route.replaceAll('*', '([^/]+)').replace('…', '(.+?)')}/?$`).exec(path) ?? [];
    if (match) return <Page key={path} id={decoded(id)} kind={kind} />;
  }
  return <Heading title={t('There is no such page')} />;
};

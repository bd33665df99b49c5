import { go, link } from '../frame/address.ts';
import { showSearch } from '../frame/search.tsx';
import { Notes } from '../parts/about-customer.tsx';
import { Action } from '../parts/action.tsx';
import { Terminal } from '../parts/command.tsx';
import { Delete } from '../parts/delete.tsx';
import { show } from '../parts/dialog.tsx';
import type { Field } from '../parts/field.tsx';
import { Findings, Waiting } from '../parts/findings.tsx';
import { ask, typedConfirmation } from '../parts/form.tsx';
import { Heading } from '../parts/heading.tsx';
import { Section, When } from '../parts/section.tsx';
import { State } from '../parts/state.tsx';
import { List } from '../parts/table.tsx';
import { useLive } from '../service/live.ts';
import { isMsp, may } from '../service/session.ts';
import { staleCounts } from '../service/stale.ts';
import { umpire, type ClusterCounts, type Customer, type ReadPage } from '../service/umpire.ts';
import { day, number } from '../words/format.ts';
import { CHANGE_KINDS, STATES } from '../words/terms.ts';
import { t } from '../words/translate.ts';
import { ClusterList } from './fleet/clusters.tsx';
import { planCampaign } from './jobs/campaign.tsx';
import { Reports } from './reports.tsx';
import { Tokens } from './settings/access.tsx';
import { AlertRules, RenewalPolicies } from './settings/rules.tsx';
import { planMaintenance } from './settings/schedules.tsx';
import { StatusPage } from './status-page.tsx';

interface CustomerValues {
  readonly name: string;
  readonly references?: string;
  readonly notes?: string;
}

const referencesOf = ({ externalRefs }: Customer): string =>
  externalRefs.map(({ system, id }) => `${system}:${id}`).join(', ');

const fieldsOf = (customer?: Customer): (Field | false)[] => [
  { name: 'name', label: t('Name'), value: customer?.name },
  isMsp() && {
    name: 'references',
    label: t('References in other systems'),
    sends: 'externalRefs',
    value: customer && referencesOf(customer),
    hint: 'psa:4711, crm:A-17',
    isOptional: true,
  },
  isMsp() && {
    name: 'notes',
    label: t('Notes'),
    type: 'lines',
    value: customer?.notes,
    hint: t('Whom to call, and when. The customer does not see this.'),
    isOptional: true,
  },
];

const referenceIn = (text: string): Customer['externalRefs'][number] => {
  const [, system = 'psa', id = text] = /^([^:]+):(.+)$/.exec(text) ?? [];
  return { system: system.trim().toLowerCase(), id: id.trim() };
};

const recordOf = <Values extends { references?: string | null }>({ references, ...customer }: Values) => ({
  ...customer,
  externalRefs: references === null ? [] : references?.match(/[^,\s][^,]*/g)?.map(referenceIn),
});

const addCustomer = (): void =>
  ask<CustomerValues>(t('Add a customer'), {
    fields: fieldsOf(),
    submit: async (values) => go(`/customers/${(await umpire.customers.create(recordOf(values))).id}`),
  });

/** The service counts for this many customers at once. */
const MOST_IDS = 100;

type Counted = Customer & { readonly counts: ClusterCounts['items'] };

const readCustomers: ReadPage<Counted> = async ({ limit, cursor }) => {
  const page = await umpire.customers.list({ limit: Math.min(limit, MOST_IDS), cursor });
  const customerIds = page.items.map(({ id }) => id).join();
  const counts = customerIds ? (await umpire.fleet.customers({ customerIds })).items : [];
  const items = page.items.map((one) => ({ ...one, counts: counts.filter(({ customerId }) => customerId === one.id) }));
  return { ...page, items };
};

const Counts = ({ of: { counts } }: { of: Counted }) => (
  <span class="row">
    {counts.length === 0 && <span class="soft">{t('no cluster')}</span>}
    {counts.map(({ state, clusters }) => (
      <State is={state}>
        {state === 'registered' ? t('{n} without a vote', { n: clusters }) : `${number(clusters)} ${STATES[state][1]}`}
      </State>
    ))}
  </span>
);

export const CustomersPage = () => (
  <>
    <Heading title={t('Customers')}>
      <Action opens={showSearch}>{t('Find')}</Action>
      {isMsp() && (
        <Action needs="admin" opens={addCustomer}>
          {t('Add a customer')}
        </Action>
      )}
    </Heading>
    <div class="sheet section">
      <List
        read={readCustomers}
        empty={t('Onboarding a cluster creates its customer.')}
        whenStale={(customer) => ({ ...customer, counts: staleCounts(customer.counts) })}
        columns={[
          [t('Name'), ({ id, name }) => <a href={`/customers/${id}`}>{name}</a>],
          [t('Clusters'), (customer) => <Counts of={customer} />],
          [t('References in other systems'), referencesOf, 'wide'],
          [t('Since'), ({ createdAt }) => <When at={createdAt} as={day} />, 'wide'],
        ]}
      />
    </div>
    <Terminal args={['customers']} />
  </>
);

const erase = (customer: Customer): void =>
  ask(t('Erase all data of {name}', { name: customer.name }), {
    intro: t('Umpire deletes the customer’s history, keys and reports.'),
    fields: [typedConfirmation(customer.name)],
    button: t('Erase'),
    submit: () => umpire.customers.erase(customer, { name: customer.name }).then(() => go('/customers')),
  });

const edit = (customer: Customer): void =>
  ask<CustomerValues>(customer.name, {
    fields: fieldsOf(customer),
    submit: (_, changed) => umpire.customers.update(customer, recordOf(changed)),
  });

const HISTORY_STAYS = t('The customer’s history stays.');

const requireApprovals = async (customer: Customer): Promise<void> => {
  const { hasApprover } = await umpire.me.get();
  ask(`${customer.name}: ${t('Approvals')}`, {
    intro: hasApprover
      ? t('Switching this off again needs a second person too.')
      : t(
          'No colleague could approve your requests, not even the one to switch this off. First give everybody, including yourself, a token with “sudo umpire colleagues add”.',
        ),
    button: t('Require a second person for dangerous jobs'),
    submit: () => umpire.customers.update(customer, { requiresApproval: true }),
  });
};

const waiveApprovals = async (customer: Customer): Promise<void> =>
  go(`/approvals/${(await umpire.customers.waiveApprovals(customer)).id}`);

const Approvals = ({ of: customer }: { of: Customer }) => {
  const [change, label] = customer.requiresApproval
    ? [waiveApprovals, CHANGE_KINDS['waive-approvals']]
    : [requireApprovals, t('Require a second person for dangerous jobs')];
  return <Section title={t('Approvals')} actions={<Action run={() => change(customer)}>{label}</Action>} />;
};

const chooseCustomerChange = (customer: Customer): void => {
  const { id: customerId, name } = customer;
  show(
    name,
    <div class="choices">
      <Action opens={() => planMaintenance({ customerId })}>{t('Plan maintenance')}</Action>
      <Action opens={() => planCampaign('rotation', { selector: { customerId } })}>
        {t('Replace the certificates of all its clusters')}
      </Action>
    </div>,
  );
};

export const CustomerPage = ({ id: customerId }: { id: string }) => {
  const { value: customer, error } = useLive((options) => umpire.customers.get(customerId, options), []);
  if (!customer) return <Waiting error={error} />;
  const remove = () => umpire.customers.delete(customer).then(() => go('/customers'));
  const lead = customer.requiresApproval && t('Dangerous jobs need a second person.');
  return (
    <>
      <Heading title={customer.name} lead={lead}>
        <Action needs="operate" to={link('/onboard', { customerId })}>
          {t('Onboard a cluster')}
        </Action>
        <Action needs="operate" to={link('/invite', { customerId })}>
          {t('Invite a cluster')}
        </Action>
        <Action to={link('/audit', { customerId })}>{t('Audit')}</Action>
        <Action needs="admin" opens={() => edit(customer)}>
          {t('Edit')}
        </Action>
        <Action needs="operate" opens={() => chooseCustomerChange(customer)}>
          {t('Plan a job…')}
        </Action>
        {may('admin') && customer.canDelete && <Delete name={customer.name} means={HISTORY_STAYS} run={remove} />}
        {may('admin') && customer.canErase && <Action opens={() => erase(customer)}>{t('Erase')}</Action>}
      </Heading>
      <Findings of={customer.findings} />
      <Notes of={customer} title={t('Notes')} />
      <ClusterList only={{ customerId }} />
      {may('report') && <Reports customerId={customerId} />}
      <StatusPage of={customer} />
      {may('admin') && (isMsp() || !customer.requiresApproval) && <Approvals of={customer} />}
      {may('admin') && <Tokens customerId={customerId} />}
      <AlertRules customerId={customerId} isFolded />
      <RenewalPolicies customerId={customerId} />
    </>
  );
};

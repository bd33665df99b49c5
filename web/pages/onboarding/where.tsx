import type { ComponentChildren } from 'preact';
import { go, link, query } from '../../frame/address.ts';
import { Action } from '../../parts/action.tsx';
import { pathOf } from '../../parts/command.tsx';
import type { Field } from '../../parts/field.tsx';
import { Waiting } from '../../parts/findings.tsx';
import { Form } from '../../parts/form.tsx';
import { Heading } from '../../parts/heading.tsx';
import { readAgain } from '../../service/changes.ts';
import { useOnce } from '../../service/live.ts';
import { isMsp, may, me } from '../../service/session.ts';
import { firstOf, umpire, type Customer } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';
import { NewArbiterForm } from '../arbiters/new-arbiter.tsx';
import { hostIn } from './host-in.ts';

interface Where {
  readonly customer?: string;
  readonly arbiterId: string;
  readonly address: string;
  readonly sshPort: number;
  readonly via?: string;
}

/** A customer's token sees no arbiters, but knows those of its own clusters. */
export const readArbiters = async (): Promise<Record<string, string>> => {
  if (!isMsp())
    return Object.fromEntries(
      (await umpire.clusters.list()).items.map(({ arbiterId, name }) => [
        arbiterId,
        t('the arbiter of {name}', { name }),
      ]),
    );
  const { items } = await firstOf(Infinity, umpire.arbiters.list);
  return Object.fromEntries(items.filter(({ standbyFor }) => standbyFor === null).map(({ id, name }) => [id, name]));
};

const readJumpHosts = async (customerId: string | undefined): Promise<Record<string, string>> => {
  const { items } = await firstOf(Infinity, (page) => umpire.jumpHosts.list({ ...page, customerId }));
  return Object.fromEntries(items.filter((one) => one.customerId !== null).map((one) => [one.id, pathOf(one)]));
};

export const customerNameField = (): Field => ({
  name: 'customer',
  label: t('Customer'),
  suggests: 'customer',
  hint: may('admin') ? t('A new name creates the customer.') : undefined,
});

/** The customer that this form has just added. It is not in the address, where a link from somebody else could name any. */
const added = () => JSON.parse(sessionStorage.getItem('added') ?? 'null') as Pick<Customer, 'id' | 'version'> | null;
const CORRECTING = t('If you correct the name, Umpire deletes the customer that it has just added.');

export const WhereStep = ({ way }: { way: ComponentChildren }) => {
  const { value: arbiters, error } = useOnce(readArbiters, []);
  const entered = query();
  const givenId = me.value?.customerId ?? entered['customerId'];
  const { value: jumpHosts = {} } = useOnce(() => readJumpHosts(givenId), [givenId]);
  if (!arbiters) return <Waiting error={error} />;
  if (Object.keys(arbiters).length === 0)
    return <NewArbiterForm onAdded={readAgain} title={t('Start with an arbiter')} />;
  const mistakable = entered['customer'] && added()?.id === givenId ? added() : undefined;
  const next = async ({ customer, arbiterId, address, sshPort, via }: Where): Promise<void> => {
    const nodes = [{ address: hostIn(address), sshPort, via }];
    const whose = customer === entered['customer'] || !isMsp() ? { customerId: givenId } : { customer };
    const isNew = (await umpire.onboardings.preview({ ...whose, arbiterId, nodes })).customerId === null;
    const { id, customerId } = await umpire.onboardings.create({ ...whose, arbiterId, nodes });
    // The service refuses this if the customer has been changed, or has been given anything since.
    if (mistakable && mistakable.id !== customerId) await umpire.customers.delete(mistakable).catch(() => undefined);
    if (isNew)
      sessionStorage.setItem('added', JSON.stringify(await umpire.customers.get(customerId), ['id', 'version']));
    go(link('/onboard', { id }));
  };
  return (
    <>
      <Heading title={t('Where is the cluster?')} lead={t('Umpire changes nothing until you have read the plan.')}>
        <Action to={link('/invite', { customerId: entered['customerId'] })}>{t('Behind a router? Invite it')}</Action>
      </Heading>
      {way}
      <div class="sheet section form">
        <Form<Where>
          fields={[
            (!givenId || (isMsp() && 'customer' in entered)) && {
              ...customerNameField(),
              chosen: { id: '', name: entered['customer'] ?? '' },
              ...(mistakable && { hint: CORRECTING }),
            },
            { name: 'arbiterId', label: t('Arbiter'), options: arbiters, value: entered['arbiterId'] },
            {
              name: 'address',
              label: t('Address of any one node'),
              value: entered['address'],
              hint: t('Umpire finds the cluster’s name and its other nodes from there.'),
            },
            { name: 'sshPort', label: t('SSH port'), type: 'number', value: entered['sshPort'] ?? 22 },
            Object.keys(jumpHosts).length > 0 && {
              name: 'via',
              label: t('Jump host'),
              options: jumpHosts,
              value: entered['via'],
              isOptional: true,
            },
          ]}
          button={t('Next: compare the host keys')}
          submit={next}
        />
      </div>
    </>
  );
};

import { useLive } from '../service/live.ts';
import { isMsp, me } from '../service/session.ts';
import { umpire, type Customer } from '../service/umpire.ts';
import { Facts, Section } from './section.tsx';

const Reference = ({ system, id }: Customer['externalRefs'][number]) => {
  const address = new Map(Object.entries(me.value?.referenceLinks ?? {})).get(system);
  return address ? (
    <a href={address.replaceAll('{id}', encodeURIComponent(id))} rel="noreferrer">
      {id}
    </a>
  ) : (
    <>{id}</>
  );
};

/** Whom to call, and where the customer is in other systems. */
export const Notes = ({ of: { notes, externalRefs }, title }: { of: Customer; title: string }) =>
  notes || externalRefs.length > 0 ? (
    <Section title={title} class="notes screen">
      {notes && <p>{notes}</p>}
      {externalRefs.length > 0 && <Facts rows={externalRefs.map((ref) => [ref.system, <Reference {...ref} />])} />}
    </Section>
  ) : null;

export const AboutCustomer = ({ id }: { id: string | null }) => {
  const { value: customer } = useLive(async () => (id && isMsp() ? umpire.customers.get(id) : null), [id]);
  return customer ? <Notes of={customer} title={customer.name} /> : null;
};

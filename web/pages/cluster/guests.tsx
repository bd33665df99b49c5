import { guestTitle } from '../../../client/guest-title.ts';
import { loadRarePages } from '../../frame/load-rare-pages.ts';
import { Action } from '../../parts/action.tsx';
import { Waiting } from '../../parts/findings.tsx';
import { GuestsHeadline, GuestWarnings, Outcome, Recoveries } from '../../parts/guests.tsx';
import { Section } from '../../parts/section.tsx';
import { Table } from '../../parts/table.tsx';
import { useLive } from '../../service/live.ts';
import { staleGuests } from '../../service/stale.ts';
import { umpire, type Cluster, type GuestPrediction } from '../../service/umpire.ts';
import { age } from '../../words/format.ts';
import { t } from '../../words/translate.ts';

const Mark = ({ cluster, guest: { id, isNeeded, isProtected } }: { cluster: Cluster; guest: GuestPrediction }) => {
  if (!isNeeded)
    return (
      <Action needs="operate" run={() => umpire.guests.markNeeded(cluster, String(id))}>
        {t('Count it again')}
      </Action>
    );
  return isProtected ? null : (
    <Action needs="operate" run={() => umpire.guests.markNotNeeded(cluster, String(id))}>
      {t('Not needed')}
    </Action>
  );
};

/** Offered where the service advises it. */
const Confirmation = ({ cluster, guest }: { cluster: Cluster; guest: GuestPrediction }) => {
  if (guest.isConfirmed)
    return (
      <Action needs="operate" run={() => umpire.guests.unconfirm(cluster, String(guest.id))}>
        {t('Withdraw the confirmation')}
      </Action>
    );
  return guest.isConfirmable ? (
    <Action needs="operate" run={async () => (await loadRarePages()).confirmGuest(cluster, guest)}>
      {t('Confirm')}
    </Action>
  ) : null;
};

const GuestName = ({ of: guest }: { of: GuestPrediction }) => (
  <>
    {guestTitle(guest)}
    <small>{guest.node}</small>
  </>
);

const Result = ({ cluster, guest }: { cluster: Cluster; guest: GuestPrediction }) => (
  <>
    {guest.isNeeded ? <Outcome of={guest} /> : t('not needed')}
    <div>
      {guest.isNeeded && <Confirmation cluster={cluster} guest={guest} />} <Mark cluster={cluster} guest={guest} />
    </div>
  </>
);

const rankOf = ({ isNeeded, isProtected }: GuestPrediction): number => (isNeeded ? Number(isProtected) : 2);

/** For Proxmox VE: what the loss of a node would do to each guest. */
export const GuestsSection = ({ cluster }: { cluster: Cluster }) => {
  const { value, error } = useLive((options) => umpire.guests.get(cluster, {}, options), [], {
    isUnlogged: true,
    clusterId: cluster.id,
    whenStale: staleGuests,
  });
  if (!value) return <Waiting error={error} />;
  const readNow = <Action run={() => umpire.guests.get(cluster, { refresh: 'true' })}>{t('Check guests')}</Action>;
  return (
    <>
      <Recoveries of={value.recoveries} />
      <Section title={t('Guests')} hint={value.readAt && t('{age} ago', { age: age(value.readAt) })} actions={readNow}>
        <p>
          {value.isNodeDown ? t('If another node fails:') : t('If a node fails:')} <GuestsHeadline of={value} />
        </p>
        <GuestWarnings of={value} />
        {value.guests.length > 0 && !value.isNodeDown && (
          <details open={value.verdict !== 'protected' || value.guests.some(({ isNeeded }) => !isNeeded)}>
            <summary>{t('Details')}</summary>
            <Table
              items={value.guests.toSorted((a, b) => rankOf(a) - rankOf(b))}
              columns={[
                [t('Guest'), (guest) => <GuestName of={guest} />],
                [t('Result'), (guest) => <Result cluster={cluster} guest={guest} />],
              ]}
            />
          </details>
        )}
      </Section>
    </>
  );
};

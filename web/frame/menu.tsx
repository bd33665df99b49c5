import { useEffect, useState } from 'preact/hooks';
import { isOpen } from '../pages/incidents/incident-state.ts';
import { useAwaitedApprovals, useFleet, useOpenIncidents } from '../service/fleet.tsx';
import { useOnce } from '../service/live.ts';
import { isMsp, may, me } from '../service/session.ts';
import { umpire } from '../service/umpire.ts';
import { number } from '../words/format.ts';
import { t } from '../words/translate.ts';
import { address } from './address.ts';
import { showHelp } from './load-rare-pages.ts';
import { showPreferences } from './preferences.tsx';
import { showSearch } from './search.tsx';

const sum = (counts: Readonly<Record<string, number>>): number => Object.values(counts).reduce((a, b) => a + b, 0);

const Entry = ({ to, name, count }: { to: string; name: string; count?: number | undefined }) => {
  const isHere = address.value.pathname.split('/')[1] === to.slice(1);
  return (
    <a href={to} aria-current={isHere ? 'page' : undefined}>
      {name} {count ? <b>{number(count)}</b> : null}
    </a>
  );
};

const FleetEntries = () => {
  const { value: fleet } = useFleet();
  const { value: incidents } = useOpenIncidents();
  const approvals = useAwaitedApprovals();
  return (
    <>
      <Entry to="/" name={t('Now')} count={incidents?.filter(isOpen).length} />
      <Entry to="/clusters" name={t('Clusters')} />
      {isMsp() && <Entry to="/arbiters" name={t('Arbiters')} />}
      {isMsp() && <Entry to="/customers" name={t('Customers')} />}
      <hr />
      <Entry to="/incidents" name={t('Incidents')} />
      <Entry to="/jobs" name={t('Jobs')} count={fleet && sum(fleet.jobs)} />
      <Entry to="/approvals" name={t('Approvals')} count={approvals.length} />
      <Entry to="/certificates" name={t('Certificates')} />
      <hr />
    </>
  );
};

/** On a phone, the entries are behind a button, and close again when one is chosen. */
export const Menu = () => {
  const [isShown, setShown] = useState(false);
  useEffect(() => setShown(false), [address.value]);
  const version = useOnce(() => umpire.service.health(), []).value?.version;
  return (
    <nav class={`menu ${isShown ? 'open' : ''}`} aria-label={t('Main menu')}>
      <strong>
        Umpire <small>{version}</small>
      </strong>
      <button class="toggle" aria-expanded={isShown} onClick={() => setShown(!isShown)}>
        {t('Menu')}
      </button>
      {may('read') && <FleetEntries />}
      {may('report') && <Entry to="/reports" name={t('Reports')} />}
      {may('read') && (
        <>
          <Entry to="/audit" name={t('Audit')} />
          <Entry to="/settings" name={t('Settings')} />
          <hr />
          <button onClick={showSearch}>
            {t('Find')} <kbd aria-hidden="true">/</kbd>
          </button>
        </>
      )}
      <button onClick={() => void showHelp()}>
        {t('Help')} <kbd aria-hidden="true">?</kbd>
      </button>
      <button class="me" onClick={showPreferences}>
        <b>{me.value?.userName ?? me.value?.name}</b> <small>{t('Preferences, sign out')}</small>
      </button>
    </nav>
  );
};

import { useEffect } from 'preact/hooks';
import { Action } from '../parts/action.tsx';
import { Dialog } from '../parts/dialog.tsx';
import { followChanges } from '../service/changes.ts';
import { useLive } from '../service/live.ts';
import { isMsp, may } from '../service/session.ts';
import { silentSince, umpire } from '../service/umpire.ts';
import { clock, dayAndTime, nameOf } from '../words/format.ts';
import { t } from '../words/translate.ts';
import { followKeys } from './keyboard.ts';
import { Menu } from './menu.tsx';
import { NobodyHears } from './nobody-hears.tsx';
import { NotReady } from './not-ready.tsx';
import { CurrentPage } from './routes.tsx';

const Silence = () => (
  <div role="alert">
    {silentSince.value !== null && (
      <p class="sheet call unknown bar">
        <strong>{t('Umpire has not responded since {time}.', { time: clock(silentSince.value) })}</strong>
        {t('The votes continue without it. This page keeps trying.')}
      </p>
    )}
  </div>
);

const Freeze = () => {
  const { value: freeze } = useLive((options) => umpire.freeze.get(options), []);
  if (!freeze?.frozen) return null;
  return (
    <div class="sheet call risk bar">
      <strong>{t('A change freeze is in force.')}</strong>
      {[freeze.since && dayAndTime(freeze.since), freeze.by && nameOf({ kind: 'token', ...freeze.by }), freeze.reason]
        .filter(Boolean)
        .join(' · ')}
      {isMsp() && (
        <Action needs="admin" class="end" run={() => umpire.freeze.release()}>
          {t('Allow jobs again')}
        </Action>
      )}
    </div>
  );
};

/** What surrounds every page once somebody is signed in. */
export const Frame = () => {
  useEffect(() => (may('read') ? followChanges() : undefined), []);
  useEffect(followKeys, []);
  return (
    <div class="frame">
      <a class="skip button" href="#page">
        {t('Skip to the page')}
      </a>
      <Menu />
      <main id="page" tabIndex={-1}>
        <Silence />
        {isMsp() && <NotReady />}
        {may('read') && <Freeze />}
        <NobodyHears />
        <CurrentPage />
      </main>
      <Dialog />
    </div>
  );
};

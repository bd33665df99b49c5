import { Findings } from '../parts/findings.tsx';
import { useLive } from '../service/live.ts';
import { umpire, UmpireError } from '../service/umpire.ts';
import { t } from '../words/translate.ts';

/** Says what `/readyz` says, because an Umpire that cannot raise an alarm opens no incident about that. */
export const NotReady = () => {
  const { error } = useLive((options) => umpire.service.readiness(options), []);
  if (!(error instanceof UmpireError) || error.code !== 'not_ready') return null;
  return (
    <div class="sheet section call risk" role="alert">
      <strong>{t('Umpire is not ready.')}</strong>
      <Findings of={error.findings} />
    </div>
  );
};

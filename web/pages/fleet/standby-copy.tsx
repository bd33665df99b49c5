import { Findings } from '../../parts/findings.tsx';
import { State } from '../../parts/state.tsx';
import type { StandbyCopy } from '../../service/umpire.ts';
import { age } from '../../words/format.ts';
import type { StateName } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';

const stateOf = ({ state, name }: StandbyCopy): readonly [StateName, string] => {
  if (name === null) return ['warning', t('No standby has a copy of Umpire, so every vote depends on this server.')];
  if (state === 'copying') return ['unknown', t('The standby {name} is being set up.', { name })];
  if (state === 'ready') return ['ok', t('The standby {name} is ready.', { name })];
  return ['warning', t('The standby {name} is not ready.', { name })];
};

const ageText = ({ backupAt }: StandbyCopy): string =>
  backupAt === null
    ? t('It has no copy of Umpire yet.')
    : t('Age of its copy of Umpire: {age}', { age: age(backupAt) });

/** Whether a second server could take over from Umpire's own. */
export const Standby = ({ copy }: { copy: StandbyCopy }) => {
  const [state, sentence] = stateOf(copy);
  return (
    <>
      <p class="row">
        <State is={state}>{sentence}</State>
        {copy.state === 'none' ? (
          <a href="/manual/how-to/second-server">{t('How to set it up')}</a>
        ) : (
          <small>{ageText(copy)}</small>
        )}
      </p>
      <Findings of={[copy.finding]} />
    </>
  );
};

import { umpire, type Backups } from '../service/umpire.ts';
import { age } from '../words/format.ts';
import { t } from '../words/translate.ts';
import { Action } from './action.tsx';
import { State } from './state.tsx';

const sentenceOf = ({ state, lastAt }: Backups): string => {
  if (state === 'off') return t('Umpire makes no regular backups. Set UMPIRE_BACKUP_DIR.');
  if (lastAt === null) return t('No backup has been made yet.');
  const values = { age: age(lastAt) };
  return state === 'ok' ? t('Last backup: {age} ago', values) : t('The backup is overdue. Last one: {age} ago', values);
};

/** The age of the last backup, with the button that makes one. */
export const LastBackup = ({ of: backups }: { of: Backups }) => (
  <p class="row">
    <State is={backups.state === 'ok' ? 'ok' : 'warning'}>{sentenceOf(backups)}</State>
    {backups.state === 'off' ? (
      <a href="/manual/how-to/backups#back-up">{t('How to set it up')}</a>
    ) : (
      <Action needs="admin" run={() => umpire.backups.create()}>
        {t('Back up now')}
      </Action>
    )}
  </p>
);

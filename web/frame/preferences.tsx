import { Action } from '../parts/action.tsx';
import { show } from '../parts/dialog.tsx';
import { me, signOut } from '../service/session.ts';
import { listed } from '../words/format.ts';
import { SCOPES } from '../words/terms.ts';
import { language, LANGUAGES, t } from '../words/translate.ts';

const THEMES = { system: t('As the system'), light: t('Light'), dark: t('Dark') };

const theme = (): string => localStorage.getItem('theme') ?? 'system';

export const applyTheme = (): void => {
  document.documentElement.dataset['theme'] = theme();
};

interface PreferenceProps {
  readonly name: string;
  readonly label: string;
  readonly value: string;
  readonly options: Readonly<Record<string, string>>;
  readonly apply: () => void;
}

const Preference = ({ name, label, value, options, apply }: PreferenceProps) => (
  <label>
    <strong>{label}</strong>
    <select
      onChange={({ currentTarget }) => {
        localStorage.setItem(name, currentTarget.value);
        apply();
      }}
    >
      {Object.entries(options).map(([key, text]) => (
        <option value={key} selected={key === value}>
          {text}
        </option>
      ))}
    </select>
  </label>
);

export const showPreferences = (): void =>
  show(
    me.value?.userName ?? me.value?.name ?? '',
    <>
      <p class="soft">{t('Rights: {scopes}', { scopes: listed(me.value?.can.map((scope) => SCOPES[scope]) ?? []) })}</p>
      <Preference
        name="language"
        label={t('Language')}
        value={language}
        options={LANGUAGES}
        apply={() => location.reload()}
      />
      <Preference name="theme" label={t('Theme')} value={theme()} options={THEMES} apply={applyTheme} />
      <div class="acts">
        <Action run={signOut}>{t('Sign out')}</Action>
      </div>
    </>,
  );
